package io.millrace.cli.init;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.Whitespace;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Locale;

/**
 * A machine of the cluster. Immutable.
 *
 * @param name a host name or an IP address without brackets, which also names the machine's directory
 */
record Host(String name) {
    /** Checks the form only, because the name may not resolve yet, or not on this machine. */
    static Host parse(String typed) {
        Host host = new Host(Whitespace.strip(typed)
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^\\[(.*)]$", "$1")
                .replaceFirst("\\.$", ""));
        if (host.name.contains("_")) {
            throw CommandFailure.usage(
                    "Invalid host '" + typed + "': TLS clients reject host names with an underscore.");
        }
        if (!host.isValid()) {
            throw CommandFailure.usage(
                    "'" + typed + "' is not a valid host name or IP address of a machine. Specify the one"
                            + " at which clients and the other brokers reach it, without a port. Separate hosts with spaces.");
        }
        return host;
    }

    private boolean isValid() {
        try {
            return name.matches("[a-z0-9.:-]*[a-z0-9]")
                    && !name.matches("[0.:]+|\\d+")
                    && inAddress().equals(new URI("https://" + inAddress()).getHost());
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    boolean isIpv4() {
        return name.matches("[\\d.]+");
    }

    boolean isIpv6() {
        return name.contains(":");
    }

    /** Returns the same text for all spellings of an IPv6 address. */
    String canonicalName() {
        try {
            return isIpv6() ? InetAddress.getByName(inAddress()).getHostAddress() : name; // Brackets prevent a lookup.
        } catch (UnknownHostException malformed) {
            return name;
        }
    }

    boolean isLoopback() {
        return canonicalName().matches("localhost|127(\\.\\d+){3}|(0:){7}1");
    }

    /** Returns the form that precedes a port. */
    String inAddress() {
        return isIpv6() ? "[" + name + "]" : name;
    }

    @Override
    public String toString() {
        return name;
    }
}
