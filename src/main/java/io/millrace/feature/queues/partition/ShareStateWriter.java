package io.millrace.feature.queues.partition;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.SharePartition;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.state.ShareStateStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Persists the state changes of a share-partition. One write is in flight at a time, and changes made meanwhile are
 * batched into the next. Owned by the group's {@link HostedShareGroup}.
 */
final class ShareStateWriter {
    private final ShareKey key;
    private final SharePartition partition;
    private final ShareStateStore store;
    private final Clock clock;
    private final Context context;
    private final int stateEpoch;
    private final int leaderEpoch;
    private final Consumer<OperationError> onLost;
    private final Runnable onDeliverable;
    private List<Promise<Optional<OperationError>>> waiting = new ArrayList<>();
    private boolean writing;
    private @Nullable OperationError abandoned;

    /**
     * @param onDeliverable called when a write may have made records deliverable
     * @param onLost called when a write fails, which leaves the in-memory state ahead of the persisted state */
    ShareStateWriter(
            ShareKey key,
            SharePartition partition,
            ShareServices services,
            int stateEpoch,
            int leaderEpoch,
            Runnable onDeliverable,
            Consumer<OperationError> onLost) {
        this.onDeliverable = onDeliverable;
        this.key = key;
        this.partition = partition;
        this.store = services.states();
        this.clock = services.clock();
        this.context = services.vertx().getOrCreateContext();
        this.stateEpoch = stateEpoch;
        this.leaderEpoch = leaderEpoch;
        this.onLost = onLost;
    }

    /** Returns whether no state change is waiting to be persisted. */
    boolean isFlushed() {
        return abandoned != null || (!writing && !partition.hasChanges());
    }

    /** Completes when all state changes so far are persisted, or with the error that prevented it. */
    Future<Optional<OperationError>> whenPersisted() {
        if (abandoned != null) {
            return Future.succeededFuture(Optional.of(abandoned));
        }
        if (isFlushed()) {
            return Future.succeededFuture(Optional.empty());
        }
        Promise<Optional<OperationError>> promise = Promise.promise();
        waiting.add(promise);
        begin();
        return promise.future();
    }

    /**
     * Starts a write of the pending changes, unless one is in flight. It follows the requests that have already arrived, so that an
     * acknowledgement and the next delivery share it.
     */
    void begin() {
        if (isDue()) {
            writing = true;
            context.runOnContext(later -> write());
        }
    }

    private boolean isDue() {
        return !writing && abandoned == null && (!waiting.isEmpty() || partition.hasChanges());
    }

    private void write() {
        if (abandoned != null) {
            return;
        }
        List<Promise<Optional<OperationError>>> answered = waiting;
        waiting = new ArrayList<>();
        long monotonicMs = clock.monotonicMs();
        long nowMs = clock.nowMs();
        ShareCommand.Write write = new ShareCommand.Write(
                key,
                stateEpoch,
                leaderEpoch,
                partition.startOffset(),
                partition.completedCount(),
                partition.takeChanges().stream()
                        .map(run -> run.onClock(monotonicMs, nowMs))
                        .toList(),
                Optional.of(partition.totals()));
        store.send(write).onSuccess(outcome -> done(outcome, answered));
    }

    private void done(Outcome<ShareState> outcome, List<Promise<Optional<OperationError>>> answered) {
        writing = false;
        if (outcome instanceof Outcome.Refused<ShareState> refused) {
            answered.forEach(promise -> promise.complete(Optional.of(refused.error())));
            onLost.accept(refused.error());
            return;
        }
        boolean deliverable = partition.onPersisted();
        if (isDue()) {
            writing = true;
            write(); // The next write proceeds while the responses to this one are sent.
        }
        answered.forEach(promise -> promise.complete(Optional.empty()));
        if (deliverable) {
            onDeliverable.run();
        }
    }

    /** Stops writing, and completes all queued waiters with the given error. */
    void abandon(OperationError why) {
        abandoned = why;
        waiting.forEach(promise -> promise.complete(Optional.of(why)));
        waiting.clear();
    }

    /** Reports the state as lost if the group was reset or recreated since the load. Otherwise only a write would notice. */
    Future<Void> checkCurrent() {
        return store.send(new ShareCommand.Read(key, ShareCommand.ANY_EPOCH)).map(outcome -> {
            if (outcome instanceof Outcome.Done<ShareState> done
                    && (done.value().stateEpoch() != stateEpoch || done.value().leaderEpoch() != leaderEpoch)) {
                onLost.accept(new OperationError(
                        OperationError.Reason.FENCED_STATE_EPOCH, "The offsets of the group were reset."));
            }
            return null;
        });
    }
}
