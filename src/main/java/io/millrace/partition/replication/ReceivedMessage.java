package io.millrace.partition.replication;

import io.millrace.common.Invariants;
import java.nio.ByteBuffer;

/**
 * A reference-counted message in a transport-owned buffer, which is returned when the last reference is released.
 *
 * <p>Confined to the context that received it. Other threads may read the bytes while a reference is held for them. The
 * count starts at one.
 */
public final class ReceivedMessage {
    private final ByteBuffer bytes;
    private final Runnable onRelease;
    private int refCount = 1;

    /**
     * Wraps a newly received message.
     *
     * @param onRelease called once, when the last reference to {@code bytes} is released
     */
    public ReceivedMessage(ByteBuffer bytes, Runnable onRelease) {
        this.bytes = bytes;
        this.onRelease = onRelease;
    }

    public ByteBuffer bytes() {
        return bytes;
    }

    /** Increments the reference count. */
    void retain() {
        Invariants.check(refCount > 0, "the message was already released");
        refCount++;
    }

    /** Decrements the reference count. */
    public void release() {
        Invariants.check(refCount > 0, "the message was already released");
        refCount--;
        if (refCount == 0) {
            onRelease.run();
        }
    }
}
