package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.ExpectedErrors;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.OcsfFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients do things, and the audit trail says who did what, in its topic and in its file. */
@Tag("slow")
@Tag("long")
@ExpectedErrors("^AuditEventQueue: The audit log cannot be written to .*trail")
class AuditIT {
    private static final String TRAIL = "__millrace_audit";
    private static final String OPEN = "127.0.0.1:" + FreePorts.next();
    private static final String WITH_LOGIN = "127.0.0.1:" + FreePorts.next();

    private static Path home = Path.of("");
    private static FatJarNode node = new FatJarNode(home, Map.of());

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        home = directory;
        Files.createSymbolicLink(home.resolve("trail"), Files.createDirectory(home.resolve("disk")));
        node = new FatJarNode(
                home,
                Map.of(
                        "listeners", "PLAINTEXT://" + OPEN + ",SASL_PLAINTEXT://" + WITH_LOGIN,
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                                "org.apache.kafka.common.security.plain.PlainLoginModule required user_bob=\"b\";",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:ANONYMOUS",
                        "audit.to", "topic,file",
                        "audit.file", home.resolve("trail/events.json").toString(),
                        "audit.required", "true"));
        node.start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Map<String, Object> bob(String password) {
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"bob\" password=\""
                        + password + "\";");
    }

    /** Reads the topic from its start until there is such an event; every event on the way has to be a valid one. */
    private static JsonNode inTopic(String what, Predicate<JsonNode> wanted) {
        try (KafkaConsumer<String, String> consumer = Clients.consumer(OPEN, Map.of())) {
            List<TopicPartition> partitions = new ArrayList<>();
            Await.until("the topic is there", () -> {
                partitions.clear();
                consumer.partitionsFor(TRAIL)
                        .forEach(each -> partitions.add(new TopicPartition(TRAIL, each.partition())));
                return !partitions.isEmpty();
            });
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            List<JsonNode> found = new ArrayList<>();
            Await.until(what, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> found.add(event(record.value())));
                return found.stream().anyMatch(wanted);
            });
            return found.stream().filter(wanted).findFirst().orElseThrow();
        }
    }

    private static JsonNode event(String line) {
        try {
            JsonNode event = new JsonMapper().readTree(line);
            assertThat(OcsfFields.complaints(event)).as(line).isEmpty();
            return event;
        } catch (IOException noJson) {
            throw new AssertionError(line, noJson);
        }
    }

    private static List<JsonNode> inFile() throws IOException {
        return Files.readAllLines(home.resolve("trail/events.json")).stream()
                .map(AuditIT::event)
                .toList();
    }

    private static Predicate<JsonNode> of(String operation, String resource) {
        return event -> event.at("/api/operation").asText().equals(operation)
                && event.at("/resources/0/name").asText().equals(resource);
    }

    @Test
    void changesOverKafkaAndHttpAreInTopicAndFile() throws Exception {
        try (Admin admin = Clients.admin(OPEN)) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, "orders"),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("retention.ms", "60000"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        new HttpProbe(node.http()).createTopic("paid", 1);

        JsonNode created = inTopic("orders created", of("CreateTopics", "orders"));
        JsonNode altered = inTopic("orders altered", of("IncrementalAlterConfigs", "orders"));
        JsonNode overHttp = inTopic("paid created", of("POST /admin/topics", "paid"));

        assertThat(created.at("/actor/authorizations/0/policy/name").asText()).isEqualTo("super.users");
        assertThat(altered.at("/unmapped/detail").asText()).isEqualTo("retention.ms=60000");
        assertThat(overHttp.at("/dst_endpoint/svc_name").asText()).isEqualTo("HTTP");
        assertThat(inFile()).contains(created, altered, overHttp);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve("trail/events.json"))))
                .isEqualTo("rw-------");
    }

    @Test
    void loginsAndRefusalsAreThereWithWhoAndWhy() throws Exception {
        try (KafkaProducer<String, String> stranger = Clients.producer(WITH_LOGIN, bob("b"))) {
            assertThatThrownBy(() ->
                            stranger.send(new ProducerRecord<>("secret", "v")).get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
        try (KafkaProducer<String, String> guesser = Clients.producer(WITH_LOGIN, bob("wrong"))) {
            assertThatThrownBy(() ->
                            guesser.send(new ProducerRecord<>("secret", "v")).get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }

        Predicate<JsonNode> logons = event -> event.path("type_uid").asInt() == 300201
                && event.at("/user/name").asText().equals("bob");
        inTopic("bob came in", logons.and(event -> event.path("status_id").asInt() == 1));
        inTopic("bob was refused", logons.and(event -> event.path("status_id").asInt() == 2));
        JsonNode refused = inTopic(
                "a refusal",
                of("Metadata", "secret").and(event -> event.path("status_id").asInt() == 2));
        assertThat(refused.at("/actor/user/name").asText()).isEqualTo("bob");
        assertThat(refused.at("/actor/authorizations/0/policy/name").asText())
                .isEqualTo("no ACL found for the resource");
    }

    @Test
    void nobodyElseWritesToTheTopicOrDeletesFromIt() throws Exception {
        inTopic("the start", event -> event.path("type_uid").asInt() == 600203);
        try (Admin admin = Clients.admin(OPEN);
                KafkaProducer<String, String> producer = Clients.producer(OPEN, Map.of())) {
            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>(TRAIL, "{}")).get())
                    .hasCauseInstanceOf(InvalidTopicException.class);
            assertThatThrownBy(() -> admin.deleteTopics(List.of(TRAIL)).all().get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class)
                    .hasMessageContaining("audit log");
            assertThatThrownBy(() -> admin.deleteRecords(
                                    Map.of(new TopicPartition(TRAIL, 0), RecordsToDelete.beforeOffset(-1)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidTopicException.class);
        }
        HttpProbe http = new HttpProbe(node.http());
        assertThat(http.delete("/admin/topics/" + TRAIL).status()).isEqualTo(403);
        assertThat(http.post("/admin/topics/" + TRAIL + "/empty", "").status()).isEqualTo(403);
    }

    @Test
    void changesWaitWhileTheFileCannotBeWrittenAndRecordsDoNot() throws Exception {
        Path folder = home.resolve("trail");
        try (Admin admin = Clients.admin(OPEN);
                KafkaProducer<String, String> producer = Clients.producer(OPEN, Map.of())) {
            admin.createTopics(List.of(new NewTopic("written", 1, (short) 1)))
                    .all()
                    .get();
            relink(folder, Files.createFile(home.resolve("not-a-directory")));
            Await.untilAsserted(
                    "changes are refused",
                    () -> assertThatThrownBy(() -> admin.createTopics(
                                            List.of(new NewTopic("x" + System.nanoTime(), 1, (short) 1)))
                                    .all()
                                    .get())
                            .hasCauseInstanceOf(PolicyViolationException.class)
                            .hasMessageContaining(folder.toString())
                            .hasMessageContaining("audit.required"));
            producer.send(new ProducerRecord<>("written", "v")).get();
            assertThat(new HttpProbe(node.http())
                            .delete("/admin/topics/written")
                            .status())
                    .isEqualTo(403);
            relink(folder, home.resolve("disk"));
            Await.untilAsserted(
                    "changes are made again",
                    () -> admin.deleteTopics(List.of("written")).all().get());
        }
        Await.until("the deletion is in the file", () -> inFile().stream().anyMatch(of("DeleteTopics", "written")));
    }

    /** Replaces a link atomically, because the broker recreates the directory as soon as it is missing. */
    private static void relink(Path link, Path target) throws Exception {
        Files.move(Files.createSymbolicLink(home.resolve("next"), target), link, StandardCopyOption.ATOMIC_MOVE);
    }
}
