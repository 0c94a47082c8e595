package io.millrace.feature.queues.partition;

import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchPurpose;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Waits until a fetch may find records in some partitions, without acquiring any. One watch can therefore stand for any number
 * of idle consumers. Its completion is only a hint. Owned by the group's {@link HostedShareGroup}.
 */
final class RecordWatch {
    private final HostedShareGroup host;
    private final List<PartitionId> partitions;
    private final Promise<Void> ended = Promise.promise();

    /** The offsets at which this watch waits for the log. */
    private final Map<PartitionId, Long> offsets = new HashMap<>();

    RecordWatch(HostedShareGroup host, List<PartitionId> partitions) {
        this.host = host;
        this.partitions = partitions;
    }

    Future<Void> begin(int maxWaitMs) {
        List<PartitionRead> reads = new ArrayList<>();
        for (HostedSharePartition share : loaded()) {
            share.fetcher().next().ifPresent(offset -> {
                offsets.put(share.partitionId(), offset);
                reads.add(share.read(offset, 1));
            });
        }
        Vertx vertx = host.services().vertx();
        long timer = vertx.setTimer(maxWaitMs, due -> end());
        if (!reads.isEmpty()) {
            awaitLog(reads, maxWaitMs);
        }
        return ended.future().andThen(done -> vertx.cancelTimer(timer));
    }

    /** Ends at once if the log already has one of the offsets, as it does for a released record. */
    private void awaitLog(List<PartitionRead> reads, int maxWaitMs) {
        FetchIsolation isolation = HostedSharePartition.isolation(host.config());
        host.services()
                .fetches()
                .fetch(new FetchCommand(isolation, 1, 1, maxWaitMs, reads, Optional.empty(), FetchPurpose.SHARE_GROUP))
                .onSuccess(outcomes -> outcomes.forEach(DelayedShareFetch::close))
                .onComplete(done -> end());
    }

    /** Ends the watch if a partition now delivers from another offset. */
    void recheck() {
        for (HostedSharePartition share : loaded()) {
            OptionalLong next = share.fetcher().next();
            if (next.isPresent() && next.getAsLong() != offsets.getOrDefault(share.partitionId(), -1L)) {
                end();
                return;
            }
        }
    }

    void end() {
        ended.tryComplete();
    }

    /** Ends the watch if this broker no longer leads a partition, because its records are then elsewhere. */
    private List<HostedSharePartition> loaded() {
        List<HostedSharePartition> loaded = new ArrayList<>();
        for (PartitionId partition : partitions) {
            if (host.find(partition) instanceof Outcome.Done<Optional<HostedSharePartition>> done) {
                done.value().ifPresent(loaded::add);
            } else {
                end();
            }
        }
        return loaded;
    }
}
