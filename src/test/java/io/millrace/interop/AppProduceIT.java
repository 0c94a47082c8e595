package io.millrace.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The produce routes of the application API on one broker, checked with a Kafka consumer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AppProduceIT {
    private static final String JSON = "application/json";
    private static final String KEY = "Idempotency-Key";
    private static final List<String> FRAGMENTS = List.of(
            "c1",
            "eu",
            "42",
            "1.50",
            "null",
            "\"",
            "\\",
            " ",
            "+",
            "%41",
            "&",
            ";",
            "#",
            "=",
            "é",
            "日本",
            "😀",
            "\n",
            "{\"a\": 1}");

    private final FatJarNode node;
    private final HttpProbe http;
    private final ClientSession clients;

    /** A record's partition, and its bytes as ISO-8859-1. */
    private record Stored(
            int partition, @Nullable String key, @Nullable String value, List<String> headers) {}

    AppProduceIT(@TempDir Path home) throws Exception {
        node = new FatJarNode(home, Map.of());
        node.start();
        http = new HttpProbe(node.http());
        clients = new ClientSession(node);
    }

    @AfterAll
    void stop() throws Exception {
        clients.close();
        node.close();
    }

    @SeededTest(rounds = 1, longRounds = 10)
    void httpTheCommandAndTheJavaClientStoreTheSameBytesInTheSamePartition(int repetition) throws Exception {
        Random random = Seeds.random("AppProduceIT", repetition);
        int partitions = 2 + random.nextInt(9);
        String java = clients.topic(partitions, Map.of());
        String command = clients.topic(partitions, Map.of());
        String single = clients.topic(partitions, Map.of());
        String batch = clients.topic(partitions, Map.of());
        KafkaProducer<String, String> producer = clients.producer(Map.of());
        JsonArray records = new JsonArray();

        for (int group = 0; group < 3; group++) {
            String header = text(random);
            List<String> arguments = new ArrayList<>(List.of(
                    "produce",
                    command,
                    "--bootstrap-server",
                    node.bootstrap(),
                    "--key-separator=|",
                    "--header=Region=" + header));
            for (int index = 0; index < 30; index++) {
                String key = text(random);
                String value = text(random);
                ProducerRecord<String, String> record = new ProducerRecord<>(java, key, value);
                record.headers().add("Region", header.getBytes(UTF_8));
                producer.send(record).get();
                arguments.add(key + "|" + value);
                post(
                        single,
                        "records?key=" + URLEncoder.encode(key, UTF_8) + "&header=Region="
                                + URLEncoder.encode(header, UTF_8),
                        "text/plain",
                        value);
                records.add(JsonObject.of("key", key, "value", value, "headers", JsonObject.of("Region", header)));
            }
            try (ChildProcess run = InProcessCommand.run(arguments.toArray(String[]::new))) {
                assertThat(run.awaitExit(Await.PATIENCE)).as(run.story()).isZero();
            }
        }
        post(batch, "batch", JSON, JsonObject.of("records", records).encode());

        assertThat(stored(java))
                .hasSize(90)
                .isEqualTo(stored(command))
                .isEqualTo(stored(single))
                .isEqualTo(stored(batch));
    }

    private static String text(Random random) {
        return random.ints(random.nextInt(5), 0, FRAGMENTS.size())
                .mapToObj(FRAGMENTS::get)
                .collect(Collectors.joining());
    }

    @Test
    void storesBytesUnchangedAndJsonAsUtf8() throws Exception {
        String topic = clients.topic(1, Map.of());
        String path = "/api/v1/topics/" + topic + "/records";

        http.send("POST", path + "?key_base64=++8=&header=a=1&header=a=2", "image/png", new byte[] {-1, -2, 0});
        http.send("POST", path, JSON, "{\"n\": 19.90}".getBytes(StandardCharsets.UTF_16));

        assertThat(stored(topic))
                .containsExactly(
                        new Stored(0, "ûï", "ÿþ\0", List.of("a=1", "a=2")),
                        new Stored(0, null, "{\"n\": 19.90}", List.of()));
    }

    @Test
    void oneInvalidRecordRejectsTheWholeBatch() throws Exception {
        String topic = clients.topic(2, Map.of("cleanup.policy", "compact"));
        Map<String, Integer> codes = Map.ofEntries(
                Map.entry("'key':'k'", 42203),
                Map.entry("'key':'k','value':1,'timestamp':1767225600", 42203),
                Map.entry("'key':'k','value':1,'value':2", 42203),
                Map.entry("'key':'k','key_base64':'aw==','value':1", 42203),
                Map.entry("'key':{'id':1},'value':1", 42203),
                Map.entry("'key':'\\ud83d','value':1", 42203),
                Map.entry("'key':'k','vaule':1", 40002),
                Map.entry("'key':'k','value_base64':'eu'", 42206),
                Map.entry("'key':'k','value':1,'headers':[{'key':'a','value':'b'}]", 42203),
                Map.entry("'key':'k','value':1,'headers':{'a':{'b':1}}", 42203),
                Map.entry("'key':'k','value':1,'headers':{'a':[" + "1,".repeat(100_000) + "1]}", 41301),
                Map.entry(
                        "'key':'k','value':1,'headers':{'" + "a".repeat(40_000) + "':[" + "1,".repeat(90_000) + "1]}",
                        41301),
                Map.entry("'key':'k','value':1,'partition':2", 40402),
                Map.entry("'value':1,'partition':1", 42200),
                Map.entry("'key':'k','value':1,'partition':1,'timestamp':99999999999999", 42200),
                Map.entry("'key':'k','partition':1,'value':'" + "x".repeat(1_100_000) + "'", 41302));

        codes.forEach((fields, code) -> assertRejected(
                post(
                        topic,
                        "batch",
                        JSON,
                        ("{'records':[{'key':'k','value':1,'partition':0},{" + fields + "}]}").replace('\'', '"')),
                code,
                "records[1]"));

        assertThat(stored(topic)).isEmpty();
    }

    @Test
    void malformedAndOversizedRequestsStoreNothing() throws Exception {
        String topic = clients.topic(1, Map.of());
        String batch = batch(2, "");

        for (int length = 0; length < batch.length(); length++) {
            assertRejected(post(topic, "batch", JSON, batch.substring(0, length)), 40001, "JSON");
        }
        assertRejected(post(topic, "batch", JSON, batch + batch), 40001, "column");
        assertRejected(post(topic, "batch", JSON, batch(10_001, "")), 41301, "10000 records");
        assertRejected(post(topic, "batch", "application/vnd.kafka.binary.v2+json", batch), 41501, JSON);
        assertRejected(post(topic, "records", "text/plain", "x".repeat(9 << 20)), 41301, "http.max.body.bytes");
        assertRejected(post(topic, "records", JSON, "{\"a\":"), 40001, "JSON");
        assertRejected(post(topic, "records", JSON, "\"open"), 40001, "JSON");
        assertRejected(post(topic, "records", JSON, "[".repeat(5_000)), 40001, "JSON");
        assertRejected(post(topic, "records", JSON, batch), 42203, "/batch");
        assertRejected(post(topic, "records?key=%FF", JSON, "1"), 40003, "key_base64");
        assertRejected(post(topic, "records?key=a&key=b", JSON, "1"), 40003, "more than once");
        assertRejected(post(topic, "records?header=eu", JSON, "1"), 40003, "name=value");
        assertRejected(post(topic, "records?timestamp=1767225600", JSON, "1"), 42203, "1767225600000");
        assertRejected(post(topic, "records", JSON, "1", KEY, ""), 40000, KEY);
        assertRejected(post(topic, "records", JSON, "1", "X-" + KEY, "1"), 40000, "Did you mean");
        assertRejected(
                post(topic, "records", "text/plain", "1", "Origin", "http://other.example"), 40302, "other.example");

        assertThat(stored(topic)).isEmpty();
    }

    @Test
    void aRetryIsStoredOnceAfterAddedPartitionsAndACrash() throws Exception {
        String topic = clients.topic(2, Map.of("max.message.bytes", "2000", "retention.ms", "-1"));
        Supplier<List<String>> attempt = () -> IntStream.range(0, 10)
                .mapToObj(number -> number == 0
                        ? post(topic, "batch", JSON, batch(60, "x".repeat(500)), KEY, "many-batches")
                        : post(topic, "records?timestamp=1", JSON, "1", KEY, "old-" + number))
                .map(Answer::body)
                .toList();
        List<String> first = attempt.get();

        clients.admin()
                .createPartitions(Map.of(topic, NewPartitions.increaseTo(7)))
                .all()
                .get();
        node.process().kill();
        node.start();

        assertThat(attempt.get()).isEqualTo(first);
        assertThat(stored(topic)).hasSize(69);
    }

    @Test
    void aQuotedKeyIsTheSameKeyAndARetryIsMarkedAsReplayed() throws Exception {
        String topic = clients.topic(3, Map.of());

        List<Answer> answers = Stream.of("\"a\"", "a", "\"a\"", "b", "\"b\"")
                .map(key -> post(topic, "records", JSON, "1", KEY, key))
                .toList();

        assertThat(answers)
                .extracting(answer -> answer.response()
                        .headers()
                        .firstValue("Idempotent-Replayed")
                        .orElse("absent"))
                .containsExactly("absent", "true", "true", "absent", "true");
        assertThat(answers.get(1).body()).isEqualTo(answers.get(0).body());
        assertThat(stored(topic)).hasSize(2);
    }

    @Test
    void aKeyCannotBeReusedForOtherRecordsInAnyPartition() throws Exception {
        String topic = clients.topic(9, Map.of());
        assertThat(post(topic, "records?partition=0", JSON, "1", KEY, "k").status())
                .isEqualTo(200);

        for (String other : List.of("partition=1", "partition=0&key=a", "partition=0&header=a=b")) {
            assertRejected(post(topic, "records?" + other, JSON, "1", KEY, "k"), 42220, "'k'");
        }
        assertRejected(post(topic, "records?partition=0", JSON, "2", KEY, "k"), 42220, "'k'");

        assertThat(stored(topic)).hasSize(1);
    }

    @Test
    @RequiresFeature("schemas")
    void serializesWithTheTopicsSchema() throws Exception {
        String topic = clients.topic(1, Map.of());
        String schema = "{\"type\":\"bytes\",\"logicalType\":\"decimal\",\"precision\":9,\"scale\":2}";
        Await.until(
                "the schema is registered",
                () -> http.post(
                                        "/subjects/" + topic + "-value/versions",
                                        JsonObject.of("schema", schema).encode())
                                .status()
                        == 200);

        Answer encoded = post(topic, "records?encode=true&key=c1", JSON, "19.9");
        Answer mismatch = post(topic, "batch?encode=true", JSON, "{\"records\":[{\"value\":1},{\"value\":true}]}");

        assertRejected(mismatch, 42203, "records[1]");
        assertThat(stored(topic)).as(encoded.body()).singleElement().satisfies(record -> {
            assertThat(record.key()).isEqualTo("c1");
            assertThat(record.value()).endsWith(latin1(BigInteger.valueOf(1990).toByteArray()));
        });
    }

    @Test
    void theProxyRoutesRejectTextAsBase64AndReportFailures() throws Exception {
        String topic = clients.topic(1, Map.of());
        String path = "/topics/" + topic;
        String failing = "{\"records\":[{\"value\":1,\"partition\":5}]}";

        assertRejected(
                http.post(path, "{\"records\":[{\"value\":1,\"headers\":[{\"key\":\"h\",\"value\":\"eu\"}]}]}"),
                42206,
                "ZXU=");
        assertRejected(
                http.postKafka(path, "binary", "{\"records\":[{\"key\":\"c1\",\"value\":\"\"}]}"), 42206, "YzE=");
        assertRejected(http.postKafka(path, "text", "{\"records\":[{\"value\":\"\\ud83d\"}]}"), 42203, "U+D83D");
        assertRejected(http.post(path, failing), 40401, "Partition 5");
        assertThat(http.send("POST", path, JSON, failing, "Accept", "application/vnd.kafka.v2+json")
                        .status())
                .isEqualTo(200);

        assertThat(stored(topic)).isEmpty();
        assertThat(http.post(path, failing.replace("[", "[{\"value\":0},")).status())
                .isEqualTo(207);
    }

    private static String batch(int count, String value) {
        return IntStream.range(0, count)
                .mapToObj(number -> "{\"key\":\"" + number + "\",\"value\":\"" + value + "\"}")
                .collect(Collectors.joining(",", "{\"records\":[", "]}"));
    }

    private Answer post(String topic, String route, String mediaType, String body, String... headers) {
        return http.send("POST", "/api/v1/topics/" + topic + "/" + route, mediaType, body, headers);
    }

    private static void assertRejected(Answer answer, int code, String fact) {
        assertThat(answer.errorCode()).as(answer.body()).isEqualTo(code);
        assertThat(answer.status()).isEqualTo(code / 100);
        assertThat(answer.json().getString("detail")).contains(fact);
    }

    private List<Stored> stored(String topic) {
        try (KafkaConsumer<byte[], byte[]> consumer = clients.bytesConsumer(Map.of("fetch.max.wait.ms", 10))) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            int count = consumer.endOffsets(partitions).values().stream()
                    .mapToInt(Long::intValue)
                    .sum();
            return ClientSession.poll(consumer, count).stream()
                    .map(record -> new Stored(
                            record.partition(),
                            latin1(record.key()),
                            latin1(record.value()),
                            Stream.of(record.headers().toArray())
                                    .map(header -> header.key() + "=" + latin1(header.value()))
                                    .toList()))
                    .sorted(Comparator.comparingInt(Stored::partition))
                    .toList();
        }
    }

    private static @Nullable String latin1(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
