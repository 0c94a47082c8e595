package io.millrace.coordinator.runtime;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.ReplyToken;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;

/**
 * A caller waiting for the response to a command. Thread-safe; backed by a promise that completes on the caller's
 * context. The first response wins.
 */
final class PendingReply<R> implements ReplyToken<R> {
    private final Promise<Outcome<R>> promise;
    private final boolean needsLeadershipCheck;
    private final boolean repeatable;

    /**
     * Creates a reply that completes on the current context.
     *
     * @param mayBeReplaced whether the broker must confirm its leadership for any command
     */
    PendingReply(Vertx vertx, Command<R> command, boolean mayBeReplaced) {
        this.promise = ((ContextInternal) vertx.getOrCreateContext()).promise();
        this.needsLeadershipCheck = mayBeReplaced || command.needsLeadershipCheck();
        this.repeatable = command.isRepeatable();
    }

    /** See {@link Command#needsLeadershipCheck}. */
    boolean needsLeadershipCheck() {
        return needsLeadershipCheck;
    }

    Future<Outcome<R>> future() {
        return promise.future();
    }

    void complete(Outcome<R> outcome) {
        promise.tryComplete(outcome);
    }

    /** Rejects a command whose events may be in the log. */
    void abandon(OperationError cause) {
        reject(repeatable ? cause : ShardErrors.outcomeUnknown(cause));
    }

    void reject(OperationError operationError) {
        promise.tryComplete(new Outcome.Refused<>(operationError));
    }
}
