package io.millrace.feature.tiering.s3;

import io.vertx.core.Future;

/**
 * Throttles transfers to or from remote storage to leave bandwidth for other traffic. Implementations must be
 * thread-safe.
 */
@FunctionalInterface
public interface TransferThrottle {
    TransferThrottle UNLIMITED = bytes -> Future.succeededFuture();

    /** Completes when the given number of bytes may be transferred. */
    Future<Void> admit(long bytes);
}
