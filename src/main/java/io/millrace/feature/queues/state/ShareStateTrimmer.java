package io.millrace.feature.queues.state;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TimestampOffset;
import io.millrace.common.TopicId;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.coordinator.runtime.CoordinatorShard;
import io.millrace.feature.queues.coordinator.Checkpoint;
import io.millrace.feature.queues.coordinator.ShareEvent;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Bounds the size of {@code __share_group_state}. When a partition that this broker leads grows too long or too old, it
 * rewrites all states and deletes the earlier records. Confined to the context that started it.
 */
public final class ShareStateTrimmer {
    private static final long INTERVAL_MS = 60_000;
    /** A quiet partition would otherwise gain a segment every week, for years. */
    static final long MAX_AGE_MS = Duration.ofDays(7).toMillis();

    private static final int DELETION_MS = 30_000;
    private static final int STATES_AT_ONCE = 200;
    private static final int ANY_EPOCH = -1;

    private final CoordinatorDirectory<ShareEvent> shards;
    private final OffsetService offsets;
    private final Clock clock;
    private final long maxRecords;
    private long round;

    /**
     * Creates a trimmer that is idle until it is started.
     *
     * @param maxRecords the number of records above which a partition is trimmed
     */
    public ShareStateTrimmer(
            CoordinatorDirectory<ShareEvent> shards, OffsetService offsets, Clock clock, long maxRecords) {
        this.clock = clock;
        this.shards = shards;
        this.offsets = offsets;
        this.maxRecords = maxRecords;
    }

    /** Checks once a minute until the broker stops. */
    public void start(Vertx vertx) {
        vertx.setPeriodic(INTERVAL_MS, due -> trim());
    }

    /** Checks every local partition. The future never fails. */
    Future<Void> trim() {
        round++;
        Future<Void> done = Future.succeededFuture();
        for (CoordinatorShard<ShareEvent> shard : shards.all()) {
            done = done.compose(before -> trim(shard)).otherwiseEmpty();
        }
        return done;
    }

    private Future<Void> trim(CoordinatorShard<ShareEvent> shard) {
        PartitionRef partition = new PartitionRef(
                TopicId.ZERO,
                InternalTopics.SHARE_GROUP_STATE,
                shard.topicPartition().partition(),
                ANY_EPOCH);
        return endIfDue(partition)
                .compose(
                        end -> end.isPresent() ? shorten(shard, partition, end.getAsLong()) : Future.succeededFuture());
    }

    /** Returns the high watermark of a partition that is due for trimming. */
    Future<OptionalLong> endIfDue(PartitionRef partition) {
        Future<OptionalLong> start = find(partition, new OffsetQuery.Earliest());
        Future<OptionalLong> end = find(partition, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK));
        Future<OptionalLong> firstRecent =
                find(partition, new OffsetQuery.AtTimestamp(clock.nowMs() - MAX_AGE_MS, FetchIsolation.HIGH_WATERMARK));
        return Future.all(start, end, firstRecent).map(found -> {
            if (start.result().isEmpty() || end.result().isEmpty()) {
                return OptionalLong.empty();
            }
            long startOffset = start.result().getAsLong();
            long records = end.result().getAsLong() - startOffset;
            boolean hasOldRecords = records > 0 && firstRecent.result().orElse(startOffset) != startOffset;
            return records > maxRecords || hasOldRecords ? end.result() : OptionalLong.empty();
        });
    }

    /** The result is empty if another broker leads the partition. */
    private Future<OptionalLong> find(PartitionRef partition, OffsetQuery query) {
        return offsets.find(partition, query)
                .map(outcome -> outcome instanceof Outcome.Done<TimestampOffset> done
                        ? OptionalLong.of(done.value().offset())
                        : OptionalLong.empty());
    }

    private Future<Void> shorten(CoordinatorShard<ShareEvent> shard, PartitionRef partition, long end) {
        return shard.submit(new Checkpoint(round, STATES_AT_ONCE)).compose(outcome -> {
            if (!(outcome instanceof Outcome.Done<Checkpoint.Reply> done)) {
                return Future.succeededFuture();
            }
            return done.value().more()
                    ? shorten(shard, partition, end)
                    : offsets.deleteRecords(partition, end, DELETION_MS).mapEmpty();
        });
    }
}
