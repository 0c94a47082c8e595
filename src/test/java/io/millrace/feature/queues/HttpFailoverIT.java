package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A queue and a group's stream lose no record when the coordinator of both, which also leads a partition, is killed. */
@Tag("fault")
class HttpFailoverIT {
    private static final String TOPIC = "/api/v1/topics/orders/";
    private static final int RECORDS = 60;

    private final Set<String> accepted = new HashSet<>();
    private final List<String> redeliveredAfterAccept = new ArrayList<>();

    @Test
    void continueOnTheOtherBrokers(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(
                home,
                3,
                Map.of("offsets.topic.num.partitions", "1", "share.coordinator.state.topic.num.partitions", "3"))) {
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic("orders", 3, (short) 3));
            HttpProbe first = new HttpProbe(cluster.node(1).http());
            first.produceNumbers("orders", 0, RECORDS / 2);
            Await.until("the queue delivers", () -> receiveAndAccept(first, first) >= 10);
            int coordinator = first.get("/admin/topics/__consumer_offsets")
                    .json()
                    .getJsonArray("partitions")
                    .getJsonObject(0)
                    .getInteger("leader");
            HttpProbe one = new HttpProbe(cluster.node(coordinator % 3 + 1).http());
            HttpProbe other =
                    new HttpProbe(cluster.node((coordinator + 1) % 3 + 1).http());
            try (EventStream stream = new EventStream(one.uri() + TOPIC + "stream?group=billing", "")) {
                stream.take("start", 1);

                cluster.node(coordinator).process().kill();

                Await.until("the queue is drained", () -> receiveAndAccept(one, other) == RECORDS / 2);
                Await.until(
                        "all partitions have a leader",
                        () -> IntStream.range(0, 3)
                                .allMatch(partition -> one.get("/topics/orders/partitions/" + partition + "/offsets")
                                                .status()
                                        == 200));
                one.produceNumbers("orders", RECORDS / 2, RECORDS);
                Await.until("the queue delivers new records", () -> receiveAndAccept(other, one) == RECORDS);
                assertThat(redeliveredAfterAccept).isEmpty();
                Set<String> streamed = new HashSet<>();
                while (streamed.size() < RECORDS) {
                    EventStream.Event event = stream.take("message", 1).get(0);
                    streamed.add(event.fields().getString("value"));
                    assertThat(post(other, "groups/billing/commit", JsonObject.of("id", event.id()))
                                    .status())
                            .isEqualTo(200);
                }
                assertThat(other.get("/admin/groups/billing/lag").json().getLong("lag"))
                        .isZero();
            }
        }
    }

    /** Returns the number of records accepted so far. */
    private int receiveAndAccept(HttpProbe receiver, HttpProbe acceptor) {
        Answer received = post(receiver, "queues/workers/receive?max_records=10&wait_ms=500", new JsonObject());
        for (Object each : received.json().getJsonArray("records")) {
            JsonObject record = (JsonObject) each;
            String value = record.getString("value");
            if (accepted.contains(value)) {
                redeliveredAfterAccept.add(value);
            }
            if (post(acceptor, "queues/workers/accept", JsonObject.of("receipts", List.of(record.getString("receipt"))))
                            .status()
                    == 200) {
                accepted.add(value);
            }
        }
        return accepted.size();
    }

    private static Answer post(HttpProbe http, String path, JsonObject body) {
        return Await.until(
                path + " has an outcome",
                Await.PATIENCE,
                () -> http.post(TOPIC + path, body.encode()),
                answer -> answer.status() < 500);
    }
}
