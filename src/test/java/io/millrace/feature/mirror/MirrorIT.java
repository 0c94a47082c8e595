package io.millrace.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrokerExtension;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Topics of the broker under test, which may be Apache Kafka, mirrored by a node of ours in this process. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
@NullUnmarked // A response that lacks what a test looks up should fail that test.
class MirrorIT {
    private static final int PARTITIONS = 3;

    private final Path dir;

    MirrorIT(@TempDir Path dir) {
        this.dir = dir;
    }

    private static void link(HttpNode mirror, ClientSession source, String topic) {
        JsonObject link = new JsonObject()
                .put("name", "source")
                .put("source", new JsonObject().put("bootstrap.servers", source.bootstrap()))
                .put("topics", new JsonArray().add(topic));
        HttpProbe.Answer answer = mirror.http().post("/admin/mirrors", link.encode());
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }

    private static JsonObject state(HttpNode mirror, String topic) {
        return mirror.http().get("/admin/mirrors/source").json().getJsonArray("topics").stream()
                .map(JsonObject.class::cast)
                .filter(found -> found.getString("topic").equals(topic))
                .findFirst()
                .orElseGet(JsonObject::new);
    }

    private static long end(ClientSession source, String topic) throws Exception {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            wanted.put(new TopicPartition(topic, partition), OffsetSpec.latest());
        }
        return source.admin().listOffsets(wanted).all().get().values().stream()
                .mapToLong(offset -> offset.offset())
                .sum();
    }

    private static void awaitAll(HttpNode mirror, ClientSession source, String topic) throws Exception {
        long end = end(source, topic);
        Await.until("all is mirrored", () -> state(mirror, topic).getLong("end", -1L) == end);
    }

    private static JsonObject promote(HttpNode mirror, String topic, String... skippedChecks) {
        HttpProbe.Answer answer = Await.until(
                "nothing is missing",
                Await.PATIENCE,
                () -> mirror.http()
                        .post(
                                "/admin/mirrors/source/promote",
                                new JsonObject()
                                        .put("topics", new JsonArray().add(topic))
                                        .put("quiet_ms", 0)
                                        .put("skip_checks", new JsonArray(List.of(skippedChecks)))
                                        .encode()),
                found -> found.status() != 409);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json();
    }

    /** All batches of a partition; a log that is busy may end in zeros. */
    private static byte[] records(Path log) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (Stream<Path> files = Files.list(log)) {
            for (Path file : files.filter(found -> found.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                all.write(Files.readAllBytes(file));
            }
        }
        ByteBuffer bytes = ByteBuffer.wrap(all.toByteArray());
        int end = 0;
        while (end + 12 < bytes.limit() && bytes.getInt(end + 8) > 0) {
            end += 12 + bytes.getInt(end + 8);
        }
        return Arrays.copyOf(all.toByteArray(), end);
    }

    private static KafkaProducer<String, String> transactional(ClientSession source) {
        KafkaProducer<String, String> producer =
                source.producer(Map.of("transactional.id", "mirrored-" + UUID.randomUUID()));
        producer.initTransactions();
        return producer;
    }

    private static void send(KafkaProducer<String, String> producer, String topic, String value, int count)
            throws Exception {
        ClientSession.send(
                producer,
                IntStream.range(0, count)
                        .mapToObj(i -> new ProducerRecord<>(topic, i % PARTITIONS, "key " + i, value + i)));
    }

    /** Kafka provides only the start offset, so the verification warns about the records that are completed after it. */
    @Test
    @RequiresFeature("queues")
    void continuesAShareGroupAtItsFirstUnfinishedRecord(ClientSession source) throws Exception {
        String topic = source.topic(1, Map.of());
        String group = "workers-" + UUID.randomUUID();
        TopicPartition partition = new TopicPartition(topic, 0);
        ClientSession.send(
                source.producer(Map.of()),
                IntStream.range(0, 6).mapToObj(i -> new ProducerRecord<String, String>(topic, "job")));
        source.admin()
                .alterShareGroupOffsets(group, Map.of(partition, 0L))
                .all()
                .get();
        Map<String, Object> config = Map.of(
                "bootstrap.servers", source.bootstrap(), "group.id", group, "share.acknowledgement.mode", "explicit");
        try (var worker = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(topic));
            Await.until("the jobs are received", () -> {
                var jobs = worker.poll(Duration.ofMillis(200));
                jobs.forEach(job ->
                        worker.acknowledge(job, job.offset() == 2 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT));
                worker.commitSync();
                return jobs.records(partition).stream().anyMatch(job -> job.offset() == 5);
            });
        }

        try (HttpNode mirror = HttpNode.start(dir)) {
            link(mirror, source, topic);
            Await.until("all is mirrored", () -> state(mirror, topic).getLong("end", -1L) == 6);
            String verification = promote(mirror, topic).encode();

            boolean isKafka = BrokerExtension.targetIsKafka();
            assertThat(verification.contains("completed 3 records after its start offset 2"))
                    .as(verification)
                    .isEqualTo(isKafka);
            Await.untilAsserted(
                    "the unfinished jobs wait",
                    () -> assertThat(mirror.http()
                                    .get("/api/v1/topics/" + topic + "/queues/" + group)
                                    .json()
                                    .getInteger("waiting"))
                            .isEqualTo(isKafka ? 4 : 1));
        }
    }

    @Test
    void copiesTheSameBytesAndTakesOverWithPositionsAndWithoutOpenTransactions(ClientSession source) throws Exception {
        String topic = source.topic(PARTITIONS, Map.of("segment.bytes", "1048576"));
        String group = "group-" + UUID.randomUUID();
        send(source.producer(Map.of("compression.type", "zstd")), topic, "plain ", 300);
        KafkaProducer<String, String> producer = transactional(source);
        producer.beginTransaction();
        send(producer, topic, "committed ", 30);
        producer.commitTransaction();
        producer.beginTransaction();
        send(producer, topic, "aborted ", 30);
        producer.abortTransaction();
        source.admin()
                .alterConsumerGroupOffsets(
                        group,
                        Map.of(
                                new TopicPartition(topic, 0), new OffsetAndMetadata(42, Optional.of(0), "here"),
                                new TopicPartition(topic, 1), new OffsetAndMetadata(1_000_000)))
                .all()
                .get();
        KafkaProducer<String, String> open = transactional(source);
        open.beginTransaction();
        send(open, topic, "open ", 3);

        try (HttpNode mirror = HttpNode.start(dir);
                Admin admin = Clients.admin(mirror.bootstrap())) {
            link(mirror, source, topic);
            awaitAll(mirror, source, topic);

            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertThat(records(dir.resolve(topic + "-" + partition)))
                        .isEqualTo(records(source.broker().logDir().resolve(topic + "-" + partition)));
            }
            HttpProbe.Answer refused =
                    mirror.http().postKafka("/topics/" + topic, "json", "{\"records\":[{\"value\":1}]}");
            assertThat(refused.body())
                    .contains("read-only mirror of the topic at")
                    .contains("millrace mirror promote");

            assertThat(promote(mirror, topic, "producers").getJsonArray("promoted"))
                    .containsExactly(topic);

            List<String> committed = Stream.concat(
                            IntStream.range(0, 300).mapToObj(i -> "plain " + i),
                            IntStream.range(0, 30).mapToObj(i -> "committed " + i))
                    .toList();
            Await.untilAsserted(
                    "what was open is aborted",
                    () -> assertThat(CommittedReader.read(mirror.bootstrap(), topic, PARTITIONS))
                            .containsExactlyInAnyOrderElementsOf(committed));
            Map<TopicPartition, OffsetAndMetadata> positions = admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get();
            long cut = positions.get(new TopicPartition(topic, 1)).offset();
            assertThat(positions.get(new TopicPartition(topic, 0)))
                    .isEqualTo(new OffsetAndMetadata(42, Optional.of(0), "here"));
            assertThat(cut).as("never ahead of what is here").isLessThan(200).isGreaterThan(100);
            try (KafkaProducer<String, String> here = Clients.producer(mirror.bootstrap(), Map.of())) {
                assertThat(here.send(new ProducerRecord<>(topic, 0, "new", "new"))
                                .get()
                                .hasOffset())
                        .isTrue();
            }
        }
    }

    @Test
    void followsWhatBecomesOfATopicAndStaysThroughARestart(ClientSession source) throws Exception {
        String topic = source.topic(1, Map.of());
        source.fill(topic, 100);
        try (HttpNode mirror = HttpNode.start(dir)) {
            link(mirror, source, topic);
            Await.until("it is mirrored", () -> state(mirror, topic).getLong("end", -1L) == 100);
        }

        source.admin()
                .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(100)))
                .all()
                .get();
        source.fill(topic, 10);
        source.admin()
                .createPartitions(Map.of(topic, NewPartitions.increaseTo(PARTITIONS)))
                .all()
                .get();
        source.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("max.message.bytes", "123456"), AlterConfigOp.OpType.SET))))
                .all()
                .get();

        try (HttpNode mirror = HttpNode.start(dir);
                Admin admin = Clients.admin(mirror.bootstrap())) {
            TopicPartition first = new TopicPartition(topic, 0);
            Await.until(
                    "deleted records are gone",
                    () -> admin.listOffsets(Map.of(first, OffsetSpec.earliest()))
                                    .partitionResult(first)
                                    .get()
                                    .offset()
                            == 100);
            Await.until(
                    "there are as many partitions",
                    () -> admin.describeTopics(List.of(topic))
                                    .allTopicNames()
                                    .get()
                                    .get(topic)
                                    .partitions()
                                    .size()
                            == PARTITIONS);
            awaitAll(mirror, source, topic);
            ConfigResource settings = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            Await.until(
                    "settings follow",
                    () -> admin.describeConfigs(List.of(settings))
                            .all()
                            .get()
                            .get(settings)
                            .get("max.message.bytes")
                            .value()
                            .equals("123456"));
        }
    }

    @Test
    void saysWhatIsWrongWithASource() throws Exception {
        try (HttpNode mirror = HttpNode.start(dir)) {
            JsonObject link = new JsonObject()
                    .put("name", "nobody")
                    .put(
                            "source",
                            new JsonObject()
                                    .put("bootstrap.servers", "127.0.0.1:" + FreePorts.next())
                                    .put("default.api.timeout.ms", "1000")
                                    .put("request.timeout.ms", "1000"));

            HttpProbe.Answer answer = mirror.http().post("/admin/mirrors", link.encode());

            assertThat(answer.body()).contains("No Kafka broker responded");
            assertThat(mirror.http().get("/admin/mirrors").json().getJsonArray("mirrors"))
                    .isEmpty();
        }
    }
}
