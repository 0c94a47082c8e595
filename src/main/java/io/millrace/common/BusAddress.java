package io.millrace.common;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Event bus addresses that belong to a single broker and contain its node ID. The format is the same in all versions.
 * Stateless.
 */
public final class BusAddress {
    private static final Pattern OF_NODE = Pattern.compile("millrace\\.[a-z]+\\.([0-9]{1,10})(\\..*)?");

    private BusAddress() {}

    /**
     * Returns the address of a broker component. Callers may append further dot-separated segments.
     *
     * @param part the component name, one lowercase word
     */
    public static String of(String part, int nodeId) {
        return "millrace." + part + "." + nodeId;
    }

    /** Returns the ID of the broker that owns an address, or empty if any broker may consume from it. */
    public static OptionalInt nodeOf(String address) {
        Matcher parts = OF_NODE.matcher(address);
        return parts.matches() ? OptionalInt.of(Integer.parseInt(parts.group(1))) : OptionalInt.empty();
    }
}
