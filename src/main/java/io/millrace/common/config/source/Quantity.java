package io.millrace.common.config.source;

import io.millrace.common.text.ByteSizes;
import io.millrace.common.text.Durations;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Converts {@link Durations} and {@link ByteSizes} to plain numbers, for keys whose names state their unit. Stateless. */
public final class Quantity {
    private static final String BYTES = "bytes";
    private static final Map<String, Long> UNIT_MILLIS = Map.of(
            "ms", 1L, "seconds", 1_000L, "secs", 1_000L, "minutes", 60_000L, "hours", 3_600_000L, "days", 86_400_000L);

    private Quantity() {}

    /** Returns the configs with all quantities converted to plain numbers. */
    public static Map<String, String> normalize(Map<String, String> settings) {
        Map<String, String> plain = new LinkedHashMap<>();
        settings.forEach((key, value) -> plain.put(key, normalize(key, value)));
        return plain;
    }

    /**
     * Converts a quantity to a number in the key's unit. Returns the value unchanged if it is not a quantity or the key
     * has no unit.
     */
    public static String normalize(String key, String given) {
        String unit = unitName(key);
        // Rates are displayed as "5 MB/s", so accept that form.
        String value =
                isRate(key) && given.strip().endsWith("/s") ? given.strip().replaceFirst("\\s*/s$", "") : given;
        if (value.isEmpty() || Character.isDigit(value.charAt(value.length() - 1))) {
            return value;
        }
        Optional<BigDecimal> amount = UNIT_MILLIS.containsKey(unit)
                ? Durations.parseMillis(value)
                : unit.equals(BYTES) ? ByteSizes.parse(value) : Optional.empty();
        return amount.filter(exact -> exact.signum() >= 0)
                .map(exact -> exact.divideAndRemainder(BigDecimal.valueOf(UNIT_MILLIS.getOrDefault(unit, 1L))))
                .filter(division -> division[1].signum() == 0)
                .map(division -> division[0].toBigInteger().toString())
                .orElse(value);
    }

    /** Returns a warning if the key is a duration and its value is easily misread. */
    public static Optional<String> warning(String key, String value) {
        return UNIT_MILLIS.containsKey(unitName(key))
                ? Durations.warning(value).map(warning -> key + "=" + warning)
                : Optional.empty();
    }

    /** Returns whether the key is a broker rate limit or client quota in bytes per second. */
    private static boolean isRate(String key) {
        return key.contains("bytes.per.") || key.endsWith("throttled.rate") || key.endsWith("_byte_rate");
    }

    /** Returns the segment of a key's name that states its unit, normally the last. */
    private static String unitName(String key) {
        boolean bytes = isRate(key) || key.endsWith("buffer.size") || key.endsWith("receive.size");
        return bytes ? BYTES : key.substring(key.lastIndexOf('.') + 1);
    }
}
