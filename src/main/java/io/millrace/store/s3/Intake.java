package io.millrace.store.s3;

import io.millrace.common.Courtesy;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Where the bytes of one answer go: into an array that somebody lent, when the store did what it was asked, else into a buffer. The thread of
 * a connection fills it and that of the request ends it, so the two exclude each other; what came is read once the answer is whole.
 */
final class Intake {
    private final byte[] lent;
    private final int lentBytes;
    private final int maxBytes;
    private final Buffer buffer;
    private final Courtesy courtesy = new Courtesy();
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isLent;
    private boolean over;
    private int count;

    private Intake(byte[] lent, int lentBytes, int expectedBytes, int maxBytes) {
        this.lent = lent;
        this.lentBytes = lentBytes;
        this.maxBytes = maxBytes;
        this.buffer = Buffer.buffer(expectedBytes);
    }

    /**
     * For answers of any size up to a bound.
     *
     * @param expectedBytes room to begin with
     */
    static Intake buffer(int expectedBytes, int maxBytes) {
        return new Intake(new byte[0], 0, expectedBytes, maxBytes);
    }

    /** For the first {@code lentBytes} of an array; what a store says instead has room beside them. */
    static Intake into(byte[] lent, int lentBytes, int maxErrorBytes) {
        return new Intake(lent, lentBytes, 0, maxErrorBytes);
    }

    /** The answer begins. */
    void begin(int status) {
        isLent = lentBytes > 0 && status / 100 == 2;
    }

    /** Takes the next bytes; false when they are too many. */
    boolean take(ByteBuffer part) {
        int length = part.remaining();
        boolean fits;
        lock.lock();
        try {
            fits = takeLocked(part);
        } finally {
            lock.unlock();
        }
        courtesy.after(length);
        return fits;
    }

    private boolean takeLocked(ByteBuffer part) {
        if (over) {
            return true; // Whoever lent the array uses it for something else by now.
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

    /** What came and was not for the lent array. */
    Buffer rest() {
        return buffer;
    }

    /** A copy of the first bytes that came, wherever they went. */
    Buffer head(int maxLength) {
        int length = Math.min(count, maxLength);
        return isLent ? Buffer.buffer(length).appendBytes(lent, 0, length) : buffer.getBuffer(0, length);
    }

    boolean isLent() {
        return isLent;
    }

    /** Bytes that came. */
    int count() {
        return count;
    }

    /** Takes nothing more, whatever still comes. */
    void end() {
        lock.lock();
        try {
            over = true;
        } finally {
            lock.unlock();
        }
    }
}
