package io.millrace.feature.views;

import io.millrace.common.Clock;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.partition.HostedPartitions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;

/** What the fetches of all views on one broker share. Immutable. */
record ViewRuntime(
        Vertx vertx,
        Clock clock,
        HostedPartitions partitions,
        FilterScheduler scheduler,
        Future<PayloadCodec> codec,
        ResponseBudget.Shared memory) {

    /** Returns the {@link PayloadCodec#revision}. Nothing is filtered before the codec is available. */
    long schemaRevision() {
        return codec.succeeded() ? codec.result().revision() : 0;
    }

    /** Returns a future that completes like the given one, but on the caller's context. */
    <T> Future<T> onCallerContext(Future<T> future) {
        Promise<T> result = ((ContextInternal) vertx.getOrCreateContext()).promise();
        future.onComplete(result);
        return result.future();
    }
}
