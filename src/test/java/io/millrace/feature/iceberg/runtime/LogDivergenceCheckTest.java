package io.millrace.feature.iceberg.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.feature.iceberg.coordinator.TableHead.EndOffset;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogDivergenceCheckTest {
    /** The table ends after a record of leader epoch 3 at offset 9. */
    private static final EndOffset TABLE_END = new EndOffset(10, 3);

    /** Serves one response to a read of the table's last record. */
    private record LastRecord(Outcome<TableLog.ReadResult> response) implements TableLog {
        @Override
        public Future<Outcome<ReadResult>> read(TopicRegistration topic, int partition, long offset, int maxBytes) {
            assertThat(offset).isEqualTo(9);
            return Future.succeededFuture(response);
        }

        @Override
        public Future<Outcome<Long>> logStartOffset(TopicRegistration topic, int partition) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Outcome<Long>> lastStableOffset(TopicRegistration topic, int partition) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Outcome<Long>> highWatermark(TopicRegistration topic, int partition) {
            throw new UnsupportedOperationException();
        }
    }

    private static Outcome<TableLog.ReadResult> batch(long offset, int leaderEpoch) {
        ByteBuffer batch = RecordBatchBuilder.uncompressed()
                .baseOffset(offset)
                .leaderEpoch(leaderEpoch)
                .append(1_000, null, ByteBuffer.allocate(1))
                .build();
        return Outcome.done(new TableLog.ReadResult(List.of(), batch, 20));
    }

    private static Future<Void> verify(int currentEpoch, Outcome<TableLog.ReadResult> response) {
        PartitionRegistration partition = new PartitionRegistration(0, 1, currentEpoch, 0, List.of(1), List.of(1));
        TopicRegistration topic = new TopicRegistration(new TopicId(1, 2), "orders", Map.of(), List.of(partition));
        return new LogDivergenceCheck(new LastRecord(response))
                .verify(topic, Map.of(0, TABLE_END), List.of(new PlannedRange(0, 10, 20)));
    }

    @Test
    void stopsATableWhoseLastRecordWasReplaced() {
        assertThat(verify(4, batch(9, 4)).cause())
                .isInstanceOf(TableException.class)
                .hasMessageContainingAll("leader epoch 4 at offset 9", "millrace table drop orders");
    }

    @Test
    void continuesAfterACleanElection() {
        assertThat(verify(4, batch(9, 3)).succeeded()).isTrue();
    }

    @Test
    void continuesIfTheLastRecordWasCompactedOrDeleted() {
        assertThat(verify(4, batch(10, 4)).succeeded()).isTrue();
        assertThat(verify(4, Outcome.refused(OperationError.Reason.OFFSET_OUT_OF_RANGE, "deleted"))
                        .succeeded())
                .isTrue();
    }

    @Test
    void failsWhileTheLeaderCannotServeTheLastRecord() {
        assertThat(verify(4, Outcome.refused(OperationError.Reason.NOT_LEADER, "not the leader"))
                        .cause())
                .isInstanceOf(TableException.class)
                .hasMessage("not the leader");
        assertThat(verify(4, Outcome.done(new TableLog.ReadResult(List.of(), ByteBuffer.allocate(0), 9)))
                        .cause())
                .hasMessageContaining("has not reached 10");
    }

    @Test
    void comparesNothingWithinOneLeaderEpoch() {
        assertThat(verify(3, batch(9, 4)).succeeded()).isTrue();
    }
}
