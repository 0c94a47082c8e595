package io.millrace.kafka.net.replica;

import io.millrace.cluster.tls.MemberSockets;
import io.millrace.kafka.net.FrameReads;
import io.millrace.kafka.net.slice.SliceWriter;
import io.millrace.kafka.protocol.EncodedResponse;
import io.millrace.kafka.protocol.FrameAssembler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An inter-broker socket that carries frames in both directions. This is a handler in the socket's Netty pipeline, and
 * it forwards only the close event to Vert.x. Confined to its event loop.
 */
@SuppressWarnings(
        "FutureReturnValueIgnored") // A failed write or close ends in channelInactive, like any other disconnect.
final class FrameSocket extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(FrameSocket.class);
    private static final String VERTX_HANDLER = "handler";

    private final ContextInternal context;
    private final FrameAssembler frames;
    private final SliceWriter writer;
    private final Listener listener;
    private @Nullable ChannelHandlerContext channel;

    /** Once set, nothing is sent or received. The close itself is reported by {@link #channelInactive}. */
    private boolean closing;

    /** The owner of the socket. */
    interface Listener {
        /** Called for each received frame. The listener must release it. */
        void onFrame(FrameSocket from, ByteBuf frame);

        /** Called once, when the socket has closed. */
        void onClosed(FrameSocket socket);
    }

    private FrameSocket(ContextInternal context, FrameAssembler frames, boolean plain, Listener listener) {
        this.context = context;
        this.frames = frames;
        this.writer = new SliceWriter(plain);
        this.listener = listener;
    }

    /** Takes over a newly opened socket. Must be called on its event loop. */
    static FrameSocket attach(NetSocket opened, ContextInternal context, FrameAssembler frames, Listener listener) {
        var channel = ((NetSocketInternal) opened).channelHandlerContext().channel();
        boolean plain = MemberSockets.isPlain(channel.pipeline());
        FrameSocket socket = new FrameSocket(context, frames, plain, listener);
        if (plain) {
            channel.config().setRecvByteBufAllocator(new FrameReads(frames));
        } else {
            channel.pipeline().addBefore(VERTX_HANDLER, "chunks", new ChunkedWriteHandler());
        }
        channel.pipeline().addBefore(VERTX_HANDLER, "frames", socket);
        return socket;
    }

    private ChannelHandlerContext channel() {
        return Objects.requireNonNull(channel, "the socket has no handler yet");
    }

    /** Returns the remote address, for logging. */
    String remoteAddress() {
        return String.valueOf(channel().channel().remoteAddress());
    }

    /** Sends a frame. Its parts are released even if the socket is already closed. */
    void send(EncodedResponse frame) {
        if (closing) {
            frame.release();
            return;
        }
        writer.write(channel(), frame, channel().newPromise(), this::onRecordReadFailure);
        channel().flush();
    }

    private void onRecordReadFailure(IOException cause) {
        log.warn(
                "{}: closing the replication connection: the records to replicate cannot be read: {}",
                remoteAddress(),
                cause.getMessage());
        close();
    }

    void close() {
        closing = true;
        channel().close();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        channel = added;
    }

    @Override
    public void channelRead(ChannelHandlerContext ignored, Object message) {
        frames.received((ByteBuf) message);
        ContextInternal previous = context.beginDispatch();
        try {
            while (!closing && hasFrame()) {
                listener.onFrame(this, frames.takeFrame());
            }
        } finally {
            context.endDispatch(previous);
        }
    }

    private boolean hasFrame() {
        Optional<String> violation = frames.lengthViolation();
        violation.ifPresent(reason -> {
            log.warn("{}: closing the replication connection: {}", remoteAddress(), reason);
            close();
        });
        return violation.isEmpty() && frames.hasFrame();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ignored) {
        frames.trim();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ended) {
        closing = true;
        frames.release();
        ContextInternal previous = context.beginDispatch();
        try {
            listener.onClosed(this);
        } finally {
            context.endDispatch(previous);
        }
        ended.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
        if (cause instanceof IOException) {
            log.debug("{}: connection lost: {}", remoteAddress(), cause.toString());
        } else {
            log.error("{}: closing the replication connection after an unexpected error", remoteAddress(), cause);
        }
        close();
    }
}
