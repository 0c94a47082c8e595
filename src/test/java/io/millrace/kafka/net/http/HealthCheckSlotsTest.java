package io.millrace.kafka.net.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.kafka.net.memory.ConnectionCapacity;
import io.millrace.security.tls.SocketPurpose;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HealthCheckSlotsTest {
    private final ConnectionCapacity capacity = new ConnectionCapacity(
            HeapBudget.ofThisJvm().account(HeapUse.CONNECTIONS), 256, () -> 256, new ManualClock(0));
    private final Vertx vertx =
            Vertx.builder().withTransport(new GuardedTransport(capacity)).build();
    private final List<Socket> sockets = new ArrayList<>();
    private final int port;

    HealthCheckSlotsTest() {
        HttpServerOptions options = new HttpServerOptions();
        options.setTcpUserTimeout(SocketPurpose.HTTP.userTimeout());
        port = vertx.createHttpServer(options)
                .requestHandler(request -> request.response().end("welcome"))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        while (capacity.rejections() == 0) {
            capacity.tryAcquire(ConnectionCapacity.Kind.HTTP, "a client");
        }
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        vertx.close().await();
    }

    @Test
    void answersOnlyHealthChecksAtTheConnectionLimit() throws IOException {
        assertThat(get("/health/live")).endsWith("welcome");
        assertThat(get("/topics")).isEmpty();
    }

    @Test
    void aConnectionBeyondTheLimitCannotBeReused() throws IOException {
        Socket socket = connect();

        socket.getOutputStream().write("GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));

        assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                .containsIgnoringCase("connection: close")
                .endsWith("welcome");
    }

    @Test
    void idleConnectionsDoNotKeepAHealthCheckOut() throws IOException {
        for (int i = 0; i < 2 * HealthCheckSlots.SLOTS; i++) {
            connect();
        }

        assertThat(get("/health/live")).endsWith("welcome");
        assertThat(sockets.get(0).getInputStream().read()).isEqualTo(-1);
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        sockets.add(socket);
        return socket;
    }

    private String get(String path) throws IOException {
        Socket socket = connect();
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                        .getBytes(US_ASCII));
        return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
}
