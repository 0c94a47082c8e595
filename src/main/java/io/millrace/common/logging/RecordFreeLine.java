package io.millrace.common.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import io.millrace.common.text.OneLine;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.MessageFormatter;

/**
 * Formats a log event without text that could quote a record, such as the reason why a value does not match its
 * schema. Free text is kept only where it is known to be safe, so a new package is safe by default. Stateless.
 */
final class RecordFreeLine {
    private static final String WITHHELD = "[withheld]";
    private static final int MAX_CAUSES = 8;

    /** The packages that treat keys and values as opaque bytes. The others keep only names and numbers. */
    private static final Pattern OPAQUE_RECORDS = Pattern.compile("io\\.millrace\\.(?:feature\\.)?"
            + "(?:server|cluster|metadata|security|monitoring|common|log(?!\\.filter)|partition|coordinator"
            + "|kafka\\.net|http\\.server|tiering|balancer|mirror)\\..*"
            + "|(?:com\\.hazelcast|io\\.netty)\\..*");

    /** Any other exception may quote its input, as NumberFormatException does. */
    private static final Pattern SYSTEM_ERROR = Pattern.compile("java\\.nio\\.(?:file|channels)\\..*"
            + "|java\\.net\\.(?:Socket|Connect|Bind|NoRouteToHost|UnknownHost)\\w*Exception"
            + "|java\\.io\\.FileNotFoundException|java\\.lang\\.OutOfMemoryError");

    private static final Pattern NAME = Pattern.compile("[\\w.:-]{0,260}");

    private RecordFreeLine() {}

    static String of(ILoggingEvent event) {
        String logger = event.getLoggerName();
        boolean opaque = OPAQUE_RECORDS.matcher(logger).matches();
        StringBuilder line = new StringBuilder(160)
                .append(Instant.ofEpochMilli(event.getTimeStamp()))
                .append(' ')
                .append(event.getLevel())
                .append(" [")
                .append(OneLine.of(event.getThreadName()))
                .append("] ")
                .append(logger, logger.lastIndexOf('.') + 1, logger.length())
                .append(": ")
                .append(OneLine.of(message(event, opaque)))
                .append('\n');
        IThrowableProxy thrown = event.getThrowableProxy();
        for (int depth = 0; thrown != null && depth < MAX_CAUSES; depth++, thrown = thrown.getCause()) {
            appendException(line.append(depth == 0 ? "" : "Caused by: "), thrown, opaque);
        }
        return line.toString();
    }

    /** Millrace's message patterns are constants. A library may have put anything into its pattern. */
    private static String message(ILoggingEvent event, boolean opaque) {
        if (!opaque && !event.getLoggerName().startsWith("io.millrace.")) {
            return WITHHELD;
        }
        Object[] arguments = event.getArgumentArray() == null ? new Object[0] : event.getArgumentArray();
        return String.valueOf(MessageFormatter.basicArrayFormat(
                event.getMessage(),
                Arrays.stream(arguments)
                        .map(argument -> shown(argument, opaque))
                        .toArray()));
    }

    private static @Nullable Object shown(@Nullable Object argument, boolean opaque) {
        if (argument instanceof Throwable thrown) {
            return describe(thrown.getClass().getName(), thrown.getMessage(), opaque);
        }
        return opaque || isName(argument) ? argument : WITHHELD;
    }

    private static boolean isName(@Nullable Object argument) {
        return argument instanceof Collection<?> elements
                ? elements.stream().allMatch(RecordFreeLine::isName)
                : argument instanceof Path
                        || NAME.matcher(String.valueOf(argument)).matches();
    }

    private static void appendException(StringBuilder text, IThrowableProxy thrown, boolean opaque) {
        text.append(OneLine.of(describe(thrown.getClassName(), thrown.getMessage(), opaque)))
                .append('\n');
        StackTraceElementProxy[] frames = thrown.getStackTraceElementProxyArray();
        for (int index = 0; index < frames.length - thrown.getCommonFrames(); index++) {
            text.append('\t').append(frames[index].getSTEAsString()).append('\n');
        }
    }

    /** The JDK reports disk errors, such as a full disk, as a plain IOException. */
    private static String describe(String type, @Nullable String message, boolean opaque) {
        boolean safe = SYSTEM_ERROR.matcher(type).matches() || (opaque && type.equals("java.io.IOException"));
        return message == null ? type : type + ": " + (safe ? message : WITHHELD);
    }
}
