package io.millrace.common.config.source;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigType;
import io.millrace.common.text.Whitespace;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Strips quotes around values. Container env files keep the quotes that a shell would remove, and no valid value or
 * list entry both starts and ends with one. Passwords are left unchanged. Stateless.
 */
public final class Quotes {
    private Quotes() {}

    /** Returns the value without surrounding quotes. */
    public static String strip(Optional<ConfigKey> key, String value) {
        if (key.filter(one -> one.type() == ConfigType.PASSWORD).isPresent()) {
            return value;
        }
        String whole = strip(Whitespace.strip(value));
        return key.filter(one -> one.type() == ConfigType.LIST).isPresent() && hasAny(whole)
                ? Arrays.stream(whole.split(",", -1))
                        .map(entry -> strip(Whitespace.strip(entry)))
                        .collect(Collectors.joining(","))
                : whole;
    }

    private static boolean hasAny(String text) {
        return text.indexOf('"') >= 0 || text.indexOf('\'') >= 0;
    }

    private static String strip(String value) {
        int last = value.length() - 1;
        boolean quoted = last > 0
                && (value.charAt(0) == '"' || value.charAt(0) == '\'')
                && value.charAt(0) == value.charAt(last)
                && value.indexOf(value.charAt(0), 1) == last;
        return quoted ? Whitespace.strip(value.substring(1, last)) : value;
    }
}
