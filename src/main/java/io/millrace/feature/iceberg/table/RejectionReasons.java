package io.millrace.feature.iceberg.table;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Counts of rejection reasons, which the coordinator keeps in memory for each file. Reasons quote record data, so both limits matter. Stateless. */
public final class RejectionReasons {
    public static final int MAX = 10;
    public static final int MAX_CHARS = 500;

    private RejectionReasons() {}

    /** Adds to the count of a reason, unless the reason is new and {@value #MAX} are already tracked. */
    public static void count(Map<String, Long> counts, String reason, long records) {
        String shown = reason.codePointCount(0, reason.length()) <= MAX_CHARS
                ? reason
                : reason.substring(0, reason.offsetByCodePoints(0, MAX_CHARS - 3)) + "...";
        if (counts.size() < MAX || counts.containsKey(shown)) {
            counts.merge(shown, records, Long::sum);
        }
    }

    /** Merges several counts and returns the most frequent reasons. */
    public static Map<String, Long> sum(Stream<Map<String, Long>> counts) {
        Map<String, Long> all = new HashMap<>();
        counts.forEach(each -> each.forEach((reason, records) -> all.merge(reason, records, Long::sum)));
        Map<String, Long> top = new LinkedHashMap<>();
        all.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .forEach(reason -> count(top, reason.getKey(), reason.getValue()));
        return top;
    }
}
