package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Clients that wait for records, on a node with memory for the records of two. */
@TestInstance(Lifecycle.PER_CLASS)
class HttpWaitingTest {
    private static final int CLIENTS = 8;

    private final Path dir;
    private HttpNode node;
    private HttpProbe http = new HttpProbe("");

    HttpWaitingTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @BeforeAll
    void start() throws Exception {
        node = HttpNode.start(dir, "http.max.buffered.bytes", Integer.toString(2 << 20));
        http = node.http();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private BufferedReader follow(String topic) throws IOException {
        URLConnection connection =
                URI.create(http.uri() + "/topics/" + topic + "/stream").toURL().openConnection();
        connection.setReadTimeout((int) Await.PATIENCE.toMillis());
        return new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
    }

    private static String firstRecord(BufferedReader events) throws IOException {
        String line = events.readLine();
        while (!line.startsWith("data: ")) {
            line = events.readLine();
        }
        return line;
    }

    private void produceOne(String topic) {
        assertThat(http.postKafka("/topics/" + topic, "json", "{\"records\":[{\"value\":7}]}")
                        .body())
                .contains("\"offset\":0");
    }

    @Test
    void streamsThatWaitLeaveTheMemoryToOthers() throws Exception {
        http.createTopic("quiet", 1);
        List<BufferedReader> streams = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            BufferedReader stream = follow("quiet");
            assertThat(stream.readLine()).startsWith(":");
            streams.add(stream);
        }

        produceOne("quiet");

        for (BufferedReader stream : streams) {
            assertThat(firstRecord(stream)).contains("\"value\":\"7\"");
            stream.close();
        }
    }

    @Test
    void readsThatWaitLeaveTheMemoryToOthers() throws Exception {
        http.createTopic("awaited", 1);
        List<FutureTask<String>> reads = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            FutureTask<String> read =
                    new FutureTask<>(() -> http.get("/topics/awaited/partitions/0/records?offset=0&timeout=60000")
                            .body());
            new Thread(read).start();
            reads.add(read);
        }

        produceOne("awaited");

        for (FutureTask<String> read : reads) {
            assertThat(read.get()).contains("\"value\":7");
        }
    }
}
