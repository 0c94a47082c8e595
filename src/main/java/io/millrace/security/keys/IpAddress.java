package io.millrace.security.keys;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Distinguishes IP addresses from host names without a DNS lookup. */
final class IpAddress {
    private static final Pattern FORM = Pattern.compile("[0-9]+([.][0-9]+){3}|[0-9a-fA-F.]*:[0-9a-fA-F:.]*");

    private IpAddress() {}

    /** Returns the 4 or 16 bytes of an IP address, or empty for a host name. */
    static Optional<byte[]> bytes(String text) {
        if (!FORM.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByName(text).getAddress());
        } catch (UnknownHostException notAnAddress) {
            return Optional.empty();
        }
    }
}
