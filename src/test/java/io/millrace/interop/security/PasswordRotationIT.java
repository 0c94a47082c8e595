package io.millrace.interop.security;

import static io.millrace.testkit.Await.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java, librdkafka and KafkaJS clients that never retry send to three brokers while their password is rotated. */
@Tag("programs")
@Tag("slow")
@Tag("long")
class PasswordRotationIT {
    private static final String TOPIC = "invoices";
    private static final String USER = "/admin/users/billing";

    /** kcat reads its input in blocks, so that it sends a line only when more has arrived. */
    private static final String PADDING = " ".repeat(2_000);

    private final Path home;
    private final List<String> listeners = new ArrayList<>();
    private final Set<String> sent = new HashSet<>();
    private String nodePath = "";

    PasswordRotationIT(@TempDir Path home) {
        this.home = home;
    }

    @Test
    void noSendFails() throws Exception {
        try (ChildProcess install = ChildProcess.start("npm", List.of("scripts/install-kafkajs"))) {
            assertThat(install.awaitExit(Duration.ofMinutes(5)))
                    .as(install::story)
                    .isZero();
            nodePath = install.stdout().strip();
        }
        try (FatJarCluster cluster = new FatJarCluster(home, 3, Map.of())) {
            for (int id = 1; id <= 3; id++) {
                listeners.add("127.0.0.1:" + FreePorts.next());
                cluster.node(id).addListener("SASL_PLAINTEXT://" + listeners.get(id - 1));
            }
            cluster.start(1, 2, 3);
            HttpProbe http = new HttpProbe(cluster.node(3).http());
            assertThat(http.post("/admin/users", "{\"name\":\"billing\",\"password\":\"old\"}")
                            .status())
                    .isEqualTo(201);
            cluster.createTopics(
                    new NewTopic(TOPIC, Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2))));

            rotate(cluster.node(1), http);

            assertThat(received(cluster)).isEqualTo(sent);
        }
    }

    private void rotate(FatJarNode broker, HttpProbe http) throws Exception {
        try (Service old = new Service("old")) {
            awaitClients(http, false, old.clientIds(), old);
            JsonObject plan = setPassword(broker, List.of("--keep-old", "1h"), old);
            assertThat(plan.getJsonArray("cut_off_now")).isEmpty();
            assertThat(clientIds(plan, "cut_off_later", false)).isEqualTo(old.clientIds());

            try (Service renewed = new Service("new")) {
                awaitClients(http, false, renewed.clientIds(), old, renewed);
                awaitClients(http, true, old.clientIds(), old, renewed);
                old.finish();
                try (Service restarted = new Service("old")) {
                    awaitClients(http, true, restarted.clientIds(), restarted, renewed);
                    restarted.finish();
                }
                awaitClients(http, true, Set.of(), renewed);

                assertThat(setPassword(broker, List.of(), renewed).getValue("old_password_until_ms"))
                        .isNull();
                renewed.send();
                renewed.finish();
            }
        }
    }

    /** Runs the command while a service sends. */
    private JsonObject setPassword(FatJarNode broker, List<String> options, Service service) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                "user",
                "password",
                "billing",
                "--password-stdin",
                "--json",
                "--timeout",
                "60",
                "--http",
                broker.http()));
        arguments.addAll(options);
        try (ChildProcess command = FatJarNode.run(home, arguments.toArray(String[]::new))) {
            command.feed("new\n".getBytes(UTF_8));
            Await.until("the command ends", () -> {
                service.send();
                return !command.isAlive();
            });
            assertThat(command.awaitExit(PATIENCE)).as(command::story).isZero();
            return new JsonObject(command.stdout());
        }
    }

    /** Sends until exactly these clients have connections to all brokers with the old or the current password. */
    private static void awaitClients(HttpProbe http, boolean old, Set<String> expected, Service... services) {
        Await.untilAsserted("the clients are " + expected, () -> {
            for (Service service : services) {
                service.send();
            }
            assertThat(clientIds(http.get(USER + "/clients").json(), "clients", old))
                    .isEqualTo(expected);
        });
    }

    private static Set<String> clientIds(JsonObject response, String field, boolean old) {
        return Set.copyOf(response.getJsonArray(field).stream()
                .map(JsonObject.class::cast)
                .filter(client ->
                        client.getBoolean("uses_old_password") == old && client.getInteger("connections") >= 3)
                .map(client -> client.getString("client_id"))
                .toList());
    }

    private Set<String> received(FatJarCluster cluster) {
        Set<String> received = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(cluster.bootstrap(), Map.of())) {
            consumer.assign(IntStream.range(0, 3)
                    .mapToObj(index -> new TopicPartition(TOPIC, index))
                    .toList());
            consumer.seekToBeginning(List.of());
            Await.until("all records have arrived", () -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> received.add(record.value().strip()));
                return received.size() >= sent.size();
            });
        }
        return received;
    }

    /** One producer of each library, all with the same password. */
    private final class Service implements AutoCloseable {
        private final String password;
        private final KafkaProducer<String, String> java;
        private final List<Future<RecordMetadata>> acknowledgements = new ArrayList<>();
        private final List<ChildProcess> programs;

        Service(String password) throws IOException {
            this.password = password;
            String brokers = String.join(",", listeners);
            java = Clients.producer(
                    brokers,
                    Map.of(
                            "client.id",
                            "java-" + password,
                            "retries",
                            0,
                            "enable.idempotence",
                            false,
                            "security.protocol",
                            "SASL_PLAINTEXT",
                            "sasl.mechanism",
                            "SCRAM-SHA-256",
                            "sasl.jaas.config",
                            "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"billing\" password=\""
                                    + password + "\";"));
            String kcat = "kcat -P -b " + brokers + " -t " + TOPIC + " -X client.id=librdkafka-" + password
                    + " -X retries=0 -X sticky.partitioning.linger.ms=0 -X security.protocol=SASL_PLAINTEXT"
                    + " -X sasl.mechanism=PLAIN -X sasl.username=billing -X sasl.password=" + password;
            String script = Path.of("src/test/clients/kafkajs-sender.js")
                    .toAbsolutePath()
                    .toString();
            programs = List.of(
                    ChildProcess.start("kcat", List.of(kcat.split(" ", -1))),
                    ChildProcess.start(
                            "kafkajs",
                            List.of("node", script, brokers, password),
                            home,
                            Map.of("NODE_PATH", nodePath)));
        }

        Set<String> clientIds() {
            return Set.of("java-" + password, "librdkafka-" + password, "kafkajs-" + password);
        }

        void send() throws IOException {
            for (int partition = 0; partition < 3; partition++) {
                acknowledgements.add(java.send(new ProducerRecord<>(TOPIC, partition, null, nextValue())));
            }
            for (ChildProcess program : programs) {
                program.say(nextValue() + PADDING);
            }
        }

        private String nextValue() {
            String value = Integer.toString(sent.size());
            sent.add(value);
            return value;
        }

        /** Stops the producers, and fails if one of their sends has failed. */
        void finish() throws Exception {
            for (Future<RecordMetadata> acknowledgement : acknowledgements) {
                acknowledgement.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            }
            java.close();
            for (ChildProcess program : programs) {
                program.feed(new byte[0]);
                assertThat(program.awaitExit(PATIENCE)).as(program::story).isZero();
                assertThat(program.stderr()).doesNotContainIgnoringCase("error");
            }
        }

        @Override
        public void close() {
            java.close(Duration.ZERO);
            programs.forEach(ChildProcess::close);
        }
    }
}
