package io.millrace.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AwaitTest {
    /** More than one, because the HTTP client repeats a GET once by itself. */
    private static final int CLOSED_CONNECTIONS = 4;

    private final AtomicInteger attempts = new AtomicInteger();
    private final HttpServer server;
    private final HttpProbe probe;

    AwaitTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            if (attempts.incrementAndGet() > CLOSED_CONNECTIONS) {
                exchange.sendResponseHeaders(204, -1);
            }
            exchange.close();
        });
        server.start();
        probe = HttpProbe.unvalidated("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void retriesWhileTheServerClosesConnections() {
        Await.until("the server responds", () -> probe.get("/").status() == 204);

        assertThat(attempts).hasValue(CLOSED_CONNECTIONS + 1);
    }

    @Test
    void reportsARefusedConnectionAtTheDeadline() {
        server.stop(0);

        assertThatThrownBy(() -> Await.until(
                        "the server responds",
                        Duration.ofMillis(50),
                        () -> probe.get("/").status() == 204))
                .hasMessageContainingAll("not within PT0.05S: the server responds", "ConnectException")
                .hasCauseInstanceOf(HttpProbe.ConnectionFailure.class);
    }

    @Test
    void doesNotRetryOtherAssertions() {
        AssertionError violation = new AssertionError("the response violates the OpenAPI document");

        assertThatThrownBy(() -> Await.until("the server responds", () -> {
                    throw violation;
                }))
                .isSameAs(violation);
    }
}
