package io.millrace.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.EpochEnd;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TimestampOffset;
import io.millrace.common.TopicId;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.LeaderRecords;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.PartitionRef;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PartitionPurgeTest {
    private static final TopicRegistration TOPIC =
            new TopicRegistration(new TopicId(1, 2), "orders", Map.of(), List.of());

    private final Vertx vertx = Vertx.vertx();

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

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private PartitionPurge.Purged purge(OffsetService offsets, boolean dryRun) {
        LeaderRecords records = new LeaderRecords(new HostedPartitions(), new BlockingPool(vertx, "cold-reads", 1));
        return new PartitionPurge(vertx, offsets, records)
                .purge(TOPIC, Map.of(0, PartitionPurge.Bound.ALL), dryRun)
                .await()
                .getFirst();
    }

    @Test
    void countsWhatIsGoneAlthoughNotAllConfirmedIt() {
        var emptied = purge(new SlowFollowers(), false);

        assertThat(emptied.amount().records()).isEqualTo(5_000);
        assertThat(emptied.error().orElseThrow().message()).contains("not on every replica");
    }

    @Test
    void deletesNothingInAPlan() {
        SlowFollowers offsets = new SlowFollowers();

        var plan = purge(offsets, true);

        assertThat(plan.amount().records()).isEqualTo(5_000);
        assertThat(offsets.start).isEqualTo(100);
    }
}
