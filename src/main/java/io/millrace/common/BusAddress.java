package io.millrace.common;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Addresses on the event bus that one node alone hears, and that say which one. Nodes of all versions use the same. Stateless. */
public final class BusAddress {
    private static final Pattern OF_NODE = Pattern.compile("millrace\\.[a-z]+\\.([0-9]{1,10})(\\..*)?");

    private BusAddress() {}

    /**
     * The address of a part of a node; more may be added behind a dot.
     *
     * @param part a word in small letters
     */
    public static String of(String part, int nodeId) {
        return "millrace." + part + "." + nodeId;
    }

    /** The node that hears an address; empty for one that any node may hear. */
    public static OptionalInt nodeOf(String address) {
        Matcher parts = OF_NODE.matcher(address);
        return parts.matches() ? OptionalInt.of(Integer.parseInt(parts.group(1))) : OptionalInt.empty();
    }
}
