package io.millrace.feature.mirror.cli;

import static io.millrace.feature.mirror.cli.TwoClusters.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mirror copies the state of each job in a queue. */
@Tag("slow")
@RequiresFeature("queues")
class MirroredQueuesTest {
    private static final long HOUR_MS = 3_600_000;

    private final TwoClusters both;
    private final Jobs east;
    private final Jobs west;

    MirroredQueuesTest(@TempDir Path dir) throws Exception {
        both = new TwoClusters(dir, "share.coordinator.state.topic.num.partitions", "1");
        east = new Jobs(both.east.http(), "mailer");
        west = new Jobs(both.west.http(), "mailer");
    }

    @AfterEach
    void stop() {
        both.close();
    }

    private void link(String topics) {
        run(both.west, "mirror create main -y --topics " + topics + " --from " + both.east.bootstrap())
                .succeeds();
    }

    private void verify() {
        run(both.west, "mirror verify main --wait 60s").succeeds();
    }

    /** Unlike an HTTP worker, this consumer leaves its group at once. */
    private void acceptAllButTheFirst(String group, int count) throws Exception {
        TwoClusters.configure(both.eastAdmin, ConfigResource.Type.GROUP, group, "share.auto.offset.reset", "earliest");
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                both.east.bootstrap(),
                "group.id",
                group,
                "share.acknowledgement.mode",
                "explicit");
        try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            Set<Long> seen = new HashSet<>();
            Await.until("all are acknowledged", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(job -> {
                    seen.add(job.offset());
                    consumer.acknowledge(job, job.offset() == 0 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                });
                consumer.commitSync();
                return seen.size() == count;
            });
        }
    }

    @Test
    void copiesDelaysThatFillSeveralPages() {
        int count = 13_000;
        for (int from = 0; from < count; from += 500) {
            east.http().produceNumbers("orders", from, from + 500);
            List<JsonObject> jobs = east.receive(500);
            east.delay(jobs, offset -> offset % 2 == 0, HOUR_MS);
            east.accept(jobs, offset -> offset % 2 == 1);
        }
        link("*");
        verify();

        run(both.west, "mirror failover --all -y").succeeds();

        assertThat(west.counts().getMap())
                .containsEntry("delayed", count / 2)
                .containsEntry("done", count / 2)
                .containsEntry("waiting", 0);
    }

    @Test
    void reportsJobsThatWereCompletedBehindTheStartOffsetUntilTheyAreCopied() {
        east.http().produceNumbers("orders", 0, 10);
        List<JsonObject> jobs = east.receive(10);
        east.delay(jobs, offset -> offset == 0, HOUR_MS);
        link("*");
        verify();
        assertThat(west.counts().getMap()).containsEntry("waiting", 9);
        run(both.west, "mirror pause main").succeeds();
        verify();

        east.accept(jobs, offset -> offset > 0);

        both.verify("main").fails("share group mailer in orders-0");
        run(both.west, "mirror resume main").succeeds();
        verify();
        assertThat(west.counts().getMap()).containsEntry("waiting", 0).containsEntry("done", 9);
    }

    @Test
    void followsARedriveThatLowersTheStartOffsetAndNamesADlqThatIsNotMirrored() {
        east.http().produceNumbers("orders", 0, 3);
        List<JsonObject> jobs = east.receive(3);
        east.accept(jobs, offset -> offset > 0);
        east.finish("reject", jobs, offset -> offset == 0, new JsonObject());
        Await.until("it has failed", () -> east.failed().size() == 1);
        link("orders");
        both.verify("main").fails("dlq.queue.mailer");
        run(both.west, "mirror update main --topics orders,dlq.*").succeeds();
        verify();
        assertThat(west.counts().getMap()).containsEntry("failed", 1);

        east.post("redrive", JsonObject.of("all", true));

        verify();
        run(both.west, "mirror failover --all -y").succeeds();
        assertThat(Jobs.offsets(west.receive(1))).containsExactly(0L);
        assertThat(west.failed()).isEmpty();
    }

    @Test
    void keepsTheStateOfWorkersThatHaveMovedEarly() {
        east.http().produceNumbers("orders", 0, 5);
        east.delay(east.receive(5), offset -> offset == 0, HOUR_MS);
        link("*");
        verify();

        west.accept(west.receive(4), offset -> true);

        both.verify("main").fails("have moved here");
        assertThat(west.counts().getMap()).containsEntry("done", 4);
    }

    @Test
    void forgetsTheStateOfTruncatedJobsInAFailback() throws Exception {
        east.http().produceNumbers("orders", 0, 4);
        link("*");
        verify();
        run(both.west, "mirror failover --all -y").succeeds();
        east.http().produceNumbers("orders", 4, 8);
        west.http().produceNumbers("orders", 100, 104);
        Jobs onlyEast = new Jobs(east.http(), "audit");
        acceptAllButTheFirst(east.group(), 8);
        acceptAllButTheFirst(onlyEast.group(), 8);
        List<JsonObject> jobs = west.receive(8);
        west.delay(jobs, offset -> offset == 1, HOUR_MS);
        west.accept(jobs, offset -> offset == 0 || offset == 5);

        run(both.east, "mirror reverse back -y --from " + both.west.bootstrap()).succeeds();

        run(both.east, "mirror failover --all -y").succeeds();
        assertThat(Jobs.offsets(east.receive(5))).containsExactly(2L, 3L, 4L, 6L, 7L);
        assertThat(Jobs.offsets(onlyEast.receive(5))).containsExactly(0L, 4L, 5L, 6L, 7L);
    }
}
