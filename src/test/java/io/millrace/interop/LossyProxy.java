package io.millrace.interop;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Forwards connections to a port on the loopback interface, and can lose the responses. Thread-safe. */
final class LossyProxy implements AutoCloseable {
    private final ServerSocket server;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile boolean losing;

    LossyProxy(int port, int targetPort) throws IOException {
        server = new ServerSocket(port, 100, InetAddress.getLoopbackAddress());
        inBackground(() -> {
            while (!server.isClosed()) {
                Socket client = server.accept();
                inBackground(() -> forward(client, targetPort));
            }
        });
    }

    int port() {
        return server.getLocalPort();
    }

    /** Discards all responses until {@link #disconnect}. Requests still arrive. */
    void loseResponses() {
        losing = true;
    }

    void disconnect() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        losing = false;
    }

    private void forward(Socket client, int targetPort) throws IOException {
        sockets.add(client);
        try (client;
                Socket broker = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
            inBackground(() -> {
                try (client) {
                    copy(broker, client, () -> losing);
                }
            });
            copy(client, broker, () -> false);
        } finally {
            sockets.remove(client);
        }
    }

    /** Once a byte is lost, so are all that follow. */
    private static void copy(Socket from, Socket to, BooleanSupplier loses) throws IOException {
        to.setTcpNoDelay(true);
        InputStream in = from.getInputStream();
        byte[] buffer = new byte[16 << 10];
        boolean lost = false;
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            lost |= loses.getAsBoolean();
            if (!lost) {
                to.getOutputStream().write(buffer, 0, count);
            }
        }
    }

    private interface SocketTask {
        void run() throws IOException;
    }

    private static void inBackground(SocketTask task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException closed) {
                // Every task ends when one of its sockets is closed.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
        disconnect();
    }
}
