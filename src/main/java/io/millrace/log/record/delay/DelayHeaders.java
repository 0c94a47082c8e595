package io.millrace.log.record.delay;

import io.millrace.common.text.NameSuggestions;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/** Reads the headers that say when a record is due. Their values are UTF-8 text. Stateless. */
public final class DelayHeaders {
    /** The start of all their names. */
    public static final String PREFIX = "deliver-";

    public static final String AT = "deliver-at";
    public static final String AFTER = "deliver-after";
    public static final String EVERY = "deliver-every";
    public static final String CRON = "deliver-cron";
    public static final String ZONE = "deliver-zone";
    public static final String ID = "schedule-id";
    public static final String CANCEL = "schedule-cancel";

    /** Marks a DLQ record, whose other headers are those of its original. */
    public static final String DLQ_TOPIC = "__dlq.errors.topic";

    private static final int MAX_HEADERS = 100;
    private static final int MAX_VALUE_BYTES = 1_024;

    private DelayHeaders() {}

    /** Returns whether share groups act on a header. */
    public static boolean appliesToJobs(String name) {
        return name.equals(AT) || name.equals(AFTER) || name.equals(EVERY) || name.equals(CRON);
    }

    /** Returns the headers that may delay the current record as a job. A DLQ record has none. */
    public static List<RecordHeader> ofJob(RecordReader record) throws CorruptRecordException {
        List<RecordHeader> headers = record.headersStartingWith(PREFIX, MAX_HEADERS);
        return headers.isEmpty() || record.headersStartingWith(DLQ_TOPIC, 1).isEmpty() ? headers : List.of();
    }

    /** Returns when a job of a share group is due, or empty if it has no delay. */
    public static OptionalLong jobDueMs(List<RecordHeader> headers, long timestampMs) throws InvalidHeaderException {
        Map<String, String> values = new HashMap<>();
        for (RecordHeader header : headers) {
            if (appliesToJobs(header.key())) {
                put(values, header);
            }
        }
        if (values.containsKey(EVERY) || values.containsKey(CRON)) {
            throw new InvalidHeaderException(
                    "The headers " + EVERY + " and " + CRON
                            + " work only on a schedule topic. To repeat a job, create one whose schedule.target is this topic.");
        }
        return startMs(values, timestampMs);
    }

    /** Rejects a header that seems to delay, move or cancel a job, and that a share group would ignore. */
    public static void rejectIgnoredByJobs(String name) throws InvalidHeaderException {
        if (name.equals(ID) || name.equals(CANCEL) || name.equals(ZONE)) {
            throw new InvalidHeaderException(
                    "The header " + name
                            + " works only on a schedule topic. To move or cancel a job, send it to one whose schedule.target is this topic.");
        }
        if (!name.strip().regionMatches(true, 0, "del", 0, 3) || appliesToJobs(name)) {
            return;
        }
        String letters = letters(name);
        for (String known : List.of(AFTER, AT, EVERY, CRON)) {
            if (letters.equals(letters(known)) || NameSuggestions.isTypo(letters, letters(known))) {
                throw new InvalidHeaderException("The header '" + name + "' is not recognized. Name it " + known
                        + ", or less like it if it is not a delay.");
            }
        }
    }

    /** Returns a header's name without what a misspelling often changes. */
    public static String letters(String name) {
        return name.strip()
                .toLowerCase(Locale.ROOT)
                .replace("-", "")
                .replace("_", "")
                .replace(".", "");
    }

    /** Adds the text of a header, which must occur only once. */
    public static void put(Map<String, String> values, RecordHeader header) throws InvalidHeaderException {
        if (values.put(header.key(), text(header)) != null) {
            throw new InvalidHeaderException("The header " + header.key() + " occurs more than once. Set it once.");
        }
    }

    /** Returns the time that {@value #AT} or {@value #AFTER} names, or empty without either. */
    public static OptionalLong startMs(Map<String, String> values, long appendTimeMs) throws InvalidHeaderException {
        rejectBoth(values, AT, AFTER);
        String at = values.get(AT);
        if (at != null) {
            return OptionalLong.of(TimeText.timeMs(AT, at));
        }
        String after = values.get(AFTER);
        return after == null ? OptionalLong.empty() : OptionalLong.of(appendTimeMs + TimeText.durationMs(AFTER, after));
    }

    public static String text(RecordHeader header) throws InvalidHeaderException {
        ByteBuffer value = header.value();
        if (value != null && value.remaining() > MAX_VALUE_BYTES) {
            throw new InvalidHeaderException(
                    "The header " + header.key() + " is longer than " + MAX_VALUE_BYTES + " bytes. Shorten it.");
        }
        byte[] bytes = new byte[value == null ? 0 : value.remaining()];
        if (value != null) {
            value.get(value.position(), bytes);
        }
        String text = new String(bytes, StandardCharsets.UTF_8).strip();
        if (text.isEmpty()) {
            throw new InvalidHeaderException(
                    "The header " + header.key() + " is empty. Set a value or remove the header.");
        }
        for (int index = 0; index < text.length(); index++) {
            char character = text.charAt(index);
            if ((character < ' ' && character != '\t') || character == '\uFFFD') {
                throw new InvalidHeaderException("The header " + header.key()
                        + " is not UTF-8 text. Send it as text, with numbers in decimal digits.");
            }
        }
        return text;
    }

    public static void rejectBoth(Map<String, String> values, String one, String other) throws InvalidHeaderException {
        if (values.containsKey(one) && values.containsKey(other)) {
            throw new InvalidHeaderException(
                    "The headers " + one + " and " + other + " cannot be combined. Remove one of them.");
        }
    }
}
