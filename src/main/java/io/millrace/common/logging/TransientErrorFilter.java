package io.millrace.common.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Logs a library's ERROR at WARN if it only follows from a lost connection or a change of members. Nobody needs to act on
 * it: senders retry, and the broker reports a failure that lasts itself. Stateless.
 */
final class TransientErrorFilter extends TurboFilter {
    /** What a call fails with if its target, its caller or its connection is gone. Hazelcast's types are named, not loaded. */
    private static final Set<String> MEMBER_FAILURES = Set.of(
            "com.hazelcast.core.HazelcastInstanceNotActiveException",
            "com.hazelcast.core.MemberLeftException",
            "com.hazelcast.core.OperationTimeoutException",
            "com.hazelcast.spi.exception.RetryableHazelcastException",
            "com.hazelcast.spi.exception.TargetDisconnectedException",
            IOException.class.getName(),
            InterruptedException.class.getName(),
            RejectedExecutionException.class.getName(),
            TimeoutException.class.getName());

    /** Logged by a member that is stopped during a merge. Otherwise the broker restarts or fails to start, and reports why. */
    private static final String NOT_JOINED = "Could not join cluster. Shutting down now!";

    private static final int MAX_CAUSES = 16;

    /** Returns whether a library logs such an event whenever a connection breaks or a member leaves. */
    static boolean isTransient(String logger, @Nullable String message, @Nullable Throwable thrown) {
        if (!logger.startsWith("com.hazelcast.") && !logger.startsWith("io.vertx.spi.cluster.hazelcast.")) {
            return logger.startsWith("io.vertx.") && thrown instanceof IOException;
        }
        if (thrown == null) {
            // Members reject the migration steps and partition tables of a master that has left, and its successor
            // starts again.
            return logger.startsWith("com.hazelcast.internal.partition.")
                    || (message != null && message.endsWith(NOT_JOINED));
        }
        List<Throwable> causes = Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        return causes.stream().anyMatch(TransientErrorFilter::isMemberFailure)
                || causes.stream().allMatch(TransientErrorFilter::isInternal);
    }

    private static boolean isMemberFailure(Throwable thrown) {
        return Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> MEMBER_FAILURES.contains(type.getName()));
    }

    /**
     * Returns whether Hazelcast has failed on its own state, as it does in many ways while members join, leave or stop. That excludes a
     * failure of the JVM, of the broker's code, and of data that a member cannot read.
     */
    private static boolean isInternal(Throwable thrown) {
        List<String> classes = Stream.of(thrown.getStackTrace())
                .map(StackTraceElement::getClassName)
                .toList();
        return thrown instanceof RuntimeException
                && !thrown.getClass().getName().startsWith("com.hazelcast.nio.serialization.")
                && classes.stream().anyMatch(name -> name.startsWith("com.hazelcast."))
                && classes.stream().noneMatch(name -> name.startsWith("io.millrace."));
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        if (level.toInt() != Level.ERROR_INT
                || !isTransient(logger.getName(), format, thrown)
                || logger.getEffectiveLevel().toInt() > Level.ERROR_INT) {
            return FilterReply.NEUTRAL;
        }
        // Bypasses the logger's level, which hides Hazelcast's own warnings.
        logger.callAppenders(new LoggingEvent(Logger.FQCN, logger, Level.WARN, format, thrown, arguments));
        return FilterReply.DENY;
    }
}
