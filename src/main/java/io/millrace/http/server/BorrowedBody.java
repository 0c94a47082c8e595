package io.millrace.http.server;

import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.buffer.impl.BufferImpl;
import java.nio.ByteBuffer;

/** The body of a reply whose bytes are sent without a copy, and then returned to their owner. Confined to its request. */
public final class BorrowedBody extends BufferImpl {
    private final Runnable giveBack;

    private BorrowedBody(ByteBuffer bytes, Runnable giveBack) {
        super(Unpooled.wrappedBuffer(bytes));
        this.giveBack = giveBack;
    }

    /** Wraps the remaining bytes. The callback runs at most once, when the server no longer needs the bytes, whether or not the client has received them */
    public static Buffer of(ByteBuffer bytes, Runnable giveBack) {
        return new BorrowedBody(bytes, giveBack);
    }

    static void release(Buffer body) {
        if (body instanceof BorrowedBody borrowed) {
            borrowed.giveBack.run();
        }
    }
}
