package io.millrace.common.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Captures, until closed, the errors with which brokers reject this process's produce requests. The client library
 * retries until it times out and then reports only the timeout; the broker's error appears only in its log, at warn
 * level. Thread-safe because all state is volatile.
 */
public final class ProducerErrorCapture extends TurboFilter implements AutoCloseable {
    static final String LOGGER_NAME = "org.apache.kafka.clients.producer.internals.Sender";

    private static final Pattern REASON = Pattern.compile("Got error produce response .*Error: ([A-Z_]+)");

    private final LoggerContext loggers;
    private volatile @Nullable String last;

    private ProducerErrorCapture(LoggerContext loggers) {
        this.loggers = loggers;
    }

    /** Starts capturing errors. */
    public static ProducerErrorCapture listen() {
        LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
        ProducerErrorCapture refusals = new ProducerErrorCapture(loggers);
        loggers.addTurboFilter(refusals);
        return refusals;
    }

    /** Returns the Kafka error name of the last error, or empty if there was none. */
    public Optional<String> last() {
        return Optional.ofNullable(last);
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String message,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        if (level != Level.WARN || !logger.getName().equals(LOGGER_NAME)) {
            return FilterReply.NEUTRAL;
        }
        if (message == null) {
            return FilterReply.ACCEPT; // Only a level check; it must pass for the warning to be logged.
        }
        Matcher reason = REASON.matcher(message);
        if (reason.find()) {
            last = reason.group(1);
        }
        return FilterReply.NEUTRAL;
    }

    @Override
    public void close() {
        loggers.getTurboFilterList().remove(this);
    }
}
