package io.millrace.kafka.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator.DelegatingHandle;
import io.netty.channel.RecvByteBufAllocator.ExtendedHandle;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Decides when a client's socket is read, and into which buffer. Confined to the connection's event loop.
 *
 * <p>Turning off Netty's auto-read does not stop reads. The TLS handler requests more until it has a whole record, and with epoll
 * Netty reads everything once the client has closed its side. A producer with acks=0 closes right after its last request, and
 * those requests must stay in the kernel until there is memory for them.
 */
@SuppressWarnings("deprecation") // Handle is how Netty declares it.
final class ClientReads extends ChannelOutboundHandlerAdapter implements RecvByteBufAllocator {
    private static final int MAX_TLS_READS_PER_LOOP = 16;

    private final Channel channel;
    private final RequestIntake intake;
    private final boolean encrypted;
    private boolean paused;

    /** Whether a read has been declined since the socket was last registered with its event loop. */
    private boolean stale;

    private boolean registering;

    private ClientReads(Channel channel, RequestIntake intake, boolean encrypted) {
        this.channel = channel;
        this.intake = intake;
        this.encrypted = encrypted;
    }

    /** Takes control of a socket that has not been read yet. */
    static ClientReads install(Channel channel, RequestIntake intake, boolean encrypted) {
        ClientReads reads = new ClientReads(channel, intake, encrypted);
        channel.config().setRecvByteBufAllocator(reads);
        if (encrypted) {
            channel.pipeline().addFirst("reads", reads);
        }
        return reads;
    }

    void setPaused(boolean pause) {
        if (pause == paused) {
            return;
        }
        paused = pause;
        if (stale && !pause) {
            reregister();
        } else if (!registering) {
            channel.config().setAutoRead(!pause);
        }
    }

    /** Netty removes a paused socket from epoll when the client closes its side, and then fails to resume it. */
    @SuppressWarnings("FutureReturnValueIgnored") // A registration that fails closes the socket.
    private void reregister() {
        if (registering || !channel.isOpen()) {
            return;
        }
        stale = false;
        registering = true;
        EventLoop eventLoop = channel.eventLoop();
        channel.deregister()
                .addListener(deregistered -> eventLoop.register(channel).addListener(registered -> {
                    registering = false;
                    if (registered.isSuccess()) {
                        channel.config().setAutoRead(!paused);
                        channel.flush();
                    }
                }));
    }

    @Override
    public void read(ChannelHandlerContext context) {
        if (!paused) {
            context.read();
        }
    }

    @Override
    public Handle newHandle() {
        RecvByteBufAllocator buffers = encrypted
                ? new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(MAX_TLS_READS_PER_LOOP)
                : new FrameReads(intake::window);
        return new PausableHandle((ExtendedHandle) buffers.newHandle());
    }

    /** Declines a read by offering an empty buffer. */
    private final class PausableHandle extends DelegatingHandle implements ExtendedHandle {
        private boolean declined;

        PausableHandle(ExtendedHandle delegate) {
            super(delegate);
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            declined = paused || registering;
            if (declined) {
                stale = !registering;
                return Unpooled.EMPTY_BUFFER;
            }
            return encrypted
                    ? allocator.ioBuffer(Math.min(guess(), intake.maxTlsReadBytes()))
                    : super.allocate(allocator);
        }

        /** The native transport treats a zero-byte read as the end of the stream. */
        @Override
        public void lastBytesRead(int bytes) {
            super.lastBytesRead(declined ? 0 : bytes);
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
            return ((ExtendedHandle) delegate()).continueReading(maybeMoreData);
        }
    }
}
