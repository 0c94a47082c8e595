package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/** Non-blocking connections to brokers, which one thread serves with one write and one read per request. Confined to that thread. */
final class Connections implements AutoCloseable {
    private static final int INITIAL_INPUT_BYTES = 4 << 10;

    private final Selector selector = Selector.open();

    /** Receives the responses of one connection in order. */
    interface Receiver {
        /** The response has no length field, and is valid only during the call. */
        void received(Connection connection, ByteBuffer response) throws IOException;
    }

    Connections() throws IOException {}

    Connection open(InetSocketAddress broker, Receiver receiver) throws IOException {
        SocketChannel socket = SocketChannel.open(broker);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        Connection connection = new Connection(socket, socket.register(selector, SelectionKey.OP_READ), receiver);
        connection.key.attach(connection);
        return connection;
    }

    /** Serves the connections that are ready, or that become ready within the timeout. */
    void poll(long timeoutMs) throws IOException {
        if (timeoutMs == 0) {
            selector.selectNow();
        } else {
            selector.select(timeoutMs);
        }
        for (SelectionKey key : selector.selectedKeys()) {
            Connection connection = (Connection) key.attachment();
            if (key.isWritable()) {
                connection.write();
            }
            if (key.isReadable()) {
                connection.read();
            }
        }
        selector.selectedKeys().clear();
    }

    /** Serves the connections until the outstanding responses have arrived. */
    void drain(BooleanSupplier done) throws IOException {
        long deadlineNanos = System.nanoTime() + Await.PATIENCE.toNanos();
        while (!done.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IOException("responses are still outstanding after " + Await.PATIENCE.toSeconds() + " s");
            }
            poll(100);
        }
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }

    /** One socket. The caller limits the requests in flight. */
    static final class Connection {
        private final SocketChannel socket;
        private final SelectionKey key;
        private final Receiver receiver;
        private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
        private ByteBuffer input = ByteBuffer.allocateDirect(INITIAL_INPUT_BYTES);

        private Connection(SocketChannel socket, SelectionKey key, Receiver receiver) {
            this.socket = socket;
            this.key = key;
            this.receiver = receiver;
        }

        /** Does not modify {@code frame}, so it can be sent any number of times. */
        void send(ByteBuffer frame) throws IOException {
            unsent.add(frame.duplicate());
            if (unsent.size() == 1) {
                write();
            }
        }

        private void write() throws IOException {
            for (ByteBuffer next = unsent.peek(); next != null; next = unsent.peek()) {
                socket.write(next);
                if (next.hasRemaining()) {
                    break;
                }
                unsent.remove();
            }
            key.interestOps(unsent.isEmpty() ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        }

        private void read() throws IOException {
            if (socket.read(input) < 0) {
                throw new EOFException("the broker at " + socket.getRemoteAddress() + " closed the connection");
            }
            input.flip();
            while (input.remaining() >= Integer.BYTES
                    && input.remaining() - Integer.BYTES >= input.getInt(input.position())) {
                int length = input.getInt();
                receiver.received(this, input.slice(input.position(), length));
                input.position(input.position() + length);
            }
            input.compact();
            if (!input.hasRemaining()) {
                input = ByteBuffer.allocateDirect(2 * input.capacity()).put(input.flip());
            }
        }
    }
}
