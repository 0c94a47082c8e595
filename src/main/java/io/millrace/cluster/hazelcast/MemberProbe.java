package io.millrace.cluster.hazelcast;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/** The result of probing a broker's cluster port with the member protocol's opening bytes. */
enum MemberProbe {
    /** The peer responded in kind. A frozen process also accepts connections, but sends nothing. */
    ANSWERED,

    /** The peer expects a TLS handshake instead. */
    REFUSED,

    SILENT;

    static final byte[] PROTOCOL_HEADER = "HZC".getBytes(StandardCharsets.US_ASCII);
    static final byte[] REJECTION = "HZX".getBytes(StandardCharsets.US_ASCII);

    private static final int RESPONSE_TIMEOUT_MS = 1_000;

    /** Probes a broker as a member, with or without TLS. */
    static MemberProbe of(InetSocketAddress address, Optional<MemberTls> tls) {
        return of(address, tls, RESPONSE_TIMEOUT_MS);
    }

    /** Probes a broker with the given timeout. */
    static MemberProbe of(InetSocketAddress address, Optional<MemberTls> tls, int withinMs) {
        try (Socket socket = new Socket()) {
            socket.connect(address, withinMs);
            socket.setSoTimeout(withinMs);
            return tls.isPresent() ? probeWithTls(socket, address, tls.get()) : probe(socket);
        } catch (IOException silent) {
            return SILENT;
        }
    }

    /** Returns whether the host refuses the connection, as it does if nothing listens on the port. */
    static boolean isConnectionRefused(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, RESPONSE_TIMEOUT_MS);
            return false;
        } catch (IOException failed) {
            return failed instanceof ConnectException;
        }
    }

    private static MemberProbe probeWithTls(Socket socket, InetSocketAddress address, MemberTls tls)
            throws IOException {
        try (SSLSocket secured = (SSLSocket) tls.context()
                .getSocketFactory()
                .createSocket(socket, address.getHostString(), address.getPort(), true)) {
            return probe(secured);
        }
    }

    private static MemberProbe probe(Socket socket) throws IOException {
        socket.getOutputStream().write(PROTOCOL_HEADER);
        InputStream in = socket.getInputStream();
        byte[] answer = in.readNBytes(PROTOCOL_HEADER.length);
        return Arrays.equals(answer, PROTOCOL_HEADER) ? ANSWERED : Arrays.equals(answer, REJECTION) ? REFUSED : SILENT;
    }
}
