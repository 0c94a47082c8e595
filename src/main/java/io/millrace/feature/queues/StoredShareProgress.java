package io.millrace.feature.queues;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.TopicId;
import io.millrace.coordinator.group.monitor.BlockingRecord;
import io.millrace.coordinator.group.monitor.StartOffset;
import io.millrace.coordinator.group.service.ShareProgress;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.vertx.core.Future;
import java.util.Optional;

/** Reports the persisted state of share-partitions to the group monitor. Thread-safe because it has no mutable state. */
final class StoredShareProgress implements ShareProgress {
    private final ShareCoordination coordination;
    private final Clock clock;

    StoredShareProgress(ShareCoordination coordination, Clock clock) {
        this.clock = clock;
        this.coordination = coordination;
    }

    @Override
    public Future<StartOffset> read(String groupId, TopicId topicId, int partition) {
        if (!coordination.isServing()) {
            return UNAVAILABLE.read(groupId, topicId, partition);
        }
        ShareKey key = new ShareKey(groupId, topicId, partition);
        Future<Optional<BlockingRecord>> blocking = coordination.blockingRecord(key);
        Future<Optional<String>> bound = coordination.bound(key);
        return coordination
                .states()
                .send(new ShareCommand.Read(key, ShareCommand.ANY_EPOCH))
                .compose(outcome -> Future.all(blocking, bound)
                        .map(done -> outcome.fold(
                                state -> startOffset(groupId, state, blocking.result(), bound.result()),
                                StoredShareProgress::missing)));
    }

    private StartOffset startOffset(
            String groupId, ShareState state, Optional<BlockingRecord> blocking, Optional<String> bound) {
        return state.startOffset() == ShareState.UNSET
                ? beforeFirstFetch(groupId)
                : new StartOffset.Shared(
                        state.startOffset(),
                        Math.max(0, state.settledCount()),
                        state.delayedCount(),
                        blocking,
                        bound,
                        state.totals().done(),
                        state.totals().failed(),
                        state.hasExtendedLock(clock.nowMs()));
    }

    /** Jobs wait for a queue's first worker as they do for any later one. */
    private StartOffset beforeFirstFetch(String groupId) {
        var config = coordination.settings().of(groupId);
        if (config.resetsToEarliest()) {
            return StartOffset.Missing.STARTS_AT_EARLIEST;
        }
        return config.resetByDuration().isPresent()
                ? StartOffset.Missing.NOT_OBSERVED
                : StartOffset.Missing.NOT_STARTED;
    }

    /**
     * The share coordinator rejects the read of a partition that is not initialized as invalid. Only topics that the group
     * consumes are monitored, so that partition was added later, and will start at offset 0.
     */
    private static StartOffset missing(OperationError error) {
        return error.reason() == OperationError.Reason.INVALID_REQUEST
                ? new StartOffset.Shared(0, 0)
                : StartOffset.Missing.UNAVAILABLE;
    }
}
