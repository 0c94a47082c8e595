package io.millrace.http.stream;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The offset of the next record in each partition of a stream, as an event ID has them: {@code 0:42,1:7}. With many partitions,
 * the ID names a checkpoint and lists only what has changed since: {@code ~815-5f3a9c01,1:7}. Immutable by convention.
 */
public record EventPositions(Optional<Checkpoint> checkpoint, Map<Integer, Long> offsets) {
    static final EventPositions NONE = new EventPositions(Optional.empty(), Map.of());

    private static final Pattern POSITION = Pattern.compile("([0-9]{1,9}):([0-9]{1,18})");
    private static final Pattern CHECKPOINT = Pattern.compile("~([0-9]{1,18})-([0-9a-f]{1,8})");

    /** A record of {@link StreamCheckpoints}. The checksum shows that the record at the offset is still the same. */
    public record Checkpoint(long offset, int checksum) {}

    public static Optional<EventPositions> parse(String text) {
        List<String> parts = text.isEmpty() ? List.of() : List.of(text.split(",", -1));
        Matcher first = CHECKPOINT.matcher(parts.isEmpty() ? "" : parts.get(0));
        Optional<Checkpoint> checkpoint = first.matches()
                ? Optional.of(
                        new Checkpoint(Long.parseLong(first.group(1)), Integer.parseUnsignedInt(first.group(2), 16)))
                : Optional.empty();
        Map<Integer, Long> offsets = new TreeMap<>();
        for (String part : parts.subList(checkpoint.isPresent() ? 1 : 0, parts.size())) {
            Matcher position = POSITION.matcher(part);
            if (!position.matches()
                    || offsets.put(Integer.valueOf(position.group(1)), Long.valueOf(position.group(2))) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(new EventPositions(checkpoint, offsets));
    }

    public String text() {
        return textAfter("");
    }

    String textAfter(String prefix) {
        StringBuilder text = new StringBuilder(prefix.length() + 12 * offsets.size()).append(prefix);
        checkpoint.ifPresent(base ->
                text.append('~').append(base.offset()).append('-').append(Integer.toHexString(base.checksum())));
        for (Map.Entry<Integer, Long> position : offsets.entrySet()) {
            int partition = position.getKey();
            long offset = position.getValue();
            if (text.length() > prefix.length()) {
                text.append(',');
            }
            text.append(partition).append(':').append(offset);
        }
        return text.toString();
    }
}
