package io.millrace.feature.mirror.cli;

import static io.millrace.feature.mirror.cli.TwoClusters.run;
import static io.millrace.feature.mirror.cli.TwoClusters.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.mirror.cli.failback.FailbackReplicator;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records that only the source has after a cut-over are reported, however they got there. */
@Tag("slow")
class LeftBehindTest {
    private final Path dir;

    LeftBehindTest(@TempDir Path dir) {
        this.dir = dir;
    }

    private static KafkaProducer<String, String> openTransaction(TwoClusters both, String id) throws Exception {
        KafkaProducer<String, String> producer = Clients.producer(
                both.east.bootstrap(), Map.of("transactional.id", id, "transaction.timeout.ms", "600000"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", id)).get();
        return producer;
    }

    private static void awaitAlert(TwoClusters both) {
        Await.until(
                "it is an alert",
                () -> both.west.http().get("/admin/alerts").body().contains("mirror_records_left_behind"));
    }

    private static void writeBack(TwoClusters both, FailbackReplicator back, String value) throws Exception {
        send(both.west, 0, value);
        Await.until("it went back", () -> back.step() > 0);
    }

    @Test
    void waitsForOpenTransactionsAndReportsOneThatOnlyTheSourceCommits() throws Exception {
        try (TwoClusters both = new TwoClusters(dir);
                KafkaProducer<String, String> aborted = openTransaction(both, "aborted");
                KafkaProducer<String, String> committed = openTransaction(both, "committed")) {
            both.migrate("");
            run(both.west, "migrate --cut-over --wait 0s --quiet-period 0s")
                    .fails("A transaction is open in orders-0 at the source, from offset 0");
            run(both.west, "mirror promote --all -y --skip-checks producers")
                    .succeeds("may still commit it at the source");
            aborted.abortTransaction();
            assertThat(both.verify("").fails("may still commit it").output()).doesNotContain("has up to");

            committed.commitTransaction();

            awaitAlert(both);
            both.verify("").fails("orders-0 has up to 1 record at the source");
            run(both.west, "mirror back -y --finish --quiet-period 0s --to " + both.east.bootstrap())
                    .fails("aborted here and committed at the source");
        }
    }

    @Test
    void findsNoDifferenceAfterBothClustersAbortedATransaction() throws Exception {
        try (TwoClusters both = new TwoClusters(dir);
                KafkaProducer<String, String> producer = openTransaction(both, "aborted")) {
            both.migrate("");
            run(both.west, "mirror failover --all -y").succeeds();

            producer.abortTransaction();

            Await.untilAsserted("the outcome is known", () -> both.verify("").succeeds("no differences"));
        }
    }

    @Test
    void reportsOtherProducersAfterAndBetweenTheRecordsThatWentBack() throws Exception {
        try (TwoClusters both = new TwoClusters(dir)) {
            send(both.east, 0, "shared");
            both.migrate("");
            both.cutOver();
            String finish = "mirror back -y --finish --quiet-period 0s --to " + both.east.bootstrap();
            try (FailbackReplicator back = new FailbackReplicator(
                    Map.of("bootstrap.servers", both.west.bootstrap()),
                    Map.of("bootstrap.servers", both.east.bootstrap()))) {
                back.begin(Set.of(TwoClusters.ORDERS));
                writeBack(both, back, "a");
                Await.untilAsserted(
                        "its own records do not count", () -> both.verify("").succeeds());

                send(both.east, 0, "stray");
                both.verify("").fails("orders-0 has up to 1 record at the source");
                awaitAlert(both);

                writeBack(both, back, "b");
                writeBack(both, back, "c");
            }

            both.verify("").fails("orders-0 has up to 1 record at the source");
            run(both.west, finish).fails("Another producer wrote to orders-0");
            send(both.east, 0, "stray");
            run(both.west, finish).fails("starting at offset 8");
        }
    }

    @Test
    void finishesNoRollbackOverPartitionsAndTopicsThatOnlyTheSourceHas() throws Exception {
        try (TwoClusters both = new TwoClusters(dir)) {
            send(both.east, 0, "shared");
            both.migrate("--exclude-topics refunds");
            both.cutOver();
            both.eastAdmin
                    .createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            send(both.east, 1, "stray");
            both.east.http().createTopic("refunds", 1);
            both.east.http().produceNumbers("refunds", 0, 1);

            run(both.west, "mirror back -y --finish --quiet-period 0s --to " + both.east.bootstrap())
                    .fails(
                            "orders has 1 partition here and 2 at the source",
                            "orders-1 exists only at the source",
                            "warning (topics): refunds has records");
        }
    }
}
