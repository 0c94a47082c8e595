package io.millrace.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrokerExtension;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.Orders;
import io.millrace.testkit.TestBroker;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application of Kafka Streams that moves to another cluster with its topics: its states come along, and so must its positions. */
@Tag("slow")
@Tag("long")
class StreamsMigrationIT {
    private static final int ROUND = 60;
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @Test
    void goesOnAtAnotherClusterWhereItWas(@TempDir Path home) throws Exception {
        try (TestBroker broker = BrokerExtension.brokerIn(Files.createDirectories(home.resolve("source")), Map.of())) {
            broker.start();
            try (ClientSession session = new ClientSession(broker);
                    HttpNode mirror = HttpNode.start(home.resolve("mirror"))) {
                Orders.Topics topics = new Orders.Topics(
                        session.topic(Orders.PARTITIONS, Map.of("retention.ms", "-1")),
                        session.topic(Orders.PARTITIONS, Map.of("retention.ms", "-1")),
                        session.topic(Orders.PARTITIONS, Map.of("retention.ms", "-1")));
                runUntilDone(new Orders(session.bootstrap(), topics), home, 0, ROUND);

                link(mirror, "source", session.bootstrap());
                try (HttpNode another = HttpNode.start(home.resolve("another"))) {
                    link(mirror, "another", another.bootstrap());
                } // From here on it does not answer, which is nothing to the others.
                HttpProbe.Answer promoted = Await.until(
                        "all is there",
                        PATIENCE,
                        () -> mirror.http().post("/admin/mirrors/source/promote", "{\"skip_checks\": [\"groups\"]}"),
                        answer -> answer.status() != 409);

                assertThat(promoted.status()).as(promoted.body()).isEqualTo(200);
                runUntilDone(new Orders(mirror.bootstrap(), topics), home, ROUND, 2 * ROUND);
            }
        }
    }

    private static void link(HttpNode mirror, String name, String source) {
        JsonObject link =
                new JsonObject().put("name", name).put("source", new JsonObject().put("bootstrap.servers", source));
        HttpProbe.Answer made = mirror.http().post("/admin/mirrors", link.encode());
        assertThat(made.status()).as(made.body()).isEqualTo(200);
    }

    private static void runUntilDone(Orders orders, Path home, int from, int end) throws Exception {
        orders.fill(from, end);
        try (ChildProcess instance = orders.start(home, from, "group.protocol=streams")) {
            try {
                Await.until(
                        "all results are there",
                        PATIENCE,
                        () -> orders.results().equals(Orders.expected(end)));
            } catch (AssertionError wrong) {
                throw new AssertionError(instance.story(), wrong);
            }
            instance.terminate(PATIENCE);
        }
    }
}
