package io.millrace.feature.tiering.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.GroupEvent.OffsetCommitted;
import io.millrace.coordinator.group.event.GroupEvent.OffsetForgotten;
import io.millrace.coordinator.group.event.GroupEventCodec;
import io.millrace.coordinator.restore.CorrectedLog;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommittedOffsetCorrectionTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final GroupEventCodec CODEC = new GroupEventCodec();
    private static final short EPOCH = 3;

    private final CorrectedLog cut = new CorrectedLog("positions", new CommittedOffsetCorrection(Map.of(ORDERS, 100L)));
    private long next;

    private static OffsetCommitted position(String group, TopicPartition partition, long offset) {
        return new OffsetCommitted(
                group, partition, new CommittedOffset(TopicId.ZERO, offset, 7, "note", 1_000, Optional.empty()));
    }

    private void write(RecordBatchBuilder batch) throws IOException {
        next += batch.recordCount();
        cut.read(bytes(batch.leaderEpoch(5).build()));
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    private RecordBatchBuilder batch(GroupEvent... events) {
        RecordBatchBuilder batch = RecordBatchBuilder.uncompressed().baseOffset(next);
        for (GroupEvent event : events) {
            EncodedEvent record = CODEC.encode(event);
            batch.append(1_000, record.key(), record.value());
        }
        return batch;
    }

    private List<GroupEvent> corrections() throws Exception {
        Optional<byte[]> correction = cut.correction();
        if (correction.isEmpty()) {
            return new ArrayList<>();
        }
        RecordBatch batch = new RecordBatch().wrap(ByteBuffer.wrap(correction.get()), 0);
        assertThat(batch.baseOffset()).isEqualTo(next);
        assertThat(batch.leaderEpoch()).isEqualTo(5);
        assertThat(batch.crcIsValid()).isTrue();
        List<GroupEvent> events = new ArrayList<>();
        try (RecordReader records = RecordReader.open(batch)) {
            while (records.next()) {
                events.add(CODEC.decode(Objects.requireNonNull(records.key()), records.value())
                        .orElseThrow());
            }
        }
        return events;
    }

    @Test
    void takesBackOnlyWhatIsAheadOfTheRecords() throws Exception {
        write(batch(
                position("ahead", ORDERS, 150),
                position("at the end", ORDERS, 100),
                position("behind", ORDERS, 20),
                position("was ahead", ORDERS, 200),
                position("gone", ORDERS, 200),
                position("elsewhere", new TopicPartition("unknown", 0), 200)));
        write(batch(position("was ahead", ORDERS, 50), new OffsetForgotten("gone", ORDERS)));

        assertThat(corrections())
                .containsExactly(new OffsetCommitted(
                        "ahead", ORDERS, new CommittedOffset(TopicId.ZERO, 100, -1, "note", 1_000, Optional.empty())));
    }

    @Test
    void countsWhatTransactionsCommittedAndNothingElse() throws Exception {
        write(batch(position("aborted", ORDERS, 20)));
        write(batch(position("aborted", ORDERS, 170)).producer(1, EPOCH, 0).transactional());
        write(batch(position("committed", ORDERS, 180)).producer(2, EPOCH, 0).transactional());
        write(batch(position("open", ORDERS, 190)).producer(3, EPOCH, 0).transactional());
        write(marker(1, ControlRecord.Type.ABORT));
        write(marker(2, ControlRecord.Type.COMMIT));

        assertThat(corrections())
                .extracting(event -> ((OffsetCommitted) event).groupId())
                .containsExactly("committed");
    }

    private RecordBatchBuilder marker(long producerId, ControlRecord.Type type) {
        return RecordBatchBuilder.uncompressed()
                .baseOffset(next)
                .producer(producerId, EPOCH, -1)
                .transactional()
                .control()
                .append(1_000, new ControlRecord(type, 0));
    }

    @Test
    void leavesALogAsItIsWhereNothingIsAhead() throws Exception {
        write(batch(position("behind", ORDERS, 20)));

        assertThat(corrections()).isEmpty();
    }
}
