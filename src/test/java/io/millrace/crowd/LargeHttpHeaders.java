package io.millrace.crowd;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import java.net.Socket;
import java.net.SocketException;
import java.util.Locale;

/** HTTP clients that send 90 KB of headers and stay connected: half of them never finish the request. */
final class LargeHttpHeaders implements Crowd {
    private static final String HEADERS =
            "GET /health/live HTTP/1.1\r\nHost: 127.0.0.1\r\nCookie: " + "x".repeat(90_000);

    private final int clients;

    LargeHttpHeaders(int clients) {
        this.clients = clients;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        try (CrowdSockets sockets = new CrowdSockets(cluster, 1)) {
            long earlierRejections = sockets.metric("millrace_connections_rejected_total");
            int resets = 0;
            for (int i = 0; i < clients; i++) {
                Socket socket = sockets.open(http.uri().getPort());
                try {
                    socket.getOutputStream().write((i % 2 == 0 ? HEADERS : HEADERS + "\r\n\r\n").getBytes(US_ASCII));
                } catch (SocketException closedByBroker) {
                    resets++;
                }
            }

            long rejections = Await.until(
                    "the broker closes connections",
                    Await.PATIENCE,
                    () -> sockets.metric("millrace_connections_rejected_total") - earlierRejections,
                    count -> count >= clients - 250);
            assertThat(resets).isLessThan(clients - 100);
            assertThat(http.get("/health/live").status()).isEqualTo(200);
            return String.format(
                    Locale.ROOT,
                    "%,d HTTP clients sent 90 KB of headers; at least %,d were disconnected",
                    clients,
                    rejections);
        }
    }

    /** Large headers work when the memory is free. */
    @Override
    public void verify(CrowdCluster cluster) {
        HttpProbe http = new HttpProbe(cluster.node(1).http());
        assertThat(http.send("GET", "/health/live", "", "", "Cookie", "x".repeat(90_000))
                        .status())
                .isEqualTo(200);
    }
}
