package io.millrace.server.bootstrap;

import static io.millrace.server.bootstrap.SmallInstallation.TOPIC;
import static io.millrace.server.bootstrap.SmallInstallation.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.file.LogFiles;
import io.millrace.testkit.Await;
import io.millrace.testkit.CommittedReader;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stopped standalone broker has set aside one of two logs of its only partition. */
class OfflineCommandsTest {
    private final Path home;
    private final SmallInstallation broker;
    private final Path stray;

    OfflineCommandsTest(@TempDir Path home) {
        this.home = home;
        this.broker = new SmallInstallation(home);
        this.stray = broker.b.resolve("orders-0.1-stray");
    }

    @BeforeEach
    void setALogAside() throws IOException {
        broker.start();
        broker.http().createTopic(TOPIC, 1);
        broker.produce(TOPIC, 0, "first");
        broker.close();
        SmallInstallation.copy(broker.a.resolve("orders-0"), home.resolve("copy"));
        broker.start();
        broker.produce(TOPIC, 0, "second");
        broker.close();
        Files.move(home.resolve("copy"), broker.b.resolve("orders-0"));
        broker.start();
        broker.close();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void inspectExplainsAllDirectoriesFromThePrimaryOne() throws Exception {
        SmallInstallation.delete(broker.a.resolve("orders-0"));

        String text = run(0, "inspect", broker.a.toString());

        assertThat(text)
                .contains(
                        stray.toString(), "two log directories", "would start", "'millrace partition elect --unclean'");
        JsonObject json = new JsonObject(run(0, "inspect", broker.a + "," + broker.b, "--json"));
        assertThat(json.getJsonArray("directories")).hasSize(2);
        assertThat(json.getJsonObject("startup").getJsonArray("offline_partitions"))
                .containsExactly("orders-0");
    }

    @Test
    void inspectReportsAShortLogAsALossOnlyWithoutAWriteAheadLog() throws Exception {
        Files.delete(broker.a.resolve(".kafka_cleanshutdown"));
        Path segment = LogFiles.of(broker.a.resolve("orders-0"), 0, LogFiles.RECORDS);
        Files.copy(stray.resolve(segment.getFileName()), segment, StandardCopyOption.REPLACE_EXISTING);
        assertThat(run(0, "inspect", broker.a.toString()))
                .contains("orders-0 may be lost")
                .doesNotContain("write-ahead log");

        Files.write(broker.a.resolve("millrace-wal.0"), new byte[64 << 10]);

        assertThat(run(0, "inspect", broker.a.toString()))
                .contains("It replays the write-ahead log in " + broker.a)
                .doesNotContain("may be lost");
    }

    @Test
    void recoversALogAsANewTopic() throws Exception {
        String[] recover = {
            "log-dir", "recover", stray.toString(), "--data", broker.a.toString(), "--as", "found", "--yes"
        };

        run(0, recover);

        broker.start();
        assertThat(broker.read("found", 0)).containsExactly("first");
        assertThat(broker.produce("found", 0, "next")).hasValue(1);
        assertThat(broker.read(TOPIC, 0)).containsExactly("first", "second");
    }

    @Test
    void aRecoveredTopicEndsOldTransactionsAndStoresAProducersFirstBatch() throws Exception {
        broker.start();
        assertThat(broker.produce(TOPIC, 0, firstBatchOfAProducer("old"))).hasValue(2);
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrap(), "transactional.id", "open"),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(TOPIC, "uncommitted")).get();
        producer.close(Duration.ZERO);
        broker.close();
        SmallInstallation.delete(stray);
        SmallInstallation.copy(broker.a.resolve("orders-0"), broker.b.resolve("orders-0"));
        broker.start();
        broker.close();
        Path copy = Files.exists(stray) ? stray : broker.a.resolve(stray.getFileName());

        run(0, "log-dir", "recover", copy.toString(), "--data", broker.a.toString(), "--as", "found", "--yes");

        broker.start();
        OptionalLong offset = Await.until(
                "the old transaction has ended",
                Await.PATIENCE,
                () -> broker.produce("found", 0, firstBatchOfAProducer("new")),
                OptionalLong::isPresent);
        assertThat(offset).as("the offset after the abort marker").hasValue(5);
        assertThat(CommittedReader.read(broker.bootstrap(), "found", 1))
                .containsExactly("first", "second", "old", "new");
    }

    private static MemoryRecords firstBatchOfAProducer(String value) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE,
                7_000,
                (short) 0,
                0,
                new SimpleRecord(System.currentTimeMillis(), value.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void recoversNothingUnderANameInUseOrBesideARunningBroker() throws Exception {
        assertThat(run(
                        1,
                        "log-dir",
                        "recover",
                        stray.toString(),
                        "--data",
                        broker.a.toString(),
                        "--as",
                        TOPIC,
                        "--yes"))
                .contains("is in use");
        assertThat(run(1, "log-dir", "recover", stray.toString(), "--as", "found", "--yes"))
                .contains("--data");
        broker.start();

        String error =
                run(1, "log-dir", "recover", stray.toString(), "--data", broker.a.toString(), "--as", "found", "--yes");

        assertThat(error).contains("Another process");
        assertThat(stray).isDirectory();
    }
}
