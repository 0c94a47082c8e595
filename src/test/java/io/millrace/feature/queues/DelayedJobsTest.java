package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A long delay keeps its partition loaded, and sets the group's timer far ahead. */
@Tag("slow")
class DelayedJobsTest {
    private static HttpNode node;
    private static HttpProbe http;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        node = HttpNode.start(
                home,
                "group.share.min.record.lock.duration.ms",
                "1000",
                "group.share.min.session.timeout.ms",
                "1000",
                "group.share.session.timeout.ms",
                "2000",
                "group.share.min.heartbeat.interval.ms",
                "100",
                "group.share.heartbeat.interval.ms",
                "200");
        http = node.http();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String path(String queue) {
        return "/api/v1/topics/" + queue + "/queues/" + queue;
    }

    private static JsonObject receive(String queue) {
        return Await.until(
                        "a job arrives",
                        Await.PATIENCE,
                        () -> http.post(path(queue) + "/receive?wait_ms=500", "")
                                .json()
                                .getJsonArray("records", new JsonArray()),
                        records -> !records.isEmpty())
                .getJsonObject(0);
    }

    private static void delayFirstJob(String queue) {
        http.createTopic(queue, 1);
        http.produceNumbers(queue, 0, 1);
        JsonObject release =
                JsonObject.of("receipts", List.of(receive(queue).getString("receipt")), "delay_ms", 3_600_000);
        assertThat(http.post(path(queue) + "/release", release.encode()).status())
                .isEqualTo(200);
    }

    @Test
    void aLaterLockExpiresBeforeTheDelay() {
        delayFirstJob("locks");
        http.send(
                "PATCH",
                "/admin/groups/locks/configs",
                "application/json",
                "{\"configs\":{\"share.record.lock.duration.ms\":\"1000\"}}");
        http.produceNumbers("locks", 1, 2);
        receive("locks");

        JsonObject again = receive("locks");

        assertThat(again.getMap()).containsEntry("offset", 1).containsEntry("delivery_count", 2);
    }

    @Test
    void aJavaConsumerSeesAReset() throws Exception {
        delayFirstJob("reset");

        assertThat(firstPollAfterReset("reset", 0)).containsExactly(0L);
    }

    @Test
    void aJavaConsumerGetsNoJobThatAResetHasSkipped() throws Exception {
        delayFirstJob("skip");
        http.produceNumbers("skip", 1, 5);
        http.produceNumbers("skip", 5, 6);

        assertThat(firstPollAfterReset("skip", 5)).containsExactly(5L);
    }

    private static List<Long> firstPollAfterReset(String queue, long offset) throws Exception {
        List<Long> offsets = new ArrayList<>();
        try (Admin admin = Clients.admin(node.bootstrap());
                KafkaShareConsumer<String, String> consumer =
                        Clients.shareConsumer(node.bootstrap(), Map.of("group.id", queue))) {
            Await.until(
                    "the group is empty",
                    () -> admin.describeShareGroups(List.of(queue)).all().get().values().stream()
                            .allMatch(group -> group.members().isEmpty()));

            admin.alterShareGroupOffsets(queue, Map.of(new TopicPartition(queue, 0), offset))
                    .all()
                    .get();

            consumer.subscribe(List.of(queue));
            Await.until("the job arrives", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> offsets.add(record.offset()));
                return !offsets.isEmpty();
            });
        }
        return offsets;
    }
}
