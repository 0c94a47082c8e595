package io.millrace.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.EpochEnd;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.RecordAmount;
import io.millrace.common.TimestampOffset;
import io.millrace.common.TopicId;
import io.millrace.monitoring.LeaderRecords.Range;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

class PartitionPurgeTest {
    private static final PartitionRef PLACE = new PartitionRef(new TopicId(1, 2), "orders", 0, -1);

    /** A partition whose deletions reach this node and not all others in time. */
    private static final class SlowFollowers implements OffsetService {
        private long start = 100;

        @Override
        public Future<Outcome<TimestampOffset>> find(PartitionRef partition, OffsetQuery query) {
            long offset = query instanceof OffsetQuery.Earliest ? start : 5_100;
            return Future.succeededFuture(Outcome.done(new TimestampOffset(-1, offset, 0)));
        }

        @Override
        public Future<Outcome<EpochEnd>> endOffsetForEpoch(PartitionRef partition, int leaderEpoch) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Outcome<Long>> deleteRecords(PartitionRef partition, long beforeOffset, int timeoutMs) {
            start = 5_100;
            return Future.succeededFuture(Outcome.refused(OperationError.Reason.TIMED_OUT, "not on every replica"));
        }
    }

    private static Future<RecordAmount> count(Range range) {
        return Future.succeededFuture(RecordAmount.ofOffsets(range.toOffsetExclusive() - range.fromOffset()));
    }

    @Test
    void countsWhatIsGoneAlthoughNotAllConfirmedIt() {
        var emptied = new PartitionPurge(new SlowFollowers())
                .purge(PLACE, PartitionPurge.Bound.ALL, PartitionPurgeTest::count, false)
                .result();

        assertThat(emptied.records()).isEqualTo(5_000);
        assertThat(emptied.message()).contains("not on every replica");
    }

    @Test
    void deletesNothingInAPlan() {
        SlowFollowers offsets = new SlowFollowers();

        var plan = new PartitionPurge(offsets)
                .purge(PLACE, PartitionPurge.Bound.ALL, PartitionPurgeTest::count, true)
                .result();

        assertThat(plan.records()).isEqualTo(5_000);
        assertThat(offsets.start).isEqualTo(100);
    }
}
