package io.millrace.feature.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.client.ProfileStore;
import io.millrace.common.text.PropertiesFile;
import io.millrace.security.keys.KeyStores;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.NodePlace;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;

/** Three brokers with the configuration and the secrets that {@code cluster init} has written, on free ports. */
final class InitializedCluster implements AutoCloseable {
    private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");
    private static final Set<String> OWN_KEYS = Set.of("log.dirs", "http.port", "cluster", "cluster.listen");

    private final Path config;
    private final FatJarCluster nodes;

    static void writeConfig(Path config) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(FatJarNode.javaCommand(FatJarNode.JAR, List.of()));
        command.addAll(List.of("cluster", "init", "--dir", config.toString()));
        command.addAll(HOSTS);
        Map<String, String> environment = Map.of(ProfileStore.DIRECTORY_VARIABLE, config + "-profiles");
        try (ChildProcess init =
                ChildProcess.start("init", command, config.resolve("..").normalize(), environment)) {
            assertThat(init.awaitExit(Await.PATIENCE)).as(init::story).isZero();
        }
    }

    /** The brokers are not started yet. */
    InitializedCluster(Path config, Path home, Map<String, String> settings) throws IOException {
        this.config = config;
        this.nodes = new FatJarCluster(
                home,
                HOSTS.stream()
                        .map(host -> new NodePlace(host, List.of(), Map.of()))
                        .toList(),
                settings);
        for (int id = 1; id <= HOSTS.size(); id++) {
            FatJarNode node = node(id);
            Path directory = config.resolve(HOSTS.get(id - 1));
            PropertiesFile.read(directory.resolve("millrace.properties")).forEach((key, value) -> {
                if (key.endsWith("listeners")) {
                    node.set(key, "SASL_SSL://" + node.bootstrap());
                } else if (!OWN_KEYS.contains(key)) {
                    node.set(
                            key,
                            key.endsWith(".port")
                                    ? Integer.toString(FreePorts.next())
                                    : value.replace("${config.dir}", directory.toString()));
                }
            });
        }
    }

    FatJarNode node(int id) {
        return nodes.node(id);
    }

    void start(int... ids) throws IOException, InterruptedException {
        nodes.start(ids);
    }

    private String https(int id) {
        return node(id).http().replace("http:", "https:");
    }

    /** Returns the administrator's command, which is sent to a broker. */
    String[] command(int id, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of(
                "--http",
                https(id),
                "--command-config",
                config.resolve("admin.properties").toString()));
        return all.toArray(String[]::new);
    }

    Connection asAdmin() throws Exception {
        return as(
                "admin",
                Files.readString(config.resolve(HOSTS.get(0)).resolve("initial-password"))
                        .strip());
    }

    /** Its HTTP requests go to the last broker. */
    Connection as(String user, String password) throws Exception {
        Map<String, Object> security = new HashMap<>(PropertiesFile.read(config.resolve("admin.properties")));
        security.keySet().removeAll(Set.of("bootstrap.servers", "http.address"));
        security.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + password + "\";");
        SSLContext tls = SSLContext.getInstance("TLS");
        try (InputStream pem = Files.newInputStream(config.resolve("ca.pem"))) {
            var authority =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
            tls.init(null, KeyStores.trustManagers(List.of(authority)).getTrustManagers(), null);
        }
        String basic = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
        return new Connection(
                nodes.bootstrap(),
                security,
                https(HOSTS.size()),
                HttpClient.newBuilder().sslContext(tls).build(),
                Map.of("Authorization", "Basic " + basic));
    }

    /** Returns all topics. */
    Map<String, TopicDescription> awaitAllInSync() throws Exception {
        try (Admin admin = asAdmin().admin()) {
            Map<String, TopicDescription> topics = new HashMap<>();
            Await.until("all brokers are active, and all replicas are in sync", Await.PATIENCE.multipliedBy(3), () -> {
                boolean settled = admin.describeCluster().nodes().get().size() == HOSTS.size()
                        && admin.listPartitionReassignments()
                                .reassignments()
                                .get()
                                .isEmpty();
                var names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                        .names()
                        .get();
                topics.putAll(admin.describeTopics(names).allTopicNames().get());
                return settled
                        && topics.values().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .allMatch(each ->
                                        each.isr().size() == each.replicas().size());
            });
            return topics;
        }
    }

    @Override
    public void close() {
        nodes.close();
    }
}
