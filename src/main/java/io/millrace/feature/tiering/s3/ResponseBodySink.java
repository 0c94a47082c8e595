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
    private final byte[] target;
    private final int targetBytes;
    private final int maxBytes;
    private final Buffer buffer;
    private final CooperativeYield cooperativeYield = new CooperativeYield();
    private final ReentrantLock lock = new ReentrantLock();
    private boolean usesTarget;
    private boolean over;
    private int count;

    private ResponseBodySink(byte[] target, int targetBytes, int expectedBytes, int maxBytes) {
        this.target = target;
        this.targetBytes = targetBytes;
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

    /** Creates a sink that fills the first {@code targetBytes} of an array. An error body goes to a separate buffer. */
    static ResponseBodySink into(byte[] target, int targetBytes, int maxErrorBytes) {
        return new ResponseBodySink(target, targetBytes, 0, maxErrorBytes);
    }

    /** Called when the response starts. */
    void begin(int status) {
        usesTarget = targetBytes > 0 && status / 100 == 2;
    }

    /** Appends the next bytes. Returns false if they exceed the limit. */
    boolean append(ByteBuffer part) {
        int length = part.remaining();
        boolean fits;
        lock.lock();
        try {
            fits = appendLocked(part);
        } finally {
            lock.unlock();
        }
        cooperativeYield.onProcessed(length);
        return fits;
    }

    private boolean appendLocked(ByteBuffer part) {
        if (over) {
            return true; // The caller may already be reusing the array.
        }
        int length = part.remaining();
        if (count + length > maxBytes()) {
            return false;
        }
        if (usesTarget) {
            part.get(target, count, length);
        } else {
            buffer.setBytes(count, part.slice());
        }
        count += length;
        return true;
    }

    int maxBytes() {
        return usesTarget ? targetBytes : maxBytes;
    }

    /** Returns the bytes that did not go to the caller's array. */
    Buffer rest() {
        return buffer;
    }

    /** Returns a copy of the first bytes received, from either destination. */
    Buffer head(int maxLength) {
        int length = Math.min(count, maxLength);
        return usesTarget ? Buffer.buffer(length).appendBytes(target, 0, length) : buffer.getBuffer(0, length);
    }

    boolean usesTarget() {
        return usesTarget;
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
