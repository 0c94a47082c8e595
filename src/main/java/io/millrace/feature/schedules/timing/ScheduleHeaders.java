package io.millrace.feature.schedules.timing;

import static io.millrace.log.record.delay.DelayHeaders.AFTER;
import static io.millrace.log.record.delay.DelayHeaders.AT;
import static io.millrace.log.record.delay.DelayHeaders.CRON;
import static io.millrace.log.record.delay.DelayHeaders.EVERY;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.delay.DelayHeaders;
import io.millrace.log.record.delay.InvalidHeaderException;
import io.millrace.log.record.delay.TimeText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reads the scheduling headers of a record. Their values are UTF-8 text. Stateless. */
public final class ScheduleHeaders {
    /** Marks the broker's own records in a schedule topic. */
    public static final String PROGRESS = "__schedule.progress";

    static final String ZONE = DelayHeaders.ZONE;
    static final String PARTITION = ScheduleSettings.PARTITION_HEADER;
    public static final String ID = DelayHeaders.ID;
    static final String CANCEL = DelayHeaders.CANCEL;

    private static final Set<String> NAMES = Set.of(AT, AFTER, EVERY, CRON, ZONE, ID, CANCEL);
    private static final Pattern RESERVED = Pattern.compile("\\s*deliver[-_.]", Pattern.CASE_INSENSITIVE);
    private static final long MIN_INTERVAL_MS = 100;

    private ScheduleHeaders() {}

    /** Returns whether a header only says when to deliver the record, and is therefore not delivered with it. */
    public static boolean isTiming(String name) {
        return NAMES.contains(name) && !name.equals(ID);
    }

    /** Returns what a record requests, or INVALID_RECORD. */
    public static Outcome<Instruction> parse(List<RecordHeader> headers, boolean hasValue, long appendTimeMs) {
        try {
            return Outcome.done(instruction(values(headers), hasValue, appendTimeMs));
        } catch (InvalidHeaderException invalid) {
            return Outcome.refused(Reason.INVALID_RECORD, String.valueOf(invalid.getMessage()));
        }
    }

    /**
     * Returns why a new record is rejected if it has an unknown {@code deliver-} header. This is not part of {@link
     * #parse}, because a stored record must keep its due time.
     */
    public static Optional<String> unknownHeaderError(List<RecordHeader> headers) {
        for (RecordHeader header : headers) {
            String name = header.key();
            if (!NAMES.contains(name)
                    && !name.equals(PARTITION)
                    && RESERVED.matcher(name).lookingAt()) {
                return Optional.of("The header '" + name
                        + "' is not recognized, and names that start with deliver- are reserved. Use "
                        + String.join(", ", AT, AFTER, EVERY, CRON, PARTITION) + " or " + ZONE + ", or rename it.");
            }
        }
        return Optional.empty();
    }

    /** Returns the target partition that a record names, or INVALID_RECORD. It has no effect on the record's due time. */
    public static Outcome<OptionalInt> partition(List<RecordHeader> headers) {
        List<RecordHeader> found = new ArrayList<>();
        for (RecordHeader header : headers) {
            if (header.key().equals(PARTITION)) {
                found.add(header);
            }
        }
        if (found.isEmpty()) {
            return Outcome.done(OptionalInt.empty());
        }
        try {
            String text = DelayHeaders.text(found.get(0));
            if (found.size() > 1 || !TimeText.isNumber(text) || TimeText.number(text) > Integer.MAX_VALUE) {
                throw new InvalidHeaderException(PARTITION, text, "must be a partition number, and must occur once.");
            }
            return Outcome.done(OptionalInt.of((int) TimeText.number(text)));
        } catch (InvalidHeaderException invalid) {
            return Outcome.refused(Reason.INVALID_RECORD, String.valueOf(invalid.getMessage()));
        }
    }

    /** Parses a time in the format of {@code deliver-at}. {@code name} is used in the error message. */
    public static Outcome<Long> parseTime(String name, String text) {
        try {
            return Outcome.done(TimeText.timeMs(name, text));
        } catch (InvalidHeaderException invalid) {
            return Outcome.refused(Reason.INVALID_REQUEST, String.valueOf(invalid.getMessage()));
        }
    }

