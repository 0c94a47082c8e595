package io.millrace.kafka.net.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.util.AttributeKey;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Admits a few connections beyond the limit of an HTTP port, briefly and only for a health check. A liveness probe would otherwise
 * get a busy broker killed. The oldest gives way to a new one, so idle clients cannot hold them all. Thread-safe because the queue is.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for these connections to close.
final class HealthCheckSlots extends ChannelInitializer<Channel> {
    static final int SLOTS = 16;

    private static final long LIFETIME_MS = 5_000;
    private static final AttributeKey<Boolean> OVER_LIMIT = AttributeKey.valueOf("millrace.overLimit");
    private static final int PREFIX_BYTES = "HEAD /health".length();

    private final Queue<Channel> channels = new ArrayBlockingQueue<>(SLOTS);

    @Override
    protected void initChannel(Channel channel) {
        channel.attr(OVER_LIMIT).set(true);
        while (!channels.offer(channel)) {
            Channel oldest = channels.poll();
            if (oldest != null) {
                oldest.close();
            }
        }
        var expiry = channel.eventLoop().schedule((Runnable) channel::close, LIFETIME_MS, TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(closed -> {
            channels.remove(channel);
            expiry.cancel(false);
        });
    }

    /**
     * Adds "Connection: close" to the request on such a connection. A client would otherwise reuse it for any request,
     * which the end of its lifetime could cut off.
     */
    static ByteBuf withoutKeepAlive(Channel channel, ByteBuf first) {
        if (!channel.hasAttr(OVER_LIMIT)) {
            return first;
        }
        String request = first.toString(ISO_8859_1).replaceFirst("\n", "\nConnection: close\r\n");
        first.release();
        return Unpooled.copiedBuffer(request, ISO_8859_1);
    }

    /** Returns whether a connection that begins with these decrypted bytes must be closed. */
    static boolean rejects(Channel channel, ByteBuf first) {
        if (!channel.hasAttr(OVER_LIMIT)) {
            return false;
        }
        String start = first.toString(first.readerIndex(), Math.min(first.readableBytes(), PREFIX_BYTES), US_ASCII);
        return !start.startsWith("GET /health")
                && !start.startsWith("HEAD /health")
                && !start.startsWith("GET /ready")
                && !start.startsWith("HEAD /ready");
    }
}
