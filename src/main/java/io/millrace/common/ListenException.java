package io.millrace.common;

import java.net.UnknownHostException;

/**
 * An address on which this node is to be reached cannot be used. The message is a sentence for a person: which address, why, and
 * what to do. Immutable.
 */
public final class ListenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * A failure to listen.
     *
     * @param address as a person would write it, such as {@code HTTP 127.0.0.1:8080}
     * @param otherAddress what to set for another address, such as {@code listeners=}
     * @param cause what the system said
     */
    public ListenException(String address, String otherAddress, Throwable cause) {
        super(
                "Cannot listen on " + address + " (" + SocketReasons.of(cause) + "). " + advice(cause) + otherAddress,
                cause);
    }

    private static String advice(Throwable cause) {
        String reason = SocketReasons.of(cause);
        if (reason.contains("assign")) {
            return "The address is not assigned to this host. Use a local address, or an empty host for all"
                    + " interfaces: ";
        }
        if (reason.contains("denied")) {
            return "Ports below 1024 require elevated privileges. Choose another address: ";
        }
        if (cause instanceof UnknownHostException || reason.contains("resolve")) {
            return "The host name cannot be resolved. Use a name or address of this host: ";
        }
        return "Stop the process that uses the port, or choose another address: ";
    }
}
