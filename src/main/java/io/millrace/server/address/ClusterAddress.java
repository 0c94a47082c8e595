package io.millrace.server.address;

import java.net.InetAddress;

/**
 * The address on which a broker accepts inter-broker traffic. Immutable.
 *
 * @param name a host name that identifies only this host, for clients; the IP address if there is none
 * @param host the IP address of this host
 */
public record ClusterAddress(String name, String host, int port) {
    public static ClusterAddress of(String name, InetAddress machine, int port) {
        return new ClusterAddress(name, machine.getHostAddress(), port);
    }

    public boolean isLoopback() {
        return host.startsWith("127.") || host.equals("0:0:0:0:0:0:0:1");
    }

    public static ClusterAddress of(InetAddress machine, int port) {
        return of(machine.getHostAddress(), machine, port);
    }
}
