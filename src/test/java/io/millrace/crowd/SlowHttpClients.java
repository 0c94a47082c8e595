package io.millrace.crowd;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpProbe;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** HTTP clients that request a stream, a page of records or a console file, and read nothing, beside a stream that is read. */
final class SlowHttpClients implements Crowd {
    private static final String TOPIC = "slow-http";
    private static final int BATCHES = 20;
    private static final int RECORDS_PER_BATCH = 100;
    private static final String STREAM = "/topics/" + TOPIC + "/stream?from=earliest";
    private static final List<String> TARGETS = List.of(
            STREAM, STREAM, "/topics/" + TOPIC + "/partitions/0/records?offset=0&max_bytes=1000000", "/openapi.json");

    private final int clients;

    SlowHttpClients(int clients) {
        this.clients = clients;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, 1, Map.of());
        RecordWriter.fill(cluster, TOPIC, BATCHES, RECORDS_PER_BATCH, 200);
        int port = new HttpProbe(cluster.node(1).http()).uri().getPort();
        try (CrowdSockets sockets = new CrowdSockets(cluster, 1)) {
            for (int i = 0; i < clients; i++) {
                get(sockets.open(port), TARGETS.get(i % TARGETS.size()));
            }

            Socket reader = get(sockets.open(port), STREAM);
            long events = new BufferedReader(new InputStreamReader(reader.getInputStream(), US_ASCII))
                    .lines()
                    .filter(line -> line.startsWith("data:"))
                    .limit(BATCHES * RECORDS_PER_BATCH)
                    .count();

            assertThat(events).isEqualTo(BATCHES * RECORDS_PER_BATCH);
            return String.format(
                    Locale.ROOT, "%,d HTTP clients did not read; another stream got all %,d records", clients, events);
        }
    }

    private static Socket get(Socket socket, String target) throws IOException {
        socket.getOutputStream().write(("GET " + target + " HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n").getBytes(US_ASCII));
        return socket;
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        assertThat(cluster.recordCount(TOPIC)).isEqualTo(BATCHES * RECORDS_PER_BATCH);
    }
}
