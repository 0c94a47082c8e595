package io.millrace.kafka.net.http;

import io.millrace.kafka.net.memory.ConnectionCapacity;
import io.millrace.kafka.net.memory.HttpHeaderGuard;
import io.millrace.kafka.net.security.Peer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inspects the first byte on an HTTP port, after any TLS decryption. A client that speaks another protocol would
 * otherwise wait until it times out, with no indication why. Instead, its connection is closed, and its address and
 * protocol are logged. Confined to the socket's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a rejected connection to close.
final class HttpProtocolDetector extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(HttpProtocolDetector.class);
    private static final int TLS_HANDSHAKE = 0x16;

    private final ConnectionCapacity capacity;
    private boolean rejected;

    HttpProtocolDetector(ConnectionCapacity capacity) {
        this.capacity = capacity;
    }

    @Override
    public void channelRead(ChannelHandlerContext channel, Object message) {
        if (rejected) {
            ReferenceCountUtil.release(message);
            return;
        }
        ByteBuf bytes = (ByteBuf) message;
        int first = bytes.isReadable() ? bytes.getUnsignedByte(bytes.readerIndex()) : -1;
        if (first == 0 || first == TLS_HANDSHAKE) {
            rejected = true;
            ReferenceCountUtil.release(message);
            log.warn(
                    "{}: closing the connection: the client uses {}",
                    Peer.of(channel.channel(), "HTTP").clientAddress(),
                    first == 0 ? ofKafka("HTTP") : "TLS, but this port expects plain HTTP");
            channel.close();
            return;
        }
        if (first >= 0 && HealthCheckSlots.rejects(channel.channel(), bytes)) {
            rejected = true;
            ReferenceCountUtil.release(message);
            channel.close(); // ConnectionCapacity has logged the reason.
            return;
        }
        if (first >= 0) {
            String client = Peer.of(channel.channel(), "HTTP").clientAddress();
            channel.pipeline().replace(this, "headerGuard", new HttpHeaderGuard(capacity, client));
        }
        channel.fireChannelRead(HealthCheckSlots.withoutKeepAlive(channel.channel(), bytes));
    }

    /** A Kafka request begins with its length, whose first byte is 0. */
    static String ofKafka(String spoken) {
        return "the Kafka protocol, but this port expects " + spoken
                + ". Kafka clients must connect to an address in 'listeners'";
    }
}
