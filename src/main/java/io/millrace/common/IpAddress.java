package io.millrace.common;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses and formats IP address literals. Never performs a DNS lookup. Stateless. */
public final class IpAddress {
    private static final Pattern PATTERN = Pattern.compile("[0-9]{1,3}([.][0-9]{1,3}){3}|[0-9a-fA-F]*:[0-9a-fA-F:.]*");

    private IpAddress() {}

    /** Parses an address, or returns empty if the text is not an IP literal. */
    public static Optional<InetAddress> of(String text) {
        if (!PATTERN.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByName(text));
        } catch (UnknownHostException notAnAddress) {
            return Optional.empty();
        }
    }

    /**
     * Returns the canonical form used for client addresses, such as {@code 0:0:0:0:0:0:0:1} for {@code ::1}. Text that
     * is not an IP literal is returned unchanged.
     */
    public static String canonical(String text) {
        return of(text).map(InetAddress::getHostAddress).orElse(text);
    }
}
