package io.millrace.kafka.net.memory;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.Map;

/**
 * Charges the headers of an HTTP/1 connection to {@link ConnectionCapacity}, and closes the connection if they do not fit. The decoder holds
 * incomplete headers, and keeps a buffer for the longest line until the connection closes, so the largest headers so far stay charged.
 *
 * <p>Installed before the decoder and after TLS. Confined to the event loop of its socket.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A close that fails ends in channelInactive.
public final class HttpHeaderGuard extends ChannelInboundHandlerAdapter {
    /** Headers up to this size are part of the cost of every connection. */
    static final int FREE_BYTES = 4 << 10;

    /** The heap of a parsed header without its name and value. */
    static final int HEADER_BYTES = 96;

    /** Vert.x installs the decoder once it has seen enough bytes to rule out the connection preface of HTTP/2. */
    private static final int PREFACE_BYTES = 24;

    private final ConnectionCapacity capacity;
    private final String clientAddress;
    private boolean started;
    private boolean observing;
    private boolean inBody;
    private long undecodedBytes;
    private long largestBytes;
    private long chargedBytes;

    public HttpHeaderGuard(ConnectionCapacity capacity, String clientAddress) {
        this.capacity = capacity;
        this.clientAddress = clientAddress;
    }

    /** Passes headers on in slices, so that the decoder never holds much more than is charged. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            while (bytes.isReadable() && context.channel().isActive()) {
                boolean headers = !inBody && observeDecoder(context);
                int maxBytes = !started ? PREFACE_BYTES : headers ? FREE_BYTES : Integer.MAX_VALUE;
                started = true;
                ByteBuf slice = bytes.readRetainedSlice(Math.min(maxBytes, bytes.readableBytes()));
                if (headers) {
                    undecodedBytes += slice.readableBytes() + (long) HEADER_BYTES * lineCount(slice);
                }
                context.fireChannelRead(slice);
                charge(context);
            }
        } finally {
            bytes.release();
        }
    }

    /** Returns false if there is no decoder: not yet, or because HTTP/2 or WebSocket, which have their own limits, replaced it. */
    private boolean observeDecoder(ChannelHandlerContext context) {
        ChannelHandlerContext decoder = context.pipeline().context(HttpRequestDecoder.class);
        if (decoder != null && !observing) {
            observing = true;
            context.pipeline().addAfter(decoder.name(), null, new Observer());
        }
        return decoder != null;
    }

    private static int lineCount(ByteBuf bytes) {
        int lines = 0;
        int end = bytes.writerIndex();
        for (int at = bytes.indexOf(bytes.readerIndex(), end, (byte) '\n');
                at >= 0;
                at = bytes.indexOf(at + 1, end, (byte) '\n')) {
            lines++;
        }
        return lines;
    }

    private void charge(ChannelHandlerContext context) {
        long moreBytes = Math.max(largestBytes, undecodedBytes) - FREE_BYTES - chargedBytes;
        if (moreBytes > 0 && context.channel().isActive()) {
            if (capacity.addHeaders(moreBytes, clientAddress)) {
                chargedBytes += moreBytes;
            } else {
                context.close();
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        capacity.removeHeaders(chargedBytes);
        chargedBytes = 0;
        context.fireChannelInactive();
    }

    /** Sees what the decoder emits. The decoder passes a body on as it arrives, so only headers stay undecoded. */
    private final class Observer extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            undecodedBytes = 0;
            inBody = !(message instanceof LastHttpContent);
            if (message instanceof HttpRequest request) {
                largestBytes = Math.max(largestBytes, sizeOf(request));
                ignoreUpgradeToHttp2(request.headers());
            }
            context.fireChannelRead(message);
        }

        /**
         * Java's HttpClient and curl can fail if a large response closely follows the upgrade, which RFC 9113 has deprecated.
         * Vert.x has no option that declines it but keeps HTTP/2 with prior knowledge.
         */
        private static void ignoreUpgradeToHttp2(HttpHeaders headers) {
            if (headers.contains(HttpHeaderNames.UPGRADE, "h2c", true)) {
                headers.remove(HttpHeaderNames.UPGRADE);
            }
        }

        private static long sizeOf(HttpRequest request) {
            long bytes = request.uri().length();
            for (var headers = request.headers().iteratorCharSequence(); headers.hasNext(); ) {
                Map.Entry<CharSequence, CharSequence> header = headers.next();
                bytes += HEADER_BYTES
                        + header.getKey().length()
                        + header.getValue().length();
            }
            return bytes;
        }
    }
}
