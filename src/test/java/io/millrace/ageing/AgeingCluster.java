package io.millrace.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.clock.ClockShift;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.quorum.MetadataLogState;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.NodePlace;
import io.millrace.testkit.ResourceUse;
import io.millrace.testkit.UnexpectedErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * The brokers under test, with ACLs, the audit log, and plaintext, SASL, TLS and HTTP listeners. Retention times keep their defaults,
 * which the fast clock makes short. Only the last broker of a cluster is ever restarted. Thread-safe once started.
 */
final class AgeingCluster implements AutoCloseable {
    static final String OPERATOR = "operator";
    static final String PASSWORD = "password of the ageing test";

    private static final String KEYSTORE = "ssl.keystore.location";
    private static final String SETTINGS = """
            log.wal.bytes=1048576
            log.retention.check.interval.ms=1000
            log.retention.reader.grace.ms=1000
            log.segment.delete.delay.ms=1000
            log.cleaner.backoff.ms=500
            log.scrub.interval.ms=60000
            producer.id.expiration.check.interval.ms=2000
            offsets.retention.check.interval.ms=2000
            transaction.remove.expired.transaction.cleanup.interval.ms=2000
            delegation.token.expiry.check.interval.ms=2000
            delegation.token.secret.key=secret of the ageing test
            offsets.topic.num.partitions=3
            transaction.state.log.num.partitions=3
            share.coordinator.state.topic.num.partitions=3
            group.initial.rebalance.delay.ms=0
            group.consumer.min.heartbeat.interval.ms=500
            group.consumer.heartbeat.interval.ms=500
            group.share.min.heartbeat.interval.ms=500
            group.share.heartbeat.interval.ms=500
            http.consumer.timeout.ms=20000
            cluster.failure.timeout.ms=20000
            cluster.election.timeout.ms=4000
            broker.demotion.timeout.ms=8000
            http.login=true
            http.tls=false
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:ANONYMOUS;User:operator
            audit.to=topic,file
            audit.file.max.bytes=65536
            audit.file.max.count=2
            """;

    /** Certificates expire on purpose, and the audit topic is unavailable during some outages. */
    private final UnexpectedErrors errors = new UnexpectedErrors(
            "the certificate of .* expired",
            "audit log events before the broker shut down",
            "cannot be written to the audit topic");

    private final Path home;
    private final FatJarCluster brokers;
    private final Map<String, String> settings = new TreeMap<>();
    private final List<Ports> ports = new ArrayList<>();
    private final FastClock clock;
    private final Admin admin;

    private record Ports(int sasl, int tls, HttpProbe http) {}

    AgeingCluster(Path home, int size, FastClock clock, Path keystore) throws IOException {
        this.home = home;
        this.clock = clock;
        SETTINGS.lines().map(line -> line.split("=", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
        settings.put(KEYSTORE, keystore.toString());
        brokers = new FatJarCluster(
                home, Collections.nCopies(size, NodePlace.LOOPBACK.withEnvironment(ResourceUse.ENVIRONMENT)), settings);
        List<String> agent = AgeingAgent.options(clock.shift().file(), size);
        for (int id = 1; id <= size; id++) {
            ports.add(configure(brokers.node(id), agent, "broker-" + id));
        }
        admin = Clients.admin(bootstrap());
    }

    private Ports configure(FatJarNode node, List<String> agent, String name) {
        Ports own = new Ports(FreePorts.next(), FreePorts.next(), HttpProbe.unvalidated(node.http()));
        node.addListener("SASL_PLAINTEXT://127.0.0.1:" + own.sasl());
        node.addListener("SSL://127.0.0.1:" + own.tls());
        List<String> options = new ArrayList<>(agent);
        options.addAll(ResourceUse.JVM_OPTIONS);
        options.add("-XX:MarkSweepAlwaysCompactCount=1"); // Otherwise a full collection leaves some garbage in place.
        node.setJvmOptions(options.toArray(String[]::new));
        node.setOutputListener(line -> {
            errors.onOutput(line);
            append(home.resolve(name + ".log"), line);
        });
        return own;
    }

    /** Keeps the last 16 to 32 MB of a broker's output. */
    private static void append(Path log, String line) {
        try {
            if (log.toFile().length() > 16 << 20) {
                Files.move(log, Path.of(log + ".1"), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns a standalone broker for a copy of the data. It has its own clock, which shows the current time at normal speed. */
    FatJarNode spareBroker(Path directory) throws IOException {
        ClockShift own = new ClockShift(Files.createDirectories(directory));
        own.by(clock.ahead());
        FatJarNode spare = new FatJarNode(directory, settings);
        // At its time, a renewed certificate would not be valid yet.
        spare.set(
                KEYSTORE,
                Files.copy(Path.of(node(1).setting(KEYSTORE)), directory.resolve("broker.pem"))
                        .toString());
        configure(spare, AgeingAgent.options(own.file(), 1), "copy");
        return spare;
    }

    void start() throws Exception {
        brokers.start(IntStream.rangeClosed(1, size()).toArray());
    }

    void stop() throws Exception {
        for (FatJarNode node : nodes()) {
            node.process().signal("TERM");
        }
        for (FatJarNode node : nodes()) {
            node.process().awaitExit(Duration.ofMinutes(5));
        }
    }

    /** Fails if a broker has logged an unexpected error. */
    void checkLogs() {
        errors.failIfAny();
    }

    void checkRunning() {
        for (int id : lastingIds()) {
            assertThat(node(id).isRunning()).as("broker %s is running", id).isTrue();
        }
    }

    int size() {
        return ports.size();
    }

    /** The brokers whose process lives for the whole run. */
    List<Integer> lastingIds() {
        return IntStream.rangeClosed(1, Math.max(1, size() - 1)).boxed().toList();
    }

    int anyLastingId(Random random) {
        return 1 + random.nextInt(lastingIds().size());
    }

    FatJarNode node(int id) {
        return brokers.node(id);
    }

    List<FatJarNode> nodes() {
        return IntStream.rangeClosed(1, size()).mapToObj(this::node).toList();
    }

    FatJarCluster brokers() {
        return brokers;
    }

    String bootstrap() {
        return brokers.bootstrap();
    }

    Admin admin() {
        return admin;
    }

    FastClock clock() {
        return clock;
    }

    int saslPort(int id) {
        return ports.get(id - 1).sasl();
    }

    int tlsPort(int id) {
        return ports.get(id - 1).tls();
    }

    NewTopic newTopic(String name, int partitions, Map<String, String> configs) {
        return new NewTopic(name, partitions, (short) size()).configs(configs);
    }

    static String basic(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    }

    /** Sends a request as the operator, and fails unless it succeeds. */
    HttpProbe.Answer http(int id, String method, String path, String json) {
        return http(id, basic(OPERATOR), method, path, json);
    }

    HttpProbe.Answer http(int id, String authorization, String method, String path, String json) {
        String type = path.startsWith("/consumers") ? "application/vnd.kafka.v2+json" : "application/json";
        HttpProbe.Answer answer = ports.get(id - 1)
                .http()
                .send(method, path, json.isEmpty() ? "" : type, json, "Authorization", authorization, "Accept", "*/*");
        assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isLessThan(300);
        return answer;
    }

    /** Returns the stored metadata of a broker, which may be running. */
    MetadataLogState metadata(int id) throws IOException {
        return FileMetadataLog.read(node(id).logDir(), size() == 1);
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        brokers.close();
    }
}
