package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each of several nodes writes its events to a partition that any of them may lead. */
class AuditFailoverTest {
    private static final String TRAIL = "__millrace_audit";

    @Test
    void eventsOfEveryNodeArriveAlsoWhenALeaderGoes(@TempDir Path dir) throws Exception {
        Set<String> seen = new HashSet<>();
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir, "audit.to", "topic");
                KafkaConsumer<String, String> reader = Clients.consumer(nodes.bootstrap(), Map.of())) {
            for (int node = 0; node < 3; node++) {
                nodes.http(node).createTopic("before-" + node, 1, 3);
            }
            Await.until(
                    "the trail has all its replicas",
                    () -> nodes.http(0).get("/admin/topics/" + TRAIL).status() == 200);
            nodes.stop(3);
            nodes.http(0).createTopic("after-0", 1, 2);
            nodes.http(1).createTopic("after-1", 1, 2);

            List<TopicPartition> partitions = IntStream.range(0, 3)
                    .mapToObj(number -> new TopicPartition(TRAIL, number))
                    .toList();
            reader.assign(partitions);
            reader.seekToBeginning(partitions);
            Await.untilAsserted("every event is there", () -> {
                reader.poll(Duration.ofMillis(200)).forEach(record -> seen.add(words(record.value())));
                assertThat(seen)
                        .contains(
                                "start 1",
                                "start 2",
                                "start 3",
                                "before-0 1",
                                "before-1 2",
                                "before-2 3",
                                "stop 3",
                                "after-0 1",
                                "after-1 2");
            });
        }
    }

    /** What happened, and on which node. */
    private static String words(String line) {
        try {
            JsonNode event = new JsonMapper().readTree(line);
            String name = event.at("/resources/0/name").asText();
            return (name.isEmpty() ? event.path("activity_name").asText().toLowerCase(Locale.ROOT) : name) + " "
                    + event.at("/unmapped/node").asInt();
        } catch (IOException noJson) {
            throw new AssertionError(line, noJson);
        }
    }
}
