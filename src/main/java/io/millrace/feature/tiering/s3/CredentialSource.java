package io.millrace.feature.tiering.s3;

import io.vertx.core.Future;

/**
 * Supplies the credentials of each request. Implementations are thread-safe. Their futures complete on the caller's
 * context, and fail with a {@link StoreFailure}.
 */
public interface CredentialSource {
    Future<Credentials> current();

    /** Returns credentials to replace ones that the object store rejected as expired, or those again if there are none. */
    default Future<Credentials> replace(Credentials rejected) {
        return current();
    }

    /** Starts a refresh if one is due. Called periodically, so that idle clients have valid credentials too. */
    default void maintain() {}

    /** Releases any connections. */
    default Future<Void> close() {
        return Future.succeededFuture();
    }
}
