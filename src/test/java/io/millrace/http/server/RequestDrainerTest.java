package io.millrace.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A server that refuses everything before it has read it. */
class RequestDrainerTest {
    private static final int REST_BYTES = 1 << 20;
    /** More than fits into the buffers of two sockets. */
    private static final int ENDLESS_BYTES = 256 << 20;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private Socket connect(long patienceMs) throws IOException {
        int port = vertx.createHttpServer()
                .requestHandler(request -> refuse(request, patienceMs))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) Await.PATIENCE.toMillis());
        return socket;
    }

    private void refuse(HttpServerRequest request, long patienceMs) {
        RequestDrainer.after(vertx, request, new RequestDrainer.Bounds(REST_BYTES, patienceMs));
        ClosingResponse.mark(request.response()).setStatusCode(403).end("no");
    }

    private static void send(Socket socket, String head) throws IOException {
        OutputStream out = socket.getOutputStream();
        out.write((head + "\r\nHost: localhost\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }

    private static String everything(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }

    @Test
    void closesTheConnectionBehindALastAnswer() throws IOException {
        try (Socket socket = connect(Await.PATIENCE.toMillis() * 2)) {
            send(socket, "GET / HTTP/1.1");

            assertThat(everything(socket)).startsWith("HTTP/1.1 403").endsWith("no");
        }
    }

    @Test
    void hearsOutAClientThatReadsTheAnswerAfterItsBody() throws IOException {
        try (Socket socket = connect(Await.PATIENCE.toMillis() * 2)) {
            send(socket, "POST / HTTP/1.1\r\nContent-Length: " + REST_BYTES);
            socket.getOutputStream().write(new byte[REST_BYTES]);

            assertThat(everything(socket)).startsWith("HTTP/1.1 403").endsWith("no");
        }
    }

    @Test
    void doesNotWaitForABodyThatNeverComes() throws IOException {
        try (Socket socket = connect(100)) {
            send(socket, "POST / HTTP/1.1\r\nContent-Length: 10");

            assertThat(everything(socket)).startsWith("HTTP/1.1 403").endsWith("no");
        }
    }

    @Test
    void takesNoEndlessBody() throws IOException {
        try (Socket socket = connect(Await.PATIENCE.toMillis() * 2)) {
            send(socket, "POST / HTTP/1.1\r\nContent-Length: " + ENDLESS_BYTES);

            assertThat(sentBytes(socket)).isLessThan(ENDLESS_BYTES);
        }
    }

    private static int sentBytes(Socket socket) {
        byte[] chunk = new byte[1 << 20];
        int sent = 0;
        try {
            for (; sent < ENDLESS_BYTES; sent += chunk.length) {
                socket.getOutputStream().write(chunk);
            }
        } catch (IOException closed) {
            return sent;
        }
        return sent;
    }
}
