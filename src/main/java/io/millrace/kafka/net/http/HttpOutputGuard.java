package io.millrace.kafka.net.http;

import io.millrace.kafka.net.security.Peer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last line of defence for the direct memory that HTTP responses hold: it closes the connections of clients that do not read,
 * whatever they requested. The routes limit themselves first ({@code HttpMemory}); console files and pipelined requests do not pass
 * through that. The first handler of its socket, confined to its event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A write or close that fails ends in channelInactive.
final class HttpOutputGuard extends ChannelDuplexHandler {
    private static final Logger log = LoggerFactory.getLogger(HttpOutputGuard.class);

    private static final long CHECK_MS = 1_000;

    /** While memory is low, a client has this long to read what is queued, plus the time at the minimum rate. */
    private static final long GRACE_MS = 5_000;

    private static final long MIN_BYTES_PER_MS = 1_000;

    private final SharedBudget sharedBudget;
    private long queuedBytes;
    private long blockedMs;
    private boolean checkScheduled;

    /**
     * The bytes that all HTTP connections of a broker have queued beyond their own write buffers.
     *
     * @param maxBytes above a quarter of this limit, clients that do not read are closed; above the limit, any client
     *     that adds to the queue is closed
     */
    record SharedBudget(long maxBytes, AtomicLong queuedBytes) {
        SharedBudget(long maxBytes) {
            this(maxBytes, new AtomicLong());
        }
    }

    HttpOutputGuard(SharedBudget sharedBudget) {
        this.sharedBudget = sharedBudget;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        context.write(message, promise);
        if (queuedBytes > 0) {
            count(context.channel());
        }
    }

    /** What the kernel has not taken after a flush stays in memory. */
    @Override
    public void flush(ChannelHandlerContext context) {
        long earlierBytes = queuedBytes;
        context.flush();
        count(context.channel());
        if (queuedBytes == 0) {
            return;
        }
        // A single response may exceed the limit, so that a lone client can still receive it.
        long othersBytes = sharedBudget.queuedBytes().get() - queuedBytes;
        if (earlierBytes > sharedBudget.maxBytes() * 2 || othersBytes > sharedBudget.maxBytes()) {
            close(context);
        } else if (!checkScheduled) {
            scheduleCheck(context);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            count(context.channel());
        }
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        count(context.channel());
        context.fireChannelInactive();
    }

    private void count(Channel channel) {
        long nowBytes = channel.isWritable() || !channel.isActive() ? 0 : channel.bytesBeforeWritable();
        if (nowBytes != queuedBytes) {
            sharedBudget.queuedBytes().addAndGet(nowBytes - queuedBytes);
            queuedBytes = nowBytes;
        }
        if (nowBytes == 0) {
            blockedMs = 0;
        }
    }

    private void scheduleCheck(ChannelHandlerContext context) {
        checkScheduled = true;
        context.executor().schedule(() -> check(context), CHECK_MS, TimeUnit.MILLISECONDS);
    }

    private void check(ChannelHandlerContext context) {
        checkScheduled = false;
        count(context.channel());
        if (queuedBytes == 0) {
            return;
        }
        blockedMs += CHECK_MS;
        boolean low = sharedBudget.queuedBytes().get() - queuedBytes > sharedBudget.maxBytes() / 4;
        if (low && blockedMs > GRACE_MS + queuedBytes / MIN_BYTES_PER_MS) {
            close(context);
        } else {
            scheduleCheck(context);
        }
    }

    private void close(ChannelHandlerContext context) {
        log.info(
                "{}: closing the HTTP connection: the client has not read {} bytes, and unread responses"
                        + " occupy {} bytes of direct memory (-XX:MaxDirectMemorySize)",
                Peer.of(context.channel(), "HTTP").clientAddress(),
                queuedBytes,
                sharedBudget.queuedBytes().get());
        context.close();
        count(context.channel());
    }
}
