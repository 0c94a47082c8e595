package io.millrace.feature.iceberg.files;

import io.millrace.common.Outcome;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Blocking reads of data files from whichever broker stores them. Thread-safe because it has no state of its own. */
public final class FileReads {
    private static final long TIMEOUT_SECONDS = 15;

    private final DataFiles files;

    public FileReads(DataFiles files) {
        this.files = files;
    }

    /** Reads exactly {@code length} bytes, which must not exceed {@link DataFiles#MAX_PART_BYTES}. */
    public ByteBuffer read(String table, String name, long position, int length) throws IOException {
        Future<Outcome<FilePart>> asked = files.read(table, name, position, length);
        CountDownLatch answered = new CountDownLatch(1);
        asked.onComplete(result -> answered.countDown());
        try {
            if (!answered.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("timed out after " + TIMEOUT_SECONDS
                        + " s waiting for the broker that stores data file " + name);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the broker is shutting down");
        }
        if (asked.failed()) {
            throw new IOException(
                    "failed to read data file " + name + ": " + asked.cause().getMessage(), asked.cause());
        }
        if (asked.result() instanceof Outcome.Refused<FilePart> refused) {
            throw new IOException(refused.error().message());
        }
        ByteBuffer bytes = asked.result().orElseThrow().bytes();
        if (bytes.remaining() != length) {
            throw new IOException("data file " + name + " ends before byte " + (position + length));
        }
        return bytes.slice();
    }
}
