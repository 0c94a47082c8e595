package io.millrace.cli.init;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.Whitespace;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;

/**
 * A machine of the cluster. Immutable.
 *
 * @param name a host name or an IP address without brackets, which also names the machine's directory
 */
record Host(String name) {
    /** Checks the form only, because the name may not resolve yet, or not on this machine. */
    static Host parse(String typed) {
        Host host = new Host(Whitespace.strip(typed).toLowerCase(Locale.ROOT).replaceFirst("^\\[(.*)]$", "$1"));
        if (!host.isValid()) {
            throw CommandFailure.usage("Invalid host '" + typed + "'. Specify the host name or the IP address at which"
                    + " clients and the other brokers reach the machine, without a port. Separate hosts with spaces.");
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

    boolean isLoopback() {
        return name.matches("localhost|127(\\.\\d+){3}|::1");
    }

    /** Returns the form that precedes a port. */
    String inAddress() {
        return name.contains(":") ? "[" + name + "]" : name;
    }

    @Override
    public String toString() {
        return name;
    }
}
