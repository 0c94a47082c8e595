package io.millrace.server.address;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;

/** The IP addresses of the local host. Stateless. */
public final class LocalAddresses {
    /** Any port works, because nothing is sent to it. */
    private static final int SOME_PORT = 9;

    private LocalAddresses() {}

    /** Returns the address of the local host name or any other non-loopback address, falling back to loopback. */
    public static InetAddress address() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try {
            InetAddress named = InetAddress.getLocalHost();
            if (!named.isLoopbackAddress() && has(named)) {
                return named;
            }
        } catch (UnknownHostException nameless) {
            return nonLoopbackAddress().orElse(loopback);
        }
        return nonLoopbackAddress().orElse(loopback);
    }

    private static Optional<InetAddress> nonLoopbackAddress() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .findFirst();
    }

    static boolean has(InetAddress address) {
        try {
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unreadable) {
            return false;
        }
    }

    /** Returns whether the host is the wildcard address. */
    public static boolean isWildcard(String host) {
        return host.equals("0.0.0.0") || host.equals("::");
    }

    /** Returns whether the host is a loopback IP literal. */
    public static boolean isLoopback(String host) {
        return host.startsWith("127.") || host.equals("::1");
    }

    static boolean isFree(InetAddress address, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address, port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    /** Returns the local source address for reaching another host, or empty if there is no route. */
    static Optional<InetAddress> sourceAddressFor(InetAddress other) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(other, SOME_PORT));
            return Optional.of(socket.getLocalAddress())
                    .filter(own -> !own.isAnyLocalAddress() && !own.isLoopbackAddress());
        } catch (SocketException | UncheckedIOException noWay) {
            return Optional.empty();
        }
    }
}
