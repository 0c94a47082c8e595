package io.millrace.feature.mirror.cli;

import static io.millrace.feature.mirror.cli.TwoClusters.WITH_AUTHORIZER;
import static io.millrace.feature.mirror.cli.TwoClusters.allow;
import static io.millrace.feature.mirror.cli.TwoClusters.commit;
import static io.millrace.feature.mirror.cli.TwoClusters.configure;
import static io.millrace.feature.mirror.cli.TwoClusters.run;
import static io.millrace.feature.mirror.cli.TwoClusters.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failover always takes effect, and neither it nor the status reports an unknown loss as none. */
@Tag("slow")
class FailoverTest {
    private final Path dir;

    FailoverTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @Test
    void reportsWhatIsLeftBehindAtAReachableSource() throws Exception {
        try (TwoClusters both = new TwoClusters(dir, WITH_AUTHORIZER)) {
            both.east.http().produceNumbers("orders", 0, 10);
            commit(both.eastAdmin, "billing", 3);
            both.migrate("--with-acls");
            run(both.west, "mirror pause").succeeds();
            both.verify("").succeeds(); // Waits for a sync that began before the pause.
            commit(both.eastAdmin, "billing", 7);
            configure(both.eastAdmin, ConfigResource.Type.TOPIC, "orders", "retention.ms", "86400000");
            both.eastAdmin
                    .createAcls(List.of(allow(ResourceType.TOPIC, "payments", "ann")))
                    .all()
                    .get();
            send(both.east, 0, "late", "late");

            String output = run(both.west, "mirror failover --all -y")
                    .succeeds(
                            "Now writable: orders",
                            "orders-0 has up to 2 records at the source",
                            "Group billing has committed offset 3 in orders-0 here and offset 7",
                            "retention.ms is 604800000 in this cluster and 86400000",
                            "different (acls)",
                            "The clusters differ")
                    .output();

            assertThat(output).doesNotContain("No records were left behind");
            send(both.west, 0, "accepted");
        }
    }

    @Test
    void confirmsACompleteFailoverUntilTheSourceHidesTheTopic() throws Exception {
        try (TwoClusters both = new TwoClusters(dir, WITH_AUTHORIZER)) {
            both.east.http().createTopic("obsolete", 1);
            both.east.http().produceNumbers("orders", 0, 10);
            both.migrate("");
            both.east.http().delete("/admin/topics/obsolete");
            assertThat(both.west
                            .http()
                            .post("/admin/mirrors/migration/promote?dry_run", "{}")
                            .json()
                            .getJsonArray("unknown"))
                    .containsExactly("obsolete");
            assertThat(both.west
                            .http()
                            .post("/admin/mirrors/migration/verify", "{\"topics\": [\"ordres\"]}")
                            .json()
                            .getBoolean("verified"))
                    .as("nothing was compared")
                    .isFalse();

            run(both.west, "mirror failover orders -y")
                    .succeeds("Verified 1 partition: no differences", "No records were left behind");

            both.eastAdmin
                    .createAcls(List.of(allow(ResourceType.TOPIC, "orders", "ann")))
                    .all()
                    .get();
            both.verify("--topics orders").fails("unknown (records): orders is no longer listed");
        }
    }

    @Test
    void takesEffectAndReportsAnUnknownLossIfTheSourceIsUnreachable() throws Exception {
        try (HttpNode west = HttpNode.start(dir.resolve("west"))) {
            try (HttpNode east = HttpNode.start(dir.resolve("east"))) {
                east.http().createTopic("orders", 1);
                east.http().createTopic("refunds", 1);
                east.http().produceNumbers("orders", 0, 10);
                run(west, "migrate -y --from " + east.bootstrap()).succeeds();
            }
            Await.untilAsserted(
                    "the partitions are stalled",
                    () -> assertThat(west.http()
                                    .get("/admin/mirrors/migration")
                                    .json()
                                    .getLong("stalled_partitions"))
                            .isEqualTo(2));

            String output = run(west, "mirror failover orders -y")
                    .succeeds("would lose an unknown number of records", "The data loss is unknown", "unreachable")
                    .output();
            JsonObject response = west.http()
                    .post("/admin/mirrors/migration/promote", "{\"now\": true}")
                    .json();

            assertThat(output).doesNotContain("no differences", "No records were left behind");
            assertThat(response.getJsonArray("promoted")).containsExactly("refunds");
            assertThat(response.getBoolean("verified")).isFalse();
            assertThat(response.getBoolean("source_reachable")).isFalse();
            assertThat(response.getJsonObject("verification").encode()).contains("\"severity\":\"unknown\"");
            send(west, 0, "accepted");
        }
    }

    @Test
    void showsAnUnknownLagForALinkThatCannotMirrorATopic() throws Exception {
        try (TwoClusters both = new TwoClusters(dir)) {
            both.west.http().createTopic("orders", 1);
            both.east.http().produceNumbers("orders", 0, 10);
            run(both.west, "mirror create east -y --from " + both.east.bootstrap())
                    .succeeds();

            Await.untilAsserted(
                    "the lag is unknown",
                    () -> assertThat(run(both.west, "mirror list").output()).containsPattern("unknown +unknown +1 "));
        }
    }
}
