package io.millrace.cluster.hazelcast;

import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.nio.MemberSocketInterceptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requires a certificate from the cluster's CA on every Hazelcast connection. Hazelcast passes each socket here before
 * reading from it. The socket is either rejected, or returned with TLS installed in front of Hazelcast's decoders.
 *
 * <p>Thread-safe because its state is. Bounded by the number of sockets being opened and by {@link #MAX_LOGGED_REJECTIONS}.
 */
final class MemberTlsInterceptor implements MemberSocketInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(MemberTlsInterceptor.class);
    private static final int HANDSHAKE_TIMEOUT_MS = 5_000;
    private static final int MAX_LOGGED_REJECTIONS = 100;

    private final MemberTls tls;
    private final Map<Socket, Admission> open = Collections.synchronizedMap(new WeakHashMap<>());
    private final Set<String> loggedRejections = ConcurrentHashMap.newKeySet();

    /** How a socket was admitted. */
    private sealed interface Admission {
        record Private(SSLEngine engine) implements Admission {}

        /** A plaintext connection, with the bytes that were read to detect its protocol. */
        record Plain(ByteBuffer begun) implements Admission {}
    }

    MemberTlsInterceptor(MemberTls tls) {
        this.tls = tls;
    }

    @Override
    public void init(Properties unused) {}

    @Override
    public void onAccept(Socket socket) throws IOException {
        socket.setSoTimeout(HANDSHAKE_TIMEOUT_MS);
        byte[] begun = socket.getInputStream().readNBytes(MemberProbe.PROTOCOL_HEADER.length);
        if (begun.length == 0 || begun[0] == Handshake.HANDSHAKE) {
            handshake(socket, false, begun);
        } else if (!tls.required() && Arrays.equals(begun, MemberProbe.PROTOCOL_HEADER)) {
            open.put(socket, new Admission.Plain(ByteBuffer.wrap(begun)));
        } else {
            socket.getOutputStream().write(MemberProbe.REJECTION);
            throw reject(
                    socket,
                    "it does not use TLS, because cluster.ca is not set on that broker",
                    new IOException("no TLS"));
        }
        socket.setSoTimeout(0);
    }

    @Override
    public void onConnect(Socket socket) throws IOException {
        socket.setSoTimeout(HANDSHAKE_TIMEOUT_MS);
        if (tls.required() || speaksTls((InetSocketAddress) socket.getRemoteSocketAddress())) {
            handshake(socket, true, new byte[0]);
        } else {
            open.put(socket, new Admission.Plain(ByteBuffer.allocate(0)));
        }
        socket.setSoTimeout(0);
    }

    private void handshake(Socket socket, boolean client, byte[] begun) throws IOException {
        SSLEngine engine = tls.engine(client);
        try {
            new Handshake(engine, socket).complete(begun);
        } catch (SSLException unbelieved) {
            throw reject(
                    socket,
                    "its certificate is not signed by a CA that this broker trusts (cluster.ca), or it does not"
                            + " trust this broker's certificate: " + unbelieved.getMessage(),
                    unbelieved);
        } catch (SocketTimeoutException late) {
            throw late; // The peer is starting, frozen or overloaded; it will be retried.
        } catch (IOException broken) {
            // A peer that only probes for TLS disconnects this way.
            throw client
                    ? reject(
                            socket,
                            "it aborted the TLS handshake. Either that broker has a different cluster.ca or none, or"
                                    + " this broker is overloaded and responded too late",
                            broken)
                    : broken;
        }
        loggedRejections.removeIf(message -> message.startsWith(host(socket) + " "));
        open.put(socket, new Admission.Private(engine));
    }

    /**
     * Probes on a separate connection, because a connection is unusable once a plaintext broker has received a TLS
     * handshake on it.
     */
    private boolean speaksTls(InetSocketAddress remote) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(remote, HANDSHAKE_TIMEOUT_MS);
            socket.setSoTimeout(HANDSHAKE_TIMEOUT_MS);
            return new Handshake(tls.engine(true), socket).peerSupportsTls();
        } catch (SocketException ended) {
            return false;
        }
    }

    /** Logs the rejection once per host and reason, until a broker from that host is admitted. */
    private IOException reject(Socket socket, String why, IOException cause) {
        String message = host(socket) + " is not a member of this cluster: " + why;
        if (loggedRejections.size() < MAX_LOGGED_REJECTIONS && loggedRejections.add(message)) {
            LOG.warn("{}", message);
        }
        return new IOException(message, cause);
    }

    private static String host(Socket socket) {
        return socket.getInetAddress().getHostAddress();
    }

    /** Installs the TLS handlers in front of Hazelcast's own channel pipeline. */
    ChannelInitializer wrapInitializer(ChannelInitializer hazelcast) {
        return channel -> {
            switch (open.remove(channel.socket())) {
                case Admission.Private secured -> {
                    channel.inboundPipeline().addLast(new TlsDecoder(secured.engine()));
                    hazelcast.initChannel(channel);
                    channel.outboundPipeline().addLast(new TlsEncoder(secured.engine()));
                }
                case Admission.Plain plain -> initPlain(channel, plain.begun(), hazelcast);
                case null -> throw new IOException("the socket has not passed the handshake handler");
            }
        };
    }

    private static void initPlain(Channel channel, ByteBuffer begun, ChannelInitializer hazelcast) throws Exception {
        if (begun.hasRemaining()) {
            channel.inboundPipeline().addLast(new ReplayDecoder(begun));
        }
        hazelcast.initChannel(channel);
    }
}
