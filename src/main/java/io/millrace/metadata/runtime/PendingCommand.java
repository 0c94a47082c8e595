package io.millrace.metadata.runtime;

import io.millrace.common.ChangeOutcomes;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.runtime.MetadataCommands.Command;
import io.millrace.metadata.store.ClusterStore;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A command that awaits its result. Owned by the controller's worker, except that any thread may {@link #expire} it.
 * Expiring and proposing exclude each other, so a command that was reported as not applied is never committed.
 */
final class PendingCommand<R> {
    private enum Stage {
        WAITING,
        PROPOSED,
        ENDED
    }

    private final Command<R> command;
    private final Promise<Outcome<R>> promise;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.WAITING);
    private volatile @Nullable OperationError expiry;
    private @Nullable Outcome<R> reply;
    private boolean hasChanges;
    private Runnable onCommit = () -> {};
    private int conflicts;

    PendingCommand(Command<R> command, Promise<Outcome<R>> promise) {
        this.command = command;
        this.promise = promise;
    }

    /** Evaluates the command, stores its result, and returns its changes. */
    List<MetadataChange> decide(ClusterState state) {
        Decision<R> decision = command.decide(state);
        reply = Outcome.done(decision.reply());
        hasChanges = !decision.changes().isEmpty();
        return decision.changes();
    }

    /** Returns whether the caller has its result, so that the command must not be evaluated again. */
    boolean hasEnded() {
        return stage.get() == Stage.ENDED;
    }

    /** Sets what runs if the command changes the metadata, before its caller has the result. Call it before queuing the command. */
    void onCommit(Runnable action) {
        onCommit = action;
    }

    /** Keeps the command from expiring. Returns false if it already has. */
    boolean markProposed() {
        return stage.compareAndSet(Stage.WAITING, Stage.PROPOSED);
    }

    /** Lets the command expire again, because its proposal will never be committed. */
    void markWaiting() {
        stage.compareAndSet(Stage.PROPOSED, Stage.WAITING);
        OperationError overdue = expiry;
        if (overdue != null) {
            expire(overdue);
        }
    }

    /** Records that another broker's commit came first, and rejects the command if that keeps happening. */
    void onConflict() {
        markWaiting();
        if (++conflicts >= ClusterStore.MAX_CONFLICTS) {
            reject(
                    Reason.TIMED_OUT,
                    "Other brokers changed the metadata %s times while this change was waiting for its turn. %s"
                            .formatted(conflicts, ChangeOutcomes.NOT_APPLIED));
        }
    }

    /** Rejects the command now if it has not been proposed, and otherwise if its proposal loses. */
    void expire(OperationError error) {
        expiry = error;
        if (stage.compareAndSet(Stage.WAITING, Stage.ENDED)) {
            promise.tryComplete(new Outcome.Refused<>(error));
        }
    }

    /** Completes the command with the result of its last evaluation. */
    void reply() {
        if (reply != null && end()) {
            if (hasChanges) {
                onCommit.run();
            }
            promise.tryComplete(reply);
        }
    }

    void reject(Reason reason, String message) {
        reject(new OperationError(reason, message));
    }

    void reject(OperationError error) {
        if (end()) {
            promise.tryComplete(new Outcome.Refused<>(error));
        }
    }

    void fail(Throwable bug) {
        if (end()) {
            promise.tryFail(bug);
        }
    }

    private boolean end() {
        return stage.getAndSet(Stage.ENDED) != Stage.ENDED;
    }
}
