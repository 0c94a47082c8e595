package io.millrace.cluster.hazelcast;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The configured address of a broker: {@code host:port}, {@code 10.0.0.1:5701} or {@code [::1]:5701}. Immutable. The
 * host name is resolved on every use.
 */
public record SeedAddress(String host, int port) {
    private static final int PORT_MAX = 65_535;

    /** Hazelcast's syntax for an address range, such as {@code 10.0.0.1-3}. */
    private static final Pattern RANGE = Pattern.compile("[0-9.*-]*[*-][0-9.*-]*");

    /** Returns empty if the text is not a valid address. */
    public static Optional<SeedAddress> parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon <= 0) {
            return Optional.empty();
        }
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            return host.isEmpty() || port < 0 || port > PORT_MAX
                    ? Optional.empty()
                    : Optional.of(new SeedAddress(host, port));
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }

    /** Returns whether this is an address range, in which some addresses may be unused. */
    boolean isRange() {
        return RANGE.matcher(host).matches();
    }

    /** Resolves the host name. Returns an empty list if it is unknown, which can change at any time. */
    public List<InetAddress> resolve() {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException notYet) {
            return List.of();
        }
    }

    /** Formats an IP address and port as Hazelcast expects. */
    static String formatNumeric(InetAddress machine, int port) {
        String host = machine.getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
