package io.millrace.store.s3;

import io.vertx.core.Future;

/** Holds records back on their way to or from a store, so that they leave room for others. Thread-safe in every implementation. */
@FunctionalInterface
public interface Pace {
    Pace FREE = bytes -> Future.succeededFuture();

    /** Completes when so many bytes may go. */
    Future<Void> admit(long bytes);
}