    private static Map<String, String> values(List<RecordHeader> headers) throws InvalidHeaderException {
        Map<String, String> values = new HashMap<>();
        for (RecordHeader header : headers) {
            if (!NAMES.contains(header.key())) {
                rejectMisleadingName(header.key());
            } else {
                DelayHeaders.put(values, header);
            }
        }
        return values;
    }

    /** A misspelled header would otherwise be ignored, and the record delivered immediately. */
    private static void rejectMisleadingName(String name) throws InvalidHeaderException {
        if (name.equals(PROGRESS)) {
            throw new InvalidHeaderException("The header " + PROGRESS + " is reserved for brokers. Remove it.");
        }
        if (name.equals("deliver-to")) {
            throw new InvalidHeaderException(
                    "The header deliver-to is not supported. Create one schedule topic for each target.");
        }
        String letters = DelayHeaders.letters(name);
        for (String known :
                letters.startsWith("deliver") || letters.startsWith("schedule") ? NAMES : Set.<String>of()) {
            if (known.replace("-", "").equals(letters)) {
                throw new InvalidHeaderException("The header '" + name + "' is not recognized. Name it " + known + ".");
            }
        }
    }

    private static Instruction instruction(Map<String, String> values, boolean hasValue, long appendTimeMs)
            throws InvalidHeaderException {
        String cancel = values.get(CANCEL);
        String id = values.get(ID);
        if (cancel != null) {
            if (!TimeText.isNumber(cancel)) {
                throw new InvalidHeaderException(
                        CANCEL, cancel, "is not an offset. To cancel by ID, send schedule-id with a null value.");
            }
            requireAlone(values, "A record with schedule-cancel");
            return new Instruction.CancelOffset(TimeText.number(cancel));
        }
        if (id != null && !hasValue) {
            requireAlone(values, "A record with schedule-id and a null value");
            return new Instruction.CancelId(id);
        }
        DelayHeaders.rejectBoth(values, EVERY, CRON);
        if (values.containsKey(ZONE) && !values.containsKey(CRON)) {
            throw new InvalidHeaderException(
                    "The header deliver-zone applies only to deliver-cron. Remove it, and give deliver-at a UTC offset if you use it.");
        }
        if (id == null && (values.containsKey(EVERY) || values.containsKey(CRON))) {
            throw new InvalidHeaderException(
                    "A repeating record needs a schedule-id header, by which it can be canceled. Add one.");
        }
        return deliver(values, Optional.ofNullable(id), appendTimeMs);
    }

    private static Instruction deliver(Map<String, String> values, Optional<String> id, long appendTimeMs)
            throws InvalidHeaderException {
        OptionalLong start = DelayHeaders.startMs(values, appendTimeMs);
        String every = values.get(EVERY);
        String expression = values.get(CRON);
        if (every != null) {
            long intervalMs = TimeText.durationMs(EVERY, every);
            if (intervalMs < MIN_INTERVAL_MS) {
                throw new InvalidHeaderException(
                        EVERY,
                        every,
                        "is less than " + MIN_INTERVAL_MS + " ms. A number without a unit is in milliseconds.");
            }
            long firstMs = start.orElse(appendTimeMs + intervalMs);
            Repetition repetition = new Repetition.Every(firstMs, intervalMs, !values.containsKey(AT));
            return new Instruction.Deliver(
                    id,
                    repetition.nextAfter(Math.max(firstMs, appendTimeMs) - 1).orElseThrow(),
                    Optional.of(repetition));
        }
        long earliestMs = Math.max(appendTimeMs, start.orElse(appendTimeMs));
        if (expression == null) {
            return new Instruction.Deliver(id, earliestMs, Optional.empty());
        }
        Repetition cron = CronRepetition.of(expression, values.getOrDefault(ZONE, "UTC"));
        long dueMs = cron.nextAfter(earliestMs - 1)
                .orElseThrow(() -> new InvalidHeaderException(
                        CRON, expression, "matches no future time. Check the day and month."));
        return new Instruction.Deliver(id, dueMs, Optional.of(cron));
    }

    private static void requireAlone(Map<String, String> values, String subject) throws InvalidHeaderException {
        if (values.size() > 1) {
            throw new InvalidHeaderException(
                    subject + " cancels a pending record, so it cannot have other scheduling headers. It has "
                            + String.join(", ", new TreeSet<>(values.keySet())) + ".");
        }
    }
}
