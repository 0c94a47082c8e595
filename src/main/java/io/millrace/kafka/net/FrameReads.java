package io.millrace.kafka.net;

import io.millrace.kafka.protocol.FrameAssembler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import java.util.function.Supplier;

/** Lets a socket read directly into its frame assembler's buffer. Confined to the connection's event loop. */
public final class FrameReads extends DefaultMaxMessagesRecvByteBufAllocator {
    /** The maximum number of reads from one connection before the event loop serves the others. */
    private static final int MAX_READS_PER_LOOP = 8;

    private final Supplier<ByteBuf> windows;

    public FrameReads(FrameAssembler assembler) {
        this(assembler::window);
    }

    FrameReads(Supplier<ByteBuf> windows) {
        super(MAX_READS_PER_LOOP);
        this.windows = windows;
    }

    @Override
    @SuppressWarnings("deprecation") // Handle is how Netty declares it.
    public Handle newHandle() {
        return new MaxMessageHandle() {
            @Override
            public int guess() {
                return 0;
            }

            @Override
            public ByteBuf allocate(ByteBufAllocator unused) {
                return windows.get();
            }
        };
    }
}
