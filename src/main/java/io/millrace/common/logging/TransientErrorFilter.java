package io.millrace.common.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Logs a library's ERROR at WARN if it only follows from a lost connection or a change of members. Nobody needs to act on
 * it: senders retry, and the broker reports a failure that lasts itself. Each rule names an event whose cause is
 * known, and any other failure of Hazelcast stays an error. Stateless.
 */
final class TransientErrorFilter extends TurboFilter {
    /** What a call fails with if its target, its caller or its connection is gone. Hazelcast's types are named, not loaded. */
    private static final Set<String> MEMBER_FAILURES = Set.of(
            "com.hazelcast.core.HazelcastInstanceNotActiveException",
            "com.hazelcast.core.MemberLeftException",
            "com.hazelcast.core.OperationTimeoutException",
            "com.hazelcast.spi.exception.ResponseAlreadySentException", // A call ran again after a member had left.
            "com.hazelcast.spi.exception.RetryableHazelcastException",
            "com.hazelcast.spi.exception.TargetDisconnectedException",
            IOException.class.getName(),
            InterruptedException.class.getName(),
            RejectedExecutionException.class.getName(),
            TimeoutException.class.getName());

    /** Logged by a member that is stopped during a merge. Otherwise the broker restarts or fails to start, and reports why. */
    private static final String NOT_JOINED = "Could not join cluster. Shutting down now!";

    /** Members reject the migration steps and partition tables of a master that has left, and its successor starts again. */
    private static final Pattern OUTDATED_MASTER = Pattern.compile(
            "is not master node|requested our partition table but|from an unknown member|Promotion of \\d+ partitions failed");

    /** A migration was planned for an earlier process at the same address, or for one that is still starting. The master plans it again. */
    private static final Pattern RESTARTED_MEMBER = Pattern.compile(
            "most probably it's restarted|has a different identity|is not a participant of the migration|before startup is completed");

    /** Members reject the claims of one that they have removed, and member lists for another process. The sender merges again. */
    private static final Pattern OUTDATED_MEMBER_LIST =
            Pattern.compile("claims mastership|mastership claim|Not applying member update");

    private static final int MAX_CAUSES = 16;

    /** Returns whether a library logs such an event whenever a connection breaks or a member leaves. */
    static boolean isTransient(String logger, @Nullable String message, @Nullable Throwable thrown) {
        if (!logger.startsWith("com.hazelcast.") && !logger.startsWith("io.vertx.spi.cluster.hazelcast.")) {
            return logger.startsWith("io.vertx.") && thrown instanceof IOException;
        }
        if (thrown == null) {
            return message != null && (message.endsWith(NOT_JOINED) || isRejectionAfterMemberChange(logger, message));
        }
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(cause -> isMemberFailure(cause)
                        || isOfEarlyQueryCacheScan(cause)
                        || isRejectionAfterMemberChange(logger, String.valueOf(cause.getMessage())));
    }

    private static boolean isMemberFailure(Throwable thrown) {
        return Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> MEMBER_FAILURES.contains(type.getName()));
    }

    private static boolean isRejectionAfterMemberChange(String logger, String message) {
        if (logger.startsWith("com.hazelcast.internal.partition.")) {
            return OUTDATED_MASTER.matcher(message).find()
                    || RESTARTED_MEMBER.matcher(message).find();
        }
        return logger.startsWith("com.hazelcast.internal.cluster.")
                && OUTDATED_MEMBER_LIST.matcher(message).find();
    }

    /** On a slow machine, Hazelcast can scan its query caches before it has set them up. The broker uses none. */
    private static boolean isOfEarlyQueryCacheScan(Throwable thrown) {
        return thrown instanceof NullPointerException
                && Stream.of(thrown.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().endsWith(".AccumulatorScannerTask"));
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
