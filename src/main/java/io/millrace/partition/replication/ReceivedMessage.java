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
    private final Runnable giveBack;
    private int holders = 1;

    /**
     * Wraps a newly received message.
     *
     * @param giveBack called once, when the last reference to {@code bytes} is released
     */
    public ReceivedMessage(ByteBuffer bytes, Runnable giveBack) {
        this.bytes = bytes;
        this.giveBack = giveBack;
    }

    public ByteBuffer bytes() {
        return bytes;
    }

    /** Increments the reference count. */
    void hold() {
        Invariants.check(holders > 0, "the message was already released");
        holders++;
    }

    /** Decrements the reference count. */
    public void release() {
        Invariants.check(holders > 0, "the message was already released");
        holders--;
        if (holders == 0) {
            giveBack.run();
        }
    }
}
