package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.WireSocket;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients of HTTP that are gone before the records come which they asked for. */
@Tag("slow")
class HttpLostAnswersTest {
    /** Less than locks last unless told, and than the polls wait. */
    private static final Duration SOON = Duration.ofSeconds(15);

    private static HttpNode node;
    private static HttpProbe http;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        node = HttpNode.start(home.resolve("data"));
        http = node.http();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void produce(String topic, String value) {
        http.postKafka("/topics/" + topic, "text", "{\"records\":[{\"value\":\"" + value + "\"}]}");
    }

    private static String consumer(String group, String name, String more) {
        http.post("/consumers/" + group, "{\"name\":\"" + name + "\",\"format\":\"text\"" + more + "}");
        String consumer = "/consumers/" + group + "/instances/" + name;
        assertThat(http.post(consumer + "/subscription", "{\"topics\":[\"" + group + "\"]}")
                        .status())
                .isEqualTo(204);
        return consumer;
    }

    private static List<String> poll(String consumer) {
        List<String> values = new ArrayList<>();
        Await.until("records come to " + consumer, SOON, () -> {
            http.get(consumer + "/records?timeout=500")
                    .array()
                    .forEach(record -> values.add(((JsonObject) record).getString("value")));
            return !values.isEmpty();
        });
        return values;
    }

    private static void pollAndGo(String consumer) throws IOException {
        try (WireSocket gone = new WireSocket(http.uri().getPort())) {
            gone.sendRaw(("GET " + consumer + "/records?timeout=60000 HTTP/1.1\r\nHost: localhost\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
        }
    }

    @Test
    @RequiresFeature("queues")
    void aShareConsumerLeavesItsRecordsToOthers() throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            AlterConfigOp earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "jobs"), List.of(earliest)))
                    .all()
                    .get();
        }
        http.createTopic("jobs", 1);
        produce("jobs", "before");
        String gone = consumer("jobs", "gone", ",\"type\":\"share\"");
        assertThat(poll(gone)).containsExactly("before");
        String other = consumer("jobs", "other", ",\"type\":\"share\"");

        assertReadsOn("jobs", gone, other);
    }

    /**
     * At least one of three records comes soon to who reads on. An answer that is written before the node hears of the end counts as
     * delivered, since nothing tells it from one that was read.
     */
    private static void assertReadsOn(String topic, String gone, String reader) throws IOException {
        for (int time = 0; time < 3; time++) {
            pollAndGo(gone);
            produce(topic, "after " + time);
            if (comesSoon(reader, "after " + time)) {
                return;
            }
        }
        throw new AssertionError("no record came to " + reader + " that " + gone + " waited for");
    }

    private static boolean comesSoon(String reader, String value) {
        long deadlineNanos = System.nanoTime() + SOON.toNanos();
        while (System.nanoTime() < deadlineNanos) {
            HttpProbe.Answer answer = http.get(reader + "/records?timeout=500");
            if (answer.status() == 200 && answer.body().contains(value)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void aConsumerReadsOnWhereItsClientHasSeenRecords() throws Exception {
        http.createTopic("events", 1);
        produce("events", "before");
        String consumer = consumer("events", "c", ",\"auto.offset.reset\":\"earliest\"");
        assertThat(poll(consumer)).containsExactly("before");

        assertReadsOn("events", consumer, consumer);
    }
}
