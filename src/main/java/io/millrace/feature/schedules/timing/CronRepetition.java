package io.millrace.feature.schedules.timing;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.log.record.delay.DelayHeaders;
import io.millrace.log.record.delay.InvalidHeaderException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The times of a cron expression in a time zone. Many records usually share an expression, so instances are cached,
 * and each remembers its last result. Thread-safe because that result is published as one immutable value.
 */
final class CronRepetition implements Repetition {
    private static final Logger log = LoggerFactory.getLogger(CronRepetition.class);
    private static final int MAX_CHARS = 256;
    private static final int MAX_CACHED = 1_000;
    private static final CronParser FIVE_FIELDS =
            new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
    private static final CronParser SIX_FIELDS =
            new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.SPRING53));
    private static final Map<List<String>, CronRepetition> CACHE = new ConcurrentHashMap<>();

    private final String expression;
    private final ZoneId zone;
    private final Function<ZonedDateTime, Optional<ZonedDateTime>> times;
    private final Optional<String> unsupported;
    private final boolean hasFixedHours;
    private volatile Gap lastGap = new Gap(0, 0);

    /** A period without a due time, which ends at one. */
    private record Gap(long fromMs, long nextMs) {}

    /** @param parsed evaluates names such as {@code @daily}, and the unsupported expressions that stored records may have */
    private CronRepetition(String expression, ZoneId zone, ExecutionTime parsed) {
        this.expression = expression;
        this.zone = zone;
        String[] fields = expression.split("\\s+", -1);
        Function<ZonedDateTime, Optional<ZonedDateTime>> chosen = after -> nextOf(parsed, after);
        Optional<String> problem = Optional.empty();
        try {
            if (fields.length > 1) {
                CronCalendar calendar = new CronCalendar(fields);
                chosen = after -> calendar.next(after.toLocalDateTime()).map(time -> time.atZone(after.getZone()));
            }
        } catch (CronCalendar.UnsupportedItemException item) {
            problem = Optional.of("The " + DelayHeaders.CRON + " value '" + expression + "' " + item.getMessage());
        }
        this.times = chosen;
        this.unsupported = problem;
        this.hasFixedHours = fields.length == 1
                ? !expression.equalsIgnoreCase("@hourly")
                : !fields[fields.length - 4].startsWith("*");
    }

    static CronRepetition of(String expression, String zone) throws InvalidHeaderException {
        List<String> key = List.of(expression, zone);
        CronRepetition cron = CACHE.get(key);
        if (cron == null) {
            cron = new CronRepetition(expression, parseZone(zone), parse(expression));
            if (CACHE.size() >= MAX_CACHED) {
                CACHE.clear();
            }
            CACHE.put(key, cron);
        }
        return cron;
    }

    private static ZoneId parseZone(String zone) throws InvalidHeaderException {
        try {
            return ZoneId.of(zone);
        } catch (DateTimeException unknown) {
            throw new InvalidHeaderException(
                    ScheduleHeaders.ZONE,
                    zone,
                    "is not a time zone. Use an IANA name such as Europe/Berlin, or an offset such as +02:00.");
        }
    }

    private static ExecutionTime parse(String expression) throws InvalidHeaderException {
        if (expression.length() > MAX_CHARS) {
            throw invalid(expression, "It is longer than " + MAX_CHARS + " characters.");
        }
        String[] fields = expression.split("\\s+", -1);
        if (fields.length != 5 && fields.length != 6 && !(fields.length == 1 && expression.startsWith("@"))) {
            throw invalid(expression, "It has " + Amounts.count(fields.length, "field") + ".");
        }
        try {
            return ExecutionTime.forCron((fields.length == 5 ? FIVE_FIELDS : SIX_FIELDS)
                    .parse(CronRanges.expand(fields))
                    .validate());
        } catch (RuntimeException rejected) { // The library uses several exception types for invalid input.
            throw invalid(expression, EmbeddedMessage.asSentence(String.valueOf(rejected.getMessage())));
        }
    }

    private static InvalidHeaderException invalid(String expression, String cause) {
        return new InvalidHeaderException(
                DelayHeaders.CRON,
                expression,
                "is not a cron expression. " + cause
                        + " Use minute, hour, day of month, month and day of week, optionally preceded by the second, such as '0 9 * * MON-FRI'.");
    }

    @Override
    public OptionalLong nextAfter(long timeMs) {
        Gap gap = lastGap;
        if (gap.fromMs() <= timeMs && timeMs < gap.nextMs()) {
            return OptionalLong.of(gap.nextMs());
        }
        Instant second = Instant.ofEpochSecond(Math.floorDiv(timeMs, 1_000));
        Optional<Instant> next = next(second);
        if (next.isEmpty()) {
            return OptionalLong.empty();
        }
        long nextMs = next.get().toEpochMilli();
        lastGap = new Gap(second.toEpochMilli(), nextMs);
        return OptionalLong.of(nextMs);
    }

    /**
     * Evaluates the expression at each UTC offset in turn, as cron does when daylight saving time changes. With fixed
     * hours, a skipped local time is shifted and a repeated one counts once. With a wildcard, every real hour counts.
     */
    private Optional<Instant> next(Instant after) {
        Instant from = after;
        ZoneOffsetTransition entered = zone.getRules().previousTransition(after.plusSeconds(1));
        while (true) {
            ZoneOffset offset = entered == null ? zone.getRules().getOffset(after) : entered.getOffsetAfter();
            Optional<Instant> next = nextAt(from, offset);
            if (entered != null && hasFixedHours) {
                next = adjust(next, from, entered);
            }
            entered = zone.getRules().nextTransition(entered == null ? after : entered.getInstant());
            if (next.isEmpty() || entered == null || next.get().isBefore(entered.getInstant())) {
                return next;
            }
            from = entered.getInstant().minusSeconds(1);
        }
    }

    private Optional<Instant> adjust(Optional<Instant> next, Instant from, ZoneOffsetTransition change) {
        Instant end = change.getInstant().plus(change.getDuration().abs());
        if (!from.isBefore(end)) {
            return next;
        }
        if (change.isOverlap()) {
            return nextAt(end.minusSeconds(1), change.getOffsetAfter());
        }
        return Stream.concat(next.stream(), nextAt(from, change.getOffsetBefore()).filter(end::isAfter).stream())
                .min(Instant::compareTo);
    }

    private Optional<Instant> nextAt(Instant after, ZoneOffset offset) {
        return times.apply(after.atZone(offset)).map(ZonedDateTime::toInstant);
    }

    private Optional<ZonedDateTime> nextOf(ExecutionTime parsed, ZonedDateTime after) {
        try {
            return parsed.nextExecution(after);
        } catch (IllegalArgumentException | DateTimeException unusable) {
            log.debug("The cron expression '{}' has no time after {}", expression, after, unusable);
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> unsupported() {
        return unsupported;
    }

    @Override
    public String describe() {
        return "cron " + expression + " (" + zone + ")";
    }
}
