package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareLimits;
import io.millrace.feature.queues.coordinator.SharePartition;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Loads a share-partition on its new leader: reads the persisted state and, for a new group, determines the start
 * offset. Loading fences the writes of earlier leaders. Used for a single load.
 */
final class SharePartitionLoader {
    private final HostedShareGroup host;
    private final ShareServices services;
    private final ShareKey key;
    private final String topic;
    private final int leaderEpoch;
    private final ShareConfig config;
    private final Consumer<OperationError> onLost;

    SharePartitionLoader(
            HostedShareGroup host,
            PartitionId place,
            String topic,
            PartitionRegistration registration,
            Consumer<OperationError> onLost) {
        this.host = host;
        this.services = host.services();
        this.key = new ShareKey(host.groupId(), place.topicId(), place.partition());
        this.topic = topic;
        this.leaderEpoch = registration.leaderEpoch();
        this.config = host.config();
        this.onLost = onLost;
    }

    Future<Outcome<HostedSharePartition>> load() {
        return services.states().send(new ShareCommand.Read(key, leaderEpoch)).compose(outcome -> {
            if (outcome instanceof Outcome.Refused<ShareState> refused) {
                return Future.succeededFuture(new Outcome.Refused<>(refused.error()));
            }
            ShareState state = outcome.orElseThrow();
            ShareLimits limits = HostedSharePartition.limits(config);
            return state.startOffset() == ShareState.UNSET
                    ? begin(state, limits)
                    : Future.succeededFuture(
                            Outcome.done(host(state, new SharePartition(limits, state.startOffset(), state.runs()))));
        });
    }

    /**
     * Persists a new group's start offset before any record is delivered, so that the next leader cannot choose a
     * different one.
     */
    private Future<Outcome<HostedSharePartition>> begin(ShareState state, ShareLimits limits) {
        return start(query()).compose(found -> {
            if (found instanceof Outcome.Refused<Long> refused) {
                return Future.succeededFuture(new Outcome.Refused<>(refused.error()));
            }
            long offset = found.orElseThrow();
            SharePartition partition = SharePartition.beginning(limits, offset);
            ShareStateWriter writes = writes(state, partition);
            return writes.whenPersisted()
                    .map(refusal -> refusal.<Outcome<HostedSharePartition>>map(Outcome.Refused::new)
                            .orElseGet(() -> Outcome.done(host(partition, writes))));
        });
    }

    private OffsetQuery query() {
        FetchIsolation isolation =
                config.readCommitted() ? FetchIsolation.LAST_STABLE_OFFSET : FetchIsolation.HIGH_WATERMARK;
        Optional<OffsetQuery> back = config.resetByDuration()
                .map(duration ->
                        new OffsetQuery.AtTimestamp(services.clock().nowMs() - duration.toMillis(), isolation));
        return config.resetsToEarliest() ? new OffsetQuery.Earliest() : back.orElse(new OffsetQuery.Latest(isolation));
    }

    /** A timestamp after the last record resolves to the high watermark. */
    private Future<Outcome<Long>> start(OffsetQuery query) {
        PartitionRef ref = new PartitionRef(key.topicId(), topic, key.partition(), -1);
        return services.offsets().find(ref, query).compose(found -> {
            Outcome<Long> offset = found.map(position -> position.offset());
            boolean none = offset instanceof Outcome.Done<Long> done && done.value() < 0;
            return none ? start(new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK)) : Future.succeededFuture(offset);
        });
    }

    private HostedSharePartition host(ShareState state, SharePartition partition) {
        return host(partition, writes(state, partition));
    }

    private HostedSharePartition host(SharePartition partition, ShareStateWriter writes) {
        return new HostedSharePartition(
                host, new PartitionId(key.topicId(), key.partition()), topic, partition, writes);
    }

    private ShareStateWriter writes(ShareState state, SharePartition partition) {
        return new ShareStateWriter(
                key, partition, services.states(), state.stateEpoch(), leaderEpoch, host::wake, onLost);
    }
}
