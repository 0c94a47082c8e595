package io.millrace.suite;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.millrace.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * Nodes of the jar as processes, numbered from 0 as Kafka's tests expect. Used by one test after the other that asks for the
 * same settings, emptied in between, unless one of its nodes was stopped. Owned by the thread of the tests.
 */
public final class MillraceCluster {
    private static final Path JAR = Path.of(System.getProperty("millrace.jar"));
    private static final Path KEYS = Path.of(System.getProperty("millrace.conf"));
    /** Of bin/share-classes, which has nodes start in half the processor time. */
    private static final Path CLASSES = Path.of(System.getProperty("millrace.classes"));

    /** Where the words of nodes go that are not needed any more. */
    private static final Path SAID = Path.of(System.getProperty("millrace.said"));

    private static final Duration READY_PATIENCE = Duration.ofMinutes(3);
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(30);
    /** Fewer nodes do not make a cluster; a test that wants two has one to spare. */
    private static final int FEWEST_OF_SEVERAL = 3;
    /** Number that Kafka's tests give to the controller, which each of our nodes may be. */
    private static final int CONTROLLER = 3000;

    /** Setting with the names of a node's directories, relative to its own place; one is enough for most tests. */
    static final String DIRECTORIES = "log.dirs";

    private static final Set<String> OPEN_LISTENERS = Set.of("BROKER", "CONTROLLER", "PLAINTEXT");

    private static final Pattern USER = Pattern.compile("([^=]+)=\\[name=([^,]+),password=([^,]+)]");

    private static final Pattern HTTP = Pattern.compile(" ready in .* http (127\\.0\\.0\\.1:\\d+)");

    /** Clusters that no test uses are kept up to this many: tests of mirrors use two. */
    private static final int IDLE_MOST = 2;

    private static final Set<MillraceCluster> RUNNING = ConcurrentHashMap.newKeySet();
    private static final Deque<MillraceCluster> IDLE = new ArrayDeque<>();

