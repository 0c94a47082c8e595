package io.millrace.crowd;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpProbe;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** HTTP clients that each produce a 900 KB record at the same moment. Each must be stored or rejected with 503. */
final class LargeHttpBodies implements Crowd {
    private static final String TOPIC = "http-bodies";

    private final int clients;
    private final AtomicInteger stored = new AtomicInteger();

    LargeHttpBodies(int clients) {
        this.clients = clients;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, 1, Map.of());
        String body = "{\"records\":[{\"value\":\"" + "x".repeat(900_000) + "\"}]}";
        byte[] request = ("POST /topics/" + TOPIC + " HTTP/1.1\r\nHost: 127.0.0.1\r\n"
                        + "Content-Type: application/vnd.kafka.json.v2+json\r\n"
                        + "Content-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(US_ASCII);
        int port = new HttpProbe(cluster.node(1).http()).uri().getPort();
        try (CrowdSockets sockets = new CrowdSockets(cluster, 1)) {
            List<Socket> opened = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                opened.add(sockets.open(port));
            }
            CrowdSockets.atOnce(clients, index -> {
                Socket socket = opened.get(index);
                socket.getOutputStream().write(request);
                String status = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
                assertThat(status).containsAnyOf(" 200 ", " 503 ");
                stored.addAndGet(status.contains(" 200 ") ? 1 : 0);
            });
        }
        assertThat(stored).hasPositiveValue();
        return String.format(
                Locale.ROOT, "%,d of %,d bodies stored, the others rejected with 503", stored.get(), clients);
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        assertThat(cluster.recordCount(TOPIC)).isEqualTo(stored.get());
    }
}
