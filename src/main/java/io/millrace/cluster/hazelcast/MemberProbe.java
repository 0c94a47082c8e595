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

    static final byte[] WORD = "HZC".getBytes(StandardCharsets.US_ASCII);
    static final byte[] REFUSAL = "HZX".getBytes(StandardCharsets.US_ASCII);

    private static final int ANSWER_WITHIN_MS = 1_000;

    /** Probes a broker as a member, with or without TLS. */
    static MemberProbe of(InetSocketAddress address, Optional<MemberTls> tls) {
        return of(address, tls, ANSWER_WITHIN_MS);
    }

    /** Probes a broker with the given timeout. */
    static MemberProbe of(InetSocketAddress address, Optional<MemberTls> tls, int withinMs) {
        try (Socket socket = new Socket()) {
            socket.connect(address, withinMs);
            socket.setSoTimeout(withinMs);
            return tls.isPresent() ? secretly(socket, address, tls.get()) : on(socket);
        } catch (IOException silent) {
            return SILENT;
        }
    }

    /** Returns whether the host refuses the connection, which shows that nothing listens on the port. */
    static boolean findsNobodyAt(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, ANSWER_WITHIN_MS);
            return false;
        } catch (IOException failed) {
            return failed instanceof ConnectException;
        }
    }

    private static MemberProbe secretly(Socket socket, InetSocketAddress address, MemberTls tls) throws IOException {
        try (SSLSocket secured = (SSLSocket) tls.context()
                .getSocketFactory()
                .createSocket(socket, address.getHostString(), address.getPort(), true)) {
            return on(secured);
        }
    }

    private static MemberProbe on(Socket socket) throws IOException {
        socket.getOutputStream().write(WORD);
        InputStream in = socket.getInputStream();
        byte[] answer = in.readNBytes(WORD.length);
        return Arrays.equals(answer, WORD) ? ANSWERED : Arrays.equals(answer, REFUSAL) ? REFUSED : SILENT;
    }
}
