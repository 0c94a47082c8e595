package io.millrace.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.HttpProbe;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy whose broker is killed continues on another one. */
@Tag("fault")
class CopyFailoverIT {
    /** More than one window of a lane. */
    private static final int RECORDS = 40_000;

    @Test
    void storesEachRecordOnceAfterItsBrokerWasKilled(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, 3, Map.of())) {
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic("source", 1, (short) 3), new NewTopic("target", 3, (short) 3));
            Copies first = new Copies(new HttpProbe(cluster.node(1).http()));
            Copies second = new Copies(new HttpProbe(cluster.node(2).http()));
            for (int from = 0; from < RECORDS; from += 2_000) {
                first.http().produceNumbers("source", from, from + 2_000);
            }
            String plan = first.run("source", "target=target&dry_run=true", "").id();
            try (EventStream copy = first.start("source", "target=target&rate=2000", plan)) {
                Await.until("a part is copied", () -> Copies.sent(copy.next()) > 2_000);
                cluster.node(1).process().kill();
            }

            // The plan's ID is the oldest that a client can have.
            Await.until(
                    "the copy is complete",
                    () -> second.run("source", "target=target", plan)
                            .fields()
                            .getString("reason")
                            .equals("end"));

            List<Object> values = second.export("target", "").stream()
                    .map(record -> record.getValue("value"))
                    .toList();
            assertThat(values.size()).isEqualTo(RECORDS);
            assertThat(values.stream().distinct().count()).isEqualTo(RECORDS);
        }
    }
}
