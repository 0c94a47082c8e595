package io.millrace.common.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import io.millrace.common.text.OneLine;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formats a log event as text, in local time and with the logger's short name: {@code 2026-11-23 09:03:04.125 INFO
 * LogManager: message}. Messages are escaped, so none can start a new line or send terminal control codes. Immutable.
 *
 * <p>A stack trace follows if the event has an exception. Unless the level is debug, it is omitted for errors that are
 * routine in a cluster: lost connections reported by Vert.x or Netty, and Hazelcast's known failures during a change of members.
 */
final class LogLine extends LayoutBase<ILoggingEvent> {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

    private final boolean allTraces;

    /**
     * Creates the layout for a log level.
     *
     * @param logged the log level; at debug and below, all stack traces are printed in full
     */
    LogLine(Level logged) {
        this.allTraces = Level.DEBUG.isGreaterOrEqual(logged);
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        StringBuilder line = new StringBuilder(160);
        TIME.formatTo(Instant.ofEpochMilli(event.getTimeStamp()), line);
        String level = event.getLevel().toString();
        line.append(' ').append(level).append(" ".repeat(Math.max(1, 6 - level.length())));
        String logger = event.getLoggerName();
        line.append(logger, logger.lastIndexOf('.') + 1, logger.length());
        line.append(": ").append(OneLine.of(String.valueOf(event.getFormattedMessage())));
        IThrowableProxy thrown = event.getThrowableProxy();
        boolean oneLine = thrown != null && !allTraces && isExpectedError(logger, thrown);
        if (thrown != null && oneLine) {
            line.append(" (")
                    .append(thrown.getClassName()
                            .substring(thrown.getClassName().lastIndexOf('.') + 1))
                    .append(": ")
                    .append(OneLine.of(String.valueOf(thrown.getMessage())))
                    .append(')');
        }
        line.append('\n');
        if (thrown != null && !oneLine) {
            line.append(ThrowableProxyUtil.asString(new OneLineThrowableProxy(thrown)));
        }
        return line.toString();
    }

    private static boolean isExpectedError(String logger, IThrowableProxy thrown) {
        return logger.equals("io.netty.bootstrap.ServerBootstrap")
                || (thrown instanceof ThrowableProxy proxy
                        && TransientErrorFilter.isTransient(logger, null, proxy.getThrowable()));
    }
}
