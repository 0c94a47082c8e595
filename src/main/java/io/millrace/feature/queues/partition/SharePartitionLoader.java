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
import io.millrace.feature.queues.coordinator.StoredRun;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Loads a share-partition on its new leader: reads the persisted state and, for a new group, determines the start
 * offset. Loading fences the writes of earlier leaders. Used for a single load.
 */
final class SharePartitionLoader {
    private final HostedShareGroup host;
    private final ShareServices services;
    private final PartitionId id;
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
        this.id = place;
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
            if (state.startOffset() == ShareState.UNSET) {
                return begin(state, limits, query());
            }
            // Records that were deleted before the group started have not failed.
            boolean fromBeginning = state.startOffset() == 0
                    && state.leaderEpoch() == ShareCommand.ANY_EPOCH
                    && state.runs().isEmpty();
            return fromBeginning ? begin(state, limits, new OffsetQuery.Earliest()) : restore(state, limits);
        });
    }

    private Future<Outcome<HostedSharePartition>> restore(ShareState state, ShareLimits limits) {
        SharePartition partition = new SharePartition(
                limits, state.startOffset(), onMonotonicClock(state), state.totals(), services.delayPages());
        partition.removed().setOffsets(new RemovedLogOffsets(services, id));
        return restoreDelays(partition, state.unlistedOffset())
                .compose(error -> error.isPresent() ? Future.succeededFuture(error) : dropLostLocks(partition, state))
                .map(error -> {
                    if (error.isPresent()) {
                        partition.close();
                        return new Outcome.Refused<>(error.get());
                    }
                    return Outcome.done(host(partition, writes(state, partition)));
                });
    }

    /** After an unclean election, new jobs can have the offsets of locked ones, whose receipts must not complete them. */
    private Future<Optional<OperationError>> dropLostLocks(SharePartition partition, ShareState state) {
        OptionalLong lastLocked = state.runs().stream()
                .filter(run -> run.lock().isPresent())
                .mapToLong(StoredRun::last)
                .max();
        if (lastLocked.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return services.offsets()
                .endOffsetForEpoch(new PartitionRef(key.topicId(), topic, key.partition(), -1), state.leaderEpoch())
                .map(found -> found.fold(
                        end -> {
                            if (end.endOffsetExclusive() >= 0 && end.endOffsetExclusive() <= lastLocked.getAsLong()) {
                                partition.truncateTo(end.endOffsetExclusive());
                            }
                            return Optional.empty();
                        },
                        Optional::of));
    }

    private Future<Optional<OperationError>> restoreDelays(SharePartition partition, long fromOffset) {
        if (fromOffset == ShareState.ALL_LISTED) {
            return Future.succeededFuture(Optional.empty());
        }
        return services.states()
                .send(new ShareCommand.ReadDelays(key, fromOffset))
                .compose(outcome -> outcome.fold(
                        page -> {
                            partition.restoreDelays(onMonotonicClock(page));
                            return restoreDelays(partition, page.unlistedOffset());
                        },
                        error -> Future.succeededFuture(Optional.of(error))));
    }

    private List<StoredRun> onMonotonicClock(ShareState state) {
        long nowMs = services.clock().nowMs();
        long monotonicMs = services.clock().monotonicMs();
        return state.runs().stream().map(run -> run.onClock(nowMs, monotonicMs)).toList();
    }

    /**
     * Persists a new group's start offset before any record is delivered, so that the next leader cannot choose a
     * different one.
     */
    private Future<Outcome<HostedSharePartition>> begin(ShareState state, ShareLimits limits, OffsetQuery query) {
        return start(query).compose(found -> {
            if (found instanceof Outcome.Refused<Long> refused) {
                return Future.succeededFuture(new Outcome.Refused<>(refused.error()));
            }
            long offset = found.orElseThrow();
            SharePartition partition = SharePartition.beginning(limits, offset, services.delayPages());
            partition.removed().setOffsets(new RemovedLogOffsets(services, id));
            ShareStateWriter writes = writes(state, partition);
            return writes.whenPersisted()
                    .map(refusal -> refusal.<Outcome<HostedSharePartition>>map(Outcome.Refused::new)
                            .orElseGet(() -> Outcome.done(host(partition, writes))));
        });
    }

    private OffsetQuery query() {
        FetchIsolation isolation = HostedSharePartition.isolation(config);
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

    private HostedSharePartition host(SharePartition partition, ShareStateWriter writes) {
        return new HostedSharePartition(host, id, topic, partition, writes);
    }

    private ShareStateWriter writes(ShareState state, SharePartition partition) {
        return new ShareStateWriter(key, partition, services, state.stateEpoch(), leaderEpoch, host::wake, onLost);
    }
}
