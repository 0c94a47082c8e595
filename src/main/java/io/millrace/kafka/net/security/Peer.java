package io.millrace.kafka.net.security;

import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * The endpoints of a connection. Immutable.
 *
 * @param clientHost the client's address
 * @param localHost the address at which the client reached this broker, without brackets or scope
 */
public record Peer(String clientHost, int clientPort, String localHost, int localPort, String listener) {
    public static Peer of(Channel channel, String listener) {
        InetSocketAddress client = (InetSocketAddress) channel.remoteAddress();
        InetSocketAddress local = (InetSocketAddress) channel.localAddress();
        return new Peer(
                host(client.getAddress()), client.getPort(), host(local.getAddress()), local.getPort(), listener);
    }

    public boolean isLoopback() {
        return clientHost.startsWith("127.") || clientHost.equals("0:0:0:0:0:0:0:1") || clientHost.equals("::1");
    }

    /** Returns the client's host and port. */
    public String clientAddress() {
        return clientHost + ":" + clientPort;
    }

    private static String host(InetAddress address) {
        String text = address.getHostAddress();
        int scope = text.indexOf('%');
        return scope < 0 ? text : text.substring(0, scope);
    }
}
