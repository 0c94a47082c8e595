package io.millrace.feature.tiering.s3;

import io.millrace.common.CooperativeYield;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Collects the body of one response: into a caller-supplied array on success, and into a buffer otherwise. The
 * connection's thread fills it and the request's thread ends it, so both take a lock. The content is read only after
 * the response is complete.
 */
final class ResponseBodySink {
    private final byte[] lent;
    private final int lentBytes;
    private final int maxBytes;
    private final Buffer buffer;
    private final CooperativeYield cooperativeYield = new CooperativeYield();
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isLent;
    private boolean over;
    private int count;

    private ResponseBodySink(byte[] lent, int lentBytes, int expectedBytes, int maxBytes) {
        this.lent = lent;
        this.lentBytes = lentBytes;
        this.maxBytes = maxBytes;
        this.buffer = Buffer.buffer(expectedBytes);
    }

    /**
     * Creates a sink for a body of up to {@code maxBytes}.
     *
     * @param expectedBytes the initial capacity
     */
    static ResponseBodySink buffer(int expectedBytes, int maxBytes) {
        return new ResponseBodySink(new byte[0], 0, expectedBytes, maxBytes);
    }

    /** Creates a sink that fills the first {@code lentBytes} of an array. An error body goes to a separate buffer. */
    static ResponseBodySink into(byte[] lent, int lentBytes, int maxErrorBytes) {
        return new ResponseBodySink(lent, lentBytes, 0, maxErrorBytes);
    }

    /** Called when the response starts. */
    void begin(int status) {
        isLent = lentBytes > 0 && status / 100 == 2;
    }

    /** Appends the next bytes. Returns false if they exceed the limit. */
    boolean take(ByteBuffer part) {
        int length = part.remaining();
        boolean fits;
        lock.lock();
        try {
            fits = takeLocked(part);
        } finally {
            lock.unlock();
        }
        cooperativeYield.after(length);
        return fits;
    }

    private boolean takeLocked(ByteBuffer part) {
        if (over) {
            return true; // The caller may already be reusing the array.
        }
        int length = part.remaining();
        if (count + length > maxBytes()) {
            return false;
        }
        if (isLent) {
            part.get(lent, count, length);
        } else {
            buffer.setBytes(count, part.slice());
        }
        count += length;
        return true;
    }

    int maxBytes() {
        return isLent ? lentBytes : maxBytes;
    }

    /** Returns the bytes that did not go to the caller's array. */
    Buffer rest() {
        return buffer;
    }

    /** Returns a copy of the first bytes received, from either destination. */
    Buffer head(int maxLength) {
        int length = Math.min(count, maxLength);
        return isLent ? Buffer.buffer(length).appendBytes(lent, 0, length) : buffer.getBuffer(0, length);
    }

    boolean isLent() {
        return isLent;
    }

    /** Returns the number of bytes received. */
    int count() {
        return count;
    }

    /** Discards any bytes that arrive from now on. */
    void end() {
        lock.lock();
        try {
            over = true;
        } finally {
            lock.unlock();
        }
    }
}
