package io.millrace.feature.iceberg.files;

import io.vertx.core.Future;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Awaits futures on threads that may block. Stateless. */
public final class BlockingAwait {
    private static final long TIMEOUT_SECONDS = 15;

    private BlockingAwait() {}

    /**
     * Waits for the result, with a timeout.
     *
     * @param who the target of the request, for error messages
     */
    public static <T> T await(Future<T> future, String who) throws IOException {
        CountDownLatch answered = new CountDownLatch(1);
        future.onComplete(result -> answered.countDown());
        try {
            if (!answered.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("Timed out after " + TIMEOUT_SECONDS + " s waiting for " + who);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the broker is shutting down");
        }
        if (future.failed()) {
            throw new IOException(
                    "The request to " + who + " failed: " + future.cause().getMessage(), future.cause());
        }
        return future.result();
    }
}
