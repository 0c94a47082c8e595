package io.millrace.feature.views;

import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Builds the batch that moves a consumer past the records that a view has left out at the end of a response. An empty
 * batch would be the obvious choice, but sarama and KafkaJS repeat the same fetch after it, and kafka-python fails.
 * Stateless.
 */
final class GapMarkers {
    private static final ControlRecord COMMIT = new ControlRecord(ControlRecord.Type.COMMIT, 0);

    private GapMarkers() {}

    /** Returns a commit marker without a producer. Consumers skip it like the end of any transaction. */
    static ByteBuffer control(long lastOffset, int leaderEpoch) {
        return RecordBatchBuilder.uncompressed()
                .baseOffset(lastOffset)
                .leaderEpoch(leaderEpoch)
                .transactional()
                .control()
                .append(RecordBatch.NO_TIMESTAMP, COMMIT)
                .build();
    }

    /**
     * Returns a batch that spans the gap, and whose only record is before the fetch offset, so that the consumer
     * discards it. The application's deserializers still see the record, so it is valid as text and as JSON.
     */
    static ByteBuffer withoutControl(long fetchOffset, long lastOffset, int leaderEpoch) {
        ByteBuffer placeholder = StandardCharsets.UTF_8.encode("{}");
        ByteBuffer batch = RecordBatchBuilder.uncompressed()
                .leaderEpoch(leaderEpoch)
                .append(RecordBatch.NO_TIMESTAMP, placeholder, placeholder)
                .offsets(0, lastOffset - fetchOffset + 1)
                .build();
        new RecordBatch().wrap(batch, 0).baseOffset(fetchOffset - 1);
        return batch;
    }
}
