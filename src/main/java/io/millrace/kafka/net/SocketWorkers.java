package io.millrace.kafka.net;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.vertx.core.Context;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Worker threads that also poll sockets. They may block on file I/O like other workers, and data from their sockets
 * needs no thread handoff. Vert.x's own event loops must not block, and its workers have no sockets.
 *
 * <p>Thread-safe because the map is concurrent. Bounded by the number of thread names that callers use. The threads
 * stop with Vert.x.
 */
public final class SocketWorkers {
    private static final long SHUTDOWN_TIMEOUT_MS = 1_000;

    private final VertxInternal vertx;
    private final Map<String, EventLoop> threads = new ConcurrentHashMap<>();

    public SocketWorkers(Vertx vertx) {
        this.vertx = (VertxInternal) vertx;
    }

    /** Creates a context on the named thread, which is started for its first context. */
    public Context contextOn(String threadName) {
        return vertx.contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withEventLoop(threads.computeIfAbsent(threadName, this::open))
                .build();
    }

    private EventLoop open(String threadName) {
        ThreadFactory named = work -> new FastThreadLocalThread(work, threadName);
        EventLoopGroup one =
                new MultiThreadIoEventLoopGroup(1, named, vertx.transport().ioHandlerFactory());
        vertx.addCloseHook(closed -> one.shutdownGracefully(0, SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .addListener(ended -> closed.succeed()));
        return one.next();
    }
}
