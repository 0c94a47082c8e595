package io.millrace.coordinator.runtime;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;

/**
 * Provides the worker context for shards. Each instance has its own single-threaded worker pool, so loading a shard
 * delays only the shards on the same instance.
 */
final class CoordinatorVerticle extends VerticleBase {
    private final Promise<Context> started = Promise.promise();

    /** Returns a future that completes with the context once this verticle has started. */
    Future<Context> workerContext() {
        return started.future();
    }

    @Override
    public Future<?> start() {
        started.complete(context);
        return Future.succeededFuture();
    }
}
