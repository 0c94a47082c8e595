package io.millrace.common.config;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses human-readable durations and sizes, such as {@code 3d}, {@code 1h30m} or {@code 10 MB}, for keys whose names
 * state their unit. Stateless.
 *
 * <p>Size units are powers of 1024, as in the console, whether written KB or KiB.
 */
public final class Quantity {
    private static final Pattern PART = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)\\s*([a-z]+)\\s*");
    private static final Map<String, Long> BYTES = bytes();
    private static final Map<String, Long> TIMES = new HashMap<>();
    private static final Map<String, String> UNITS =
            Map.of("bytes", "b", "ms", "ms", "seconds", "s", "minutes", "m", "hours", "h");

    static {
        times(1, "ms", "millisecond", "milliseconds");
        times(1_000, "s", "sec", "second", "seconds");
        times(60_000, "m", "min", "minute", "minutes");
        times(3_600_000, "h", "hour", "hours");
        times(86_400_000, "d", "day", "days");
        times(604_800_000, "w", "week", "weeks");
    }

    private Quantity() {}

    private static void times(long ms, String... names) {
        for (String name : names) {
            TIMES.put(name, ms);
        }
    }

    private static Map<String, Long> bytes() {
        Map<String, Long> bytes = new HashMap<>(Map.of("b", 1L, "byte", 1L, "bytes", 1L));
        long factor = 1;
        for (String prefix : new String[] {"k", "m", "g", "t", "p"}) {
            factor <<= 10;
            bytes.put(prefix, factor);
            bytes.put(prefix + "b", factor);
            bytes.put(prefix + "ib", factor);
        }
        return bytes;
    }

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
        String unit = UNITS.get(unitName(key));
        // Rates are displayed as "5 MB/s", so accept that form.
        String value =
                isRate(key) && given.strip().endsWith("/s") ? given.strip().replaceFirst("\\s*/s$", "") : given;
        if (unit == null || value.isEmpty() || !Character.isLetter(value.charAt(value.length() - 1))) {
            return value;
        }
        Map<String, Long> names = unit.equals("b") ? BYTES : TIMES;
        BigDecimal sum = BigDecimal.ZERO;
        Matcher part = PART.matcher(value.strip().toLowerCase(Locale.ROOT));
        int end = 0;
        while (part.find() && part.start() == end) {
            Long factor = names.get(part.group(2));
            if (factor == null) {
                return value;
            }
            sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(factor)));
            end = part.end();
        }
        BigDecimal[] whole = sum.divideAndRemainder(BigDecimal.valueOf(names.getOrDefault(unit, 1L)));
        boolean exact = end == value.strip().length() && whole[1].signum() == 0;
        return exact ? whole[0].toBigInteger().toString() : value;
    }

    /** Returns whether the key is a broker rate limit or client quota in bytes per second. */
    private static boolean isRate(String key) {
        return key.contains("bytes.per.") || key.endsWith("throttled.rate") || key.endsWith("_byte_rate");
    }

    /** Returns the segment of a key's name that states its unit, normally the last. */
    private static String unitName(String key) {
        boolean bytes = isRate(key) || key.endsWith("buffer.size") || key.endsWith("receive.size");
        return bytes ? "bytes" : key.substring(key.lastIndexOf('.') + 1);
    }
}
