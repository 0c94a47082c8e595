package io.millrace.cluster.hazelcast;

import java.nio.ByteBuffer;

/** Byte buffer operations. Stateless. */
final class Buffers {
    private Buffers() {}

    /** Transfers as many bytes as are available and fit. */
    static void move(ByteBuffer from, ByteBuffer to) {
        int count = Math.min(from.remaining(), to.remaining());
        to.put(to.position(), from, from.position(), count);
        to.position(to.position() + count);
        from.position(from.position() + count);
    }
}
