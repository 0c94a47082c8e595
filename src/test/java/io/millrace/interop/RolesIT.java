package io.millrace.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.KafkaTools;
import io.millrace.testkit.SocketStream;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Roles, rules and logins as an operator gives them and takes them away, and what the clients of whoever had them notice. */
@Tag("programs")
class RolesIT {
    private static final String OPERATOR = "127.0.0.1:" + FreePorts.next();
    private static final String CLIENTS = "127.0.0.1:" + FreePorts.next();
    private static final String PASSWORD = "a password";
    private static final String STREAM = "/topics/orders/stream?from=earliest";
    private static final String BASIC = Base64.getEncoder().encodeToString(("refused:" + PASSWORD).getBytes(UTF_8));

    private static final Vertx vertx = Vertx.vertx();
    private static Path home = Path.of("");
    private static FatJarNode node = new FatJarNode(home, Map.of());

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        home = directory;
        node = new FatJarNode(
                home,
                Map.of(
                        "listeners", "PLAINTEXT://" + OPERATOR + ",SASL_PLAINTEXT://" + CLIENTS,
                        "http.login", "true",
                        "http.metrics.open", "true",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:ANONYMOUS"));
        node.start();
        try (Admin admin = Clients.admin(OPERATOR)) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            for (String user : List.of("ann", "deleted", "renewed", "refused")) {
                admin.alterUserScramCredentials(List.of(password(user, PASSWORD)))
                        .all()
                        .get();
            }
            admin.createAcls(List.of(
                            mayRead("Role:analyst"),
                            mayRead("User:deleted"),
                            mayRead("User:renewed"),
                            mayRead("User:refused")))
                    .all()
                    .get();
        }
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", OPERATOR), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "first")).get();
        }
    }

    @AfterAll
    static void stop() {
        vertx.close().await();
        node.close();
    }

    private static UserScramCredentialUpsertion password(String user, String password) {
        return new UserScramCredentialUpsertion(
                user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), password);
    }

    private static AclBinding mayRead(String principal) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    @Test
    void whoHasARoleGetsInUntilItIsTakenAway() throws Exception {
        assertRefused();

        assertThat(millrace("role", "grant", "analyst", "ann", "group:ops")).contains("User:ann has the role analyst");

        try (KafkaConsumer<String, String> ann = consumer()) {
            assertThat(ann.poll(Duration.ofSeconds(20))).hasSize(1);
            millrace("role", "revoke", "analyst", "ann");

            Await.untilAsserted(
                    "the next fetch is refused",
                    () -> assertThatThrownBy(() -> ann.poll(Duration.ofMillis(100)))
                            .isInstanceOf(TopicAuthorizationException.class));
        }
    }

    @Test
    void kafkasToolGivesAndTakesRolesToo() throws Exception {
        String[] eve = {"--allow-principal", "User:eve", "--operation", "All", "--user-principal", "Role:writer"};

        kafkaAcls("--add", eve);
        assertThat(millrace("role", "list")).containsPattern("writer +0 +User:eve");
        assertThat(kafkaAcls("--list")).contains("resourceType=USER, name=Role:writer", "principal=User:eve");

        kafkaAcls(
                "--remove", Stream.concat(Stream.of("--force"), Stream.of(eve)).toArray(String[]::new));
        assertThat(millrace("role", "list")).doesNotContain("writer");
    }

    private static String kafkaAcls(String action, String... arguments) throws Exception {
        String[] all = Stream.concat(Stream.of("--bootstrap-server", OPERATOR, action), Stream.of(arguments))
                .toArray(String[]::new);
        return KafkaTools.run("org.apache.kafka.tools.AclCommand", all).stdout();
    }

    @Test
    void aCommandSaysInOneSentenceWhatItsUserMayNot() throws Exception {
        String login =
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"refused\" password=\""
                        + PASSWORD + "\";";
        Path settings = Files.writeString(
                home.resolve("refused.properties"),
                "bootstrap.servers=" + CLIENTS
                        + "\r\nsecurity.protocol=SASL_PLAINTEXT\r\nsasl.mechanism=SCRAM-SHA-512\r\n"
                        + "sasl.jaas.config=" + login + "\r\n");

        try (ChildProcess command =
                FatJarNode.run(home, "produce", "orders", "x", "--command-config", settings.toString())) {
            assertThat(command.awaitExit(Duration.ofMinutes(1))).isEqualTo(1);
            assertThat(command.stderr().lines())
                    .singleElement()
                    .asString()
                    .contains("The broker rejected the request: ", "millrace acl explain");
        }
        Files.writeString(settings, Files.readString(settings).replace(PASSWORD, "another"));
        try (ChildProcess command = FatJarNode.run(home, "topic", "list", "--command-config", settings.toString())) {
            assertThat(command.awaitExit(Duration.ofMinutes(1))).isEqualTo(1);
            assertThat(command.stderr()).startsWith("millrace: The broker rejected the credentials: ");
        }
    }

    @Test
    void streamsEndWithTheLoginOrTheRightThatLetThemBegin() throws Exception {
        try (ChildProcess deleted = follow("deleted");
                ChildProcess renewed = follow("renewed");
                ChildProcess refused = follow("refused");
                SocketStream socket = new SocketStream(
                        vertx, URI.create(node.http()), STREAM, Map.of("Authorization", "Basic " + BASIC));
                Admin admin = Clients.admin(OPERATOR)) {
            for (ChildProcess stream : List.of(deleted, renewed, refused)) {
                Await.until("it has the record", () -> stream.stdout().contains("first"));
            }

            assertThat(socket.next().getString("id")).matches("[\\w-]{22}\\.0:1");

            admin.alterUserScramCredentials(List.of(
                            new UserScramCredentialDeletion("deleted", ScramMechanism.SCRAM_SHA_512),
                            password("renewed", "another password")))
                    .all()
                    .get();
            admin.deleteAcls(List.of(mayRead("User:refused").toFilter())).all().get();

            for (ChildProcess stream : List.of(deleted, renewed, refused)) {
                assertThat(stream.awaitExit(Duration.ofMinutes(1)))
                        .as(stream::story)
                        .isZero();
            }
            assertThat(deleted.stdout()).contains("event: error", "session has expired or ended");
            assertThat(renewed.stdout()).contains("event: error", "password has changed");
            assertThat(refused.stdout())
                    .contains("event: error", "User:refused is not authorized to READ topic orders");
            assertThat(socket.awaitEnd()).contains("User:refused is not authorized to READ topic orders");
        }
    }

    private static ChildProcess follow(String user) throws Exception {
        return ChildProcess.start(
                "stream of " + user, List.of("curl", "-sSN", "-u", user + ":" + PASSWORD, node.http() + STREAM));
    }

    @Test
    void scrapersWithoutALoginGetFiguresAndNothingElse() {
        HttpProbe stranger = new HttpProbe(node.http());

        assertThat(stranger.get("/metrics").body()).contains("# TYPE millrace_");
        for (String path : List.of("/", "/topics", "/admin/topics", "/admin/cluster", "/metrics/../topics")) {
            assertThat(stranger.get(path).status()).as(path).isEqualTo(401);
        }
        assertThat(stranger.post("/metrics", "{}").status()).isEqualTo(401);
    }

    private static void assertRefused() {
        try (KafkaConsumer<String, String> ann = consumer()) {
            assertThatThrownBy(() -> ann.poll(Duration.ofSeconds(20))).isInstanceOf(TopicAuthorizationException.class);
        }
    }

    private static KafkaConsumer<String, String> consumer() {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        CLIENTS,
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "SCRAM-SHA-512",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\""
                                + PASSWORD + "\";",
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(List.of(new TopicPartition("orders", 0)));
        return consumer;
    }

    /** What a command says, to a person and to programs. */
    private static String millrace(String... arguments) throws Exception {
        String[] all =
                Stream.concat(Stream.of(arguments), Stream.of("-b", OPERATOR)).toArray(String[]::new);
        try (ChildProcess command = InProcessCommand.run(all)) {
            assertThat(command.awaitExit(Duration.ofMinutes(1)))
                    .as(command::story)
                    .isZero();
            return command.stdout() + command.stderr();
        }
    }
}
