package io.millrace.common.text;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a list such as {@code gateway:100,10.0.0.5:0,[::1]:5}. Stateless. */
public final class HostLimits {
    private static final Pattern ENTRY = Pattern.compile("\\s*\\[?([\\w.:%-]+)]?\\s*:\\s*([0-9]{1,10})\\s*");

    private HostLimits() {}

    /** Returns the limits by host, or empty if the text is malformed. */
    public static Optional<Map<String, Long>> parse(String text) {
        Map<String, Long> limits = new LinkedHashMap<>();
        for (String entry : text.split(",", -1)) {
            Matcher parts = ENTRY.matcher(entry);
            if (parts.matches()
                    && (!parts.group(1).endsWith(":") || parts.group(1).endsWith("::"))) {
                limits.put(parts.group(1), Long.valueOf(parts.group(2)));
            } else if (!entry.isBlank()) {
                return Optional.empty();
            }
        }
        return Optional.of(limits);
    }
}