    private final List<Node> nodes = new ArrayList<>();
    private final String settings;
    private boolean lacksMajority;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(MillraceCluster::kill)));
    }

    /** A running cluster without topics and groups, which is to be released. */
    public static MillraceCluster of(
            int brokers, Map<String, String> common, Map<Integer, Map<String, String>> ofNodes) {
        return of(brokers, common, ofNodes, "PLAINTEXT");
    }

    /** As above, with a listener for the test that speaks another protocol. */
    public static MillraceCluster of(
            int brokers, Map<String, String> common, Map<Integer, Map<String, String>> ofNodes, String protocol) {
        Map<String, String> settings = understood(common);
        Map<Integer, Map<String, String>> overrides = new TreeMap<>();
        ofNodes.forEach((id, own) -> overrides.put(id, new TreeMap<>(understood(own))));
        String wanted = protocol + " " + brokers + " " + new TreeMap<>(settings) + overrides;
        Optional<MillraceCluster> idle =
                IDLE.stream().filter(kept -> kept.settings.equals(wanted)).findFirst();
        if (idle.isPresent()) {
            IDLE.remove(idle.get());
            idle.get().empty();
            return idle.get();
        }
        MillraceCluster started = new MillraceCluster(wanted);
        RUNNING.add(started);
        started.start(brokers, settings, overrides, protocol);
        return started;
    }

    /** Gives the cluster back. */
    public void release() {
        IDLE.addLast(this);
        if (!isWhole()) {
            end(this);
        }
        while (IDLE.size() > IDLE_MOST) {
            end(IDLE.getFirst());
        }
    }

    /** Makes the next test start new brokers. */
    public static void stopIdleClusters() {
        List.copyOf(IDLE).forEach(MillraceCluster::end);
    }

    private static void end(MillraceCluster cluster) {
        IDLE.remove(cluster);
        RUNNING.remove(cluster);
        cluster.kill();
    }

    private MillraceCluster(String settings) {
        this.settings = settings;
    }

    private void start(
            int asked, Map<String, String> common, Map<Integer, Map<String, String>> ofNodes, String protocol) {
        int count = asked == 2 ? FEWEST_OF_SEVERAL : asked; // The one to spare is set up as the last one.
        List<String> addresses =
                Stream.generate(() -> "127.0.0.1:" + FreePorts.next()).limit(count).toList();
        for (int id = 0; id < count; id++) {
            Map<String, String> own = new TreeMap<>(Map.of(
                    "auto.create.topics.enable", "true",
                    "default.replication.factor", "1", // Kafka's tests assume its default.
                    "offsets.topic.num.partitions", "5",
                    "transaction.state.log.num.partitions", "5",
                    "log.cleaner.backoff.ms", "500",
                    "group.initial.rebalance.delay.ms", "0"));
            own.putAll(common);
            own.putAll(ofNodes.getOrDefault(CONTROLLER, Map.of()));
            own.putAll(ofNodes.getOrDefault(Math.min(id, asked - 1), Map.of()));
            own.put("node.id", Integer.toString(id));
            own.put("http.port", "0");
            if (count > 1) {
                own.put("cluster", String.join(",", addresses));
                own.put("cluster.name", addresses.get(0));
                own.put("cluster.listen", addresses.get(id));
            }
            nodes.add(new Node(id, protocol, own));
        }
        nodes.forEach(Node::launch);
        try {
            nodes.forEach(Node::awaitReady);
        } catch (IllegalStateException late) {
            end(this);
            throw late;
        }
    }

    /** A setting of a test as a file has it. */
    public static String text(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        return value instanceof Password password ? password.value() : value.toString();
    }

    /** Kafka's keys that Millrace does not have are about what it does not do, or does in another way. */
    private static Map<String, String> understood(Map<String, String> settings) {
        try (Stream<String> lines = Files.lines(KEYS)) {
            Set<String> known = lines.filter(line -> line.matches("#[a-z.]+=.*"))
                    .map(line -> line.substring(1, line.indexOf('=')))
                    .collect(Collectors.toSet());
            known.add("producer.id.expiration.check.interval.ms"); // Taken, but not listed, as in Kafka.
            return settings.entrySet().stream()
                    .filter(setting ->
                            known.contains(setting.getKey()) || setting.getKey().startsWith("listener.name."))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private void empty() {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", plainBootstrap()))) {
            admin.deleteTopics(admin.listTopics().names().get()).all().get();
            List<String> groups = admin.listGroups().all().get().stream()
                    .map(GroupListing::groupId)
                    .toList();
            admin.deleteConsumerGroups(groups).all().get();
            forgetSettingsOfGroups(admin);
            if (settings.contains("authorizer.class.name")) {
                admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
            }
            List<ClientQuotaAlteration> quotas = new ArrayList<>();
            admin.describeClientQuotas(ClientQuotaFilter.all())
                    .entities()
                    .get()
                    .forEach((entity, limits) -> quotas.add(new ClientQuotaAlteration(
                            entity,
                            limits.keySet().stream()
                                    .map(limit -> new ClientQuotaAlteration.Op(limit, null))
                                    .toList())));
            admin.alterClientQuotas(quotas).all().get();
            List<UserScramCredentialAlteration> users = new ArrayList<>();
            admin.describeUserScramCredentials()
                    .all()
                    .get()
                    .forEach((name, user) -> user.credentialInfos()
                            .forEach(known -> users.add(new UserScramCredentialDeletion(name, known.mechanism()))));
            if (!users.isEmpty()) {
                admin.alterUserScramCredentials(users).all().get();
            }
        } catch (Exception stillInUse) {
            kill();
            nodes.forEach(Node::launch);
            nodes.forEach(Node::awaitReady);
        }
    }

    /** They outlive their groups, and tests give the same name to theirs. */
    private static void forgetSettingsOfGroups(Admin admin) throws InterruptedException, ExecutionException {
        Collection<ConfigResource> groups = admin.listConfigResources(
                        Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions())
                .all()
                .get();
        Map<ConfigResource, Collection<AlterConfigOp>> resets = new HashMap<>();
        admin.describeConfigs(groups).all().get().forEach((group, settings) -> {
            List<AlterConfigOp> own = settings.entries().stream()
                    .filter(setting -> setting.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG)
                    .map(setting -> new AlterConfigOp(setting, AlterConfigOp.OpType.DELETE))
                    .toList();
            resets.put(group, own);
        });
        resets.values().removeIf(Collection::isEmpty);
        if (!resets.isEmpty()) {
            admin.incrementalAlterConfigs(resets).all().get();
        }
    }

    /** Makes users of the form {@code SCRAM-SHA-256=[name=ann,password=secret]}. */
    public void createUsers(List<String> users) {
        if (users.isEmpty()) {
            return;
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", plainBootstrap()))) {
            admin.alterUserScramCredentials(
                            users.stream().map(MillraceCluster::user).toList())
                    .all()
                    .get();
        } catch (InterruptedException | ExecutionException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static UserScramCredentialAlteration user(String text) {
        Matcher parts = USER.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("no user: " + text);
        }
        ScramMechanism mechanism = ScramMechanism.fromMechanismName(parts.group(1));
        return new UserScramCredentialUpsertion(
                parts.group(2), new ScramCredentialInfo(mechanism, 4_096), parts.group(3));
    }

    public String bootstrap() {
        return nodes.stream().map(Node::address).collect(Collectors.joining(","));
    }

    /** Where everybody gets in, whatever the test's own listener asks for. */
    String plainBootstrap() {
        return nodes.stream().map(node -> "localhost:" + node.plainPort).collect(Collectors.joining(","));
    }

    /** Port of a node for the listener that a test names; those that it has for brokers are open to everybody. */
    int port(int id, Object listener) {
        boolean open = listener != null && OPEN_LISTENERS.contains(nameOf(listener));
        return open ? nodes.get(id).plainPort : nodes.get(id).port;
    }

    private static String nameOf(Object listener) {
        return listener instanceof ListenerName name ? name.value() : listener.toString();
    }

    List<Integer> ports() {
        return nodes.stream().map(Node::port).toList();
    }

    List<Integer> plainRunningPorts() {
        return nodes.stream()
                .filter(node -> node.process.isAlive())
                .map(node -> node.plainPort)
                .toList();
    }

    /** Where the running nodes answer HTTP. */
    List<String> httpAddresses() {
        return nodes.stream()
                .filter(node -> node.process.isAlive())
                .map(Node::httpAddress)
                .toList();
    }

    /** Where a node keeps its logs. */
    List<Path> directories(int id) {
        return nodes.get(id).directories;
    }

    public boolean isRunning(int id) {
        return nodes.get(id).process.isAlive();
    }

    public void stop(int id) {
        nodes.get(id).stop();
        lacksMajority |= running() * 2 <= nodes.size();
    }

    /** Starts a node again; where the majority was lost none gets ready before all are back, so only the last one is awaited. */
    public void restart(int id) {
        nodes.get(id).launch();
        lacksMajority &= running() < nodes.size();
        if (!lacksMajority) {
            nodes.stream().filter(node -> node.process.isAlive()).forEach(Node::awaitReady);
        }
    }

    private long running() {
        return nodes.stream().filter(node -> node.process.isAlive()).count();
    }

    private boolean isWhole() {
        return nodes.stream().allMatch(node -> node.starts == 1 && node.process.isAlive());
    }

    private void kill() {
        nodes.forEach(node -> node.process.destroyForcibly());
        nodes.forEach(Node::forget);
    }

    /** One process and its directory. */
    private static final class Node {
        private final int port = FreePorts.next();
        private final int plainPort;
        private final Path home;
        private final List<String> command;
        private final List<Path> directories;
        private Process process;
        private Path log;
        private int starts;

        Node(int id, String protocol, Map<String, String> settings) {
            boolean plain = protocol.equals("PLAINTEXT");
            this.plainPort = plain ? port : FreePorts.next();
            try {
                this.home = Files.createTempDirectory("millrace-kafka-test-" + id + "-");
            } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
            Map<String, String> all = new TreeMap<>(settings);
            directories = Stream.of(all.getOrDefault(DIRECTORIES, "data").split(","))
                    .map(home::resolve)
                    .toList();
            all.put(DIRECTORIES, directories.stream().map(Path::toString).collect(Collectors.joining(",")));
            all.put(
                    "listeners",
                    "PLAINTEXT://localhost:" + plainPort + (plain ? "" : "," + protocol + "://localhost:" + port));
            command = new ArrayList<>(List.of("java", "-Xms64m", "-Xmx256m", "-XX:MaxDirectMemorySize=256m"));
            command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
            if (Files.exists(CLASSES)) {
                command.addAll(List.of("-XX:SharedArchiveFile=" + CLASSES, "-Xlog:cds=off", "-Xlog:cds+dynamic=off"));
            }
            command.addAll(List.of("-jar", JAR.toString(), "start"));
            all.forEach((key, value) -> command.add("--set=" + key + "=" + value));
        }

        int port() {
            return port;
        }

        String address() {
            return "localhost:" + port;
        }

        /** The system has chosen the port. */
        String httpAddress() {
            try {
                Matcher said = HTTP.matcher(Files.readString(log));
                return said.find() ? said.group(1) : "";
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }

        void launch() {
            log = home.resolve("log-" + starts++);
            home.toFile().mkdirs();
            try {
                process = new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
            } catch (IOException noJava) {
                throw new UncheckedIOException(noJava);
            }
        }

        void awaitReady() {
            long deadline = System.nanoTime() + READY_PATIENCE.toNanos();
            try {
                while (!Files.readString(log).contains(" ready in ")) {
                    if (!process.isAlive() || System.nanoTime() > deadline) {
                        throw new IllegalStateException("A node did not get ready: " + Files.readString(log));
                    }
                    process.waitFor(50, TimeUnit.MILLISECONDS);
                }
            } catch (IOException | InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }

        void stop() {
            process.destroy();
            try {
                if (!process.waitFor(STOP_PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                    throw new IllegalStateException("A node did not stop: " + Files.readString(log));
                }
            } catch (IOException | InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }

        /** Removes what a node has left that was killed, so that it starts anew the next time, if there is one. */
        void forget() {
            try {
                process.waitFor();
                for (; starts > 0; starts--) {
                    Files.write(SAID, Files.readAllBytes(home.resolve("log-" + (starts - 1))), CREATE, APPEND);
                }
                if (Files.exists(home)) {
                    try (Stream<Path> files = Files.walk(home)) {
                        files.sorted(Comparator.reverseOrder())
                                .map(Path::toFile)
                                .forEach(File::delete);
                    }
                }
            } catch (IOException | InterruptedException left) {
                throw new IllegalStateException(left);
            }
        }
    }
}
