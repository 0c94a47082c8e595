package io.millrace.metadata.runtime;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.runtime.MetadataCommands.Command;
import io.vertx.core.Promise;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A command that the controller is processing as part of a batch. Owned by the controller's worker. */
final class PendingCommand<R> {
    private final Command<R> command;
    private final Promise<Outcome<R>> promise;
    private @Nullable Outcome<R> reply;

    PendingCommand(Command<R> command, Promise<Outcome<R>> promise) {
        this.command = command;
        this.promise = promise;
    }

    /** Evaluates the command, stores its result, and returns its changes. */
    List<MetadataChange> decide(ClusterState state) {
        Decision<R> decision = command.decide(state);
        reply = Outcome.done(decision.reply());
        return decision.changes();
    }

    /** Completes the command with the result of its last evaluation. */
    void reply() {
        if (reply != null) {
            promise.tryComplete(reply);
        }
    }

    void reject(Reason reason, String message) {
        promise.tryComplete(Outcome.refused(reason, message));
    }

    void fail(Throwable bug) {
        promise.tryFail(bug);
    }
}
