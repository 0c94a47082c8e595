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

    private PendingReply(Promise<Outcome<R>> promise, boolean needsLeadershipCheck) {
        this.promise = promise;
        this.needsLeadershipCheck = needsLeadershipCheck;
    }

    /** Creates a reply that completes on the current context. */
    static <R> PendingReply<R> toCaller(Vertx vertx, boolean needsLeadershipCheck) {
        return new PendingReply<>(((ContextInternal) vertx.getOrCreateContext()).promise(), needsLeadershipCheck);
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

    void reject(OperationError operationError) {
        promise.tryComplete(new Outcome.Refused<>(operationError));
    }
}
