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

/** What is heard at the port of a node when one says what members begin a connection with. */
enum Greeting {
    /** It greets as well. A frozen process accepts connections, too, but does not say anything. */
    ANSWERED,

    /** It wants another beginning: that of TLS. */
    REFUSED,

    SILENT;

    static final byte[] WORD = "HZC".getBytes(StandardCharsets.US_ASCII);
    static final byte[] REFUSAL = "HZX".getBytes(StandardCharsets.US_ASCII);

    private static final int ANSWER_WITHIN_MS = 1_000;

    /** Greets a node as a member without TLS, or with it. */
    static Greeting of(InetSocketAddress address, Optional<MemberTls> tls) {
        return of(address, tls, ANSWER_WITHIN_MS);
    }

    /** Greets a node that has this long to answer. */
    static Greeting of(InetSocketAddress address, Optional<MemberTls> tls, int withinMs) {
        try (Socket socket = new Socket()) {
            socket.connect(address, withinMs);
            socket.setSoTimeout(withinMs);
            return tls.isPresent() ? secretly(socket, address, tls.get()) : on(socket);
        } catch (IOException silent) {
            return SILENT;
        }
    }

    /** Whether a machine says that nobody listens at a port of its. */
    static boolean findsNobodyAt(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, ANSWER_WITHIN_MS);
            return false;
        } catch (IOException failed) {
            return failed instanceof ConnectException;
        }
    }

    private static Greeting secretly(Socket socket, InetSocketAddress address, MemberTls tls) throws IOException {
        try (SSLSocket secured = (SSLSocket) tls.context()
                .getSocketFactory()
                .createSocket(socket, address.getHostString(), address.getPort(), true)) {
            return on(secured);
        }
    }

    private static Greeting on(Socket socket) throws IOException {
        socket.getOutputStream().write(WORD);
        InputStream in = socket.getInputStream();
        byte[] answer = in.readNBytes(WORD.length);
        return Arrays.equals(answer, WORD) ? ANSWERED : Arrays.equals(answer, REFUSAL) ? REFUSED : SILENT;
    }
}
