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
 * <p>Thread-safe because its state is. Bounded by the number of sockets being opened and by {@link #TOLD_MAX}.
 */
final class MemberTlsInterceptor implements MemberSocketInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(MemberTlsInterceptor.class);
    private static final int PATIENCE_MS = 5_000;
    private static final int TOLD_MAX = 100;

    private final MemberTls tls;
    private final Map<Socket, Entrance> open = Collections.synchronizedMap(new WeakHashMap<>());
    private final Set<String> told = ConcurrentHashMap.newKeySet();

    /** How a socket was admitted. */
    private sealed interface Entrance {
        record Private(SSLEngine engine) implements Entrance {}

        /** A plaintext connection, with the bytes that were read to detect its protocol. */
        record Plain(ByteBuffer begun) implements Entrance {}
    }

    MemberTlsInterceptor(MemberTls tls) {
        this.tls = tls;
    }

    @Override
    public void init(Properties unused) {}

    @Override
    public void onAccept(Socket socket) throws IOException {
        socket.setSoTimeout(PATIENCE_MS);
        byte[] begun = socket.getInputStream().readNBytes(MemberProbe.WORD.length);
        if (begun.length == 0 || begun[0] == Handshake.HANDSHAKE) {
            shake(socket, false, begun);
        } else if (!tls.required() && Arrays.equals(begun, MemberProbe.WORD)) {
            open.put(socket, new Entrance.Plain(ByteBuffer.wrap(begun)));
        } else {
            socket.getOutputStream().write(MemberProbe.REFUSAL);
            throw refused(
                    socket,
                    "it does not use TLS, because cluster.ca is not set on that broker",
                    new IOException("no TLS"));
        }
        socket.setSoTimeout(0);
    }

    @Override
    public void onConnect(Socket socket) throws IOException {
        socket.setSoTimeout(PATIENCE_MS);
        if (tls.required() || speaksTls((InetSocketAddress) socket.getRemoteSocketAddress())) {
            shake(socket, true, new byte[0]);
        } else {
            open.put(socket, new Entrance.Plain(ByteBuffer.allocate(0)));
        }
        socket.setSoTimeout(0);
    }

    private void shake(Socket socket, boolean client, byte[] begun) throws IOException {
        SSLEngine engine = tls.engine(client);
        try {
            new Handshake(engine, socket).complete(begun);
        } catch (SSLException unbelieved) {
            throw refused(
                    socket,
                    "its certificate is not signed by a CA that this broker trusts (cluster.ca), or it does not"
                            + " trust this broker's certificate: " + unbelieved.getMessage(),
                    unbelieved);
        } catch (SocketTimeoutException late) {
            throw late; // The peer is starting, frozen or overloaded; it will be retried.
        } catch (IOException broken) {
            // A peer that only probes for TLS disconnects this way.
            throw client
                    ? refused(
                            socket,
                            "it aborted the TLS handshake, because that broker has a different cluster.ca or none",
                            broken)
                    : broken;
        }
        told.removeIf(message -> message.startsWith(host(socket) + " "));
        open.put(socket, new Entrance.Private(engine));
    }

    /**
     * Probes on a separate connection, because a connection is unusable once a plaintext broker has received a TLS
     * handshake on it.
     */
    private boolean speaksTls(InetSocketAddress remote) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(remote, PATIENCE_MS);
            socket.setSoTimeout(PATIENCE_MS);
            return new Handshake(tls.engine(true), socket).isAnswered();
        } catch (SocketException ended) {
            return false;
        }
    }

    /** Logs the rejection once per host and reason, until a broker from that host is admitted. */
    private IOException refused(Socket socket, String why, IOException cause) {
        String message = host(socket) + " is not a member of this cluster: " + why;
        if (told.size() < TOLD_MAX && told.add(message)) {
            LOG.warn("{}", message);
        }
        return new IOException(message, cause);
    }

    private static String host(Socket socket) {
        return socket.getInetAddress().getHostAddress();
    }

    /** Installs the TLS handlers in front of Hazelcast's own channel pipeline. */
    ChannelInitializer before(ChannelInitializer hazelcast) {
        return channel -> {
            Entrance entrance = open.remove(channel.socket());
            if (entrance instanceof Entrance.Private secured) {
                channel.inboundPipeline().addLast(new TlsDecoder(secured.engine()));
                hazelcast.initChannel(channel);
                channel.outboundPipeline().addLast(new TlsEncoder(secured.engine()));
            } else if (entrance instanceof Entrance.Plain plain) {
                initPlain(channel, plain.begun(), hazelcast);
            } else {
                throw new IOException("the socket has not passed the handshake handler");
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
