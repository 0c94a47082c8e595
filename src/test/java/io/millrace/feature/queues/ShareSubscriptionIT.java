package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("fault")
class ShareSubscriptionIT {
    @Test
    void succeedsOnlyIfTheGroupHasItsStartOffsets(@TempDir Path home) throws Exception {
        try (FatJarCluster nodes = new FatJarCluster(
                home,
                3,
                Map.of("offsets.topic.num.partitions", "1", "share.coordinator.state.topic.num.partitions", "1"))) {
            nodes.start(1, 2, 3);
            nodes.createTopics(new NewTopic("offline", Map.of(0, List.of(2))));
            HttpProbe http = new HttpProbe(nodes.node(1).http());
            for (String consumer : List.of("one", "two")) {
                assertThat(subscribe(http, "earlier", consumer).status()).isEqualTo(204);
            }
            nodes.node(2).process().kill();
            Await.until(
                    "the partition is offline",
                    () -> !Objects.equals(
                            http.get("/admin/topics/offline")
                                    .json()
                                    .getJsonArray("partitions")
                                    .getJsonObject(0)
                                    .getInteger("leader"),
                            2));
            Await.until(
                    "the coordinators serve",
                    () -> http.get("/admin/groups/earlier/shares").status() == 200);

            long startNanos = System.nanoTime();
            Answer unstarted = subscribe(http, "workers", "one");

            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofSeconds(4));
            assertThat(unstarted.status()).as(unstarted.body()).isEqualTo(503);
            assertThat(unstarted.body()).contains("no start offset");
            assertThat(subscribe(http, "earlier", "three").status()).isEqualTo(204);

            nodes.start(2);
            Await.until(
                    "the subscription succeeds",
                    () -> subscribe(http, "workers", "one").status() == 204);
            http.produceNumbers("offline", 0, 1);
            Await.until(
                    "the record arrives",
                    () -> http.get("/consumers/workers/instances/one/records?timeout=1000")
                            .body()
                            .contains("delivery_count"));
        }
    }

    private static Answer subscribe(HttpProbe http, String group, String consumer) {
        http.post("/consumers/" + group, "{\"type\":\"share\",\"name\":\"" + consumer + "\"}");
        return http.post(
                "/consumers/" + group + "/instances/" + consumer + "/subscription", "{\"topics\":[\"offline\"]}");
    }
}
