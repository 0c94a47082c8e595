package io.millrace.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.InstalledFeatures;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;

/** HTTP consumers, searches and schemas under ever new names, and connections that are dropped midway. Owned by one activity. */
final class HttpClients {
    static final String TOPIC = "http";

    private final AgeingCluster cluster;

    HttpClients(AgeingCluster cluster) {
        this.cluster = cluster;
    }

    void round(long number, Random random) throws IOException {
        int broker = cluster.anyLastingId(random);
        String name = "http-" + number;
        cluster.http(broker, "POST", "/api/v1/topics/" + TOPIC + "/records", Long.toString(number));
        consume(broker, name, random.nextBoolean());
        cluster.http(broker, "GET", "/topics/" + TOPIC + "/search?order=newest&limit=1&filter=offset%3E" + number, "");
        if (InstalledFeatures.contains("schemas")) {
            register(broker, name);
        }
        drop(broker, "/api/v1/topics/" + TOPIC + "/records", "text/event-stream");
        drop(broker, "/no/such/path/" + name, "*/*");
        drop(broker, "/topics/" + name, "*/*");
    }

    /** An instance that is not deleted times out. */
    private void consume(int broker, String group, boolean deletes) {
        String instance = "/consumers/" + group + "/instances/one";
        cluster.http(
                broker,
                "POST",
                "/consumers/" + group,
                JsonObject.of("name", "one", "format", "binary", "auto.offset.reset", "earliest")
                        .encode());
        cluster.http(
                broker,
                "POST",
                instance + "/subscription",
                JsonObject.of("topics", List.of(TOPIC)).encode());
        Await.until(
                group + " gets records",
                () -> !cluster.http(broker, "GET", instance + "/records?timeout=1000&max_bytes=1000", "")
                        .array()
                        .isEmpty());
        if (deletes) {
            cluster.http(broker, "DELETE", instance, "");
        }
    }

    private void register(int broker, String subject) {
        String schema = JsonObject.of("type", "fixed", "name", subject.replace('-', '_'), "size", 1)
                .encode();
        cluster.http(
                broker,
                "POST",
                "/subjects/" + subject + "/versions",
                JsonObject.of("schema", schema).encode());
        cluster.http(broker, "DELETE", "/subjects/" + subject, "");
        cluster.http(broker, "DELETE", "/subjects/" + subject + "?permanent=true", "");
    }

    /** Sends a request on a new connection, and resets that after the first byte of the response. */
    private void drop(int broker, String path, String accept) throws IOException {
        URI server = URI.create(cluster.node(broker).http());
        try (Socket socket = new Socket(server.getHost(), server.getPort())) {
            socket.setSoTimeout((int) Await.PATIENCE.toMillis());
            socket.setSoLinger(true, 0);
            String request = "GET %s HTTP/1.1\r\nHost: %s\r\nAccept: %s\r\nAuthorization: %s\r\n\r\n"
                    .formatted(path, server.getAuthority(), accept, AgeingCluster.basic(AgeingCluster.OPERATOR));
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            assertThat(socket.getInputStream().read()).isEqualTo('H');
        }
    }
}
