package io.millrace.common.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.concurrent.RejectedExecutionException;

/**
 * Filters out Netty's messages about sockets that close after their worker has stopped. Vert.x binds an event bus
 * connection to the first worker that needs it, and closes it after that worker at every broker shutdown. Nothing waits
 * for that close.
 */
final class StoppedWorkerFilter extends Filter<ILoggingEvent> {
    private static final String LOGGER_NAME = "io.netty.channel.AbstractChannelHandlerContext";

    @Override
    public FilterReply decide(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        boolean ofStoppedWorker = event.getLoggerName().equals(LOGGER_NAME)
                && thrown instanceof ThrowableProxy proxy
                && proxy.getThrowable() instanceof RejectedExecutionException;
        return ofStoppedWorker ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
