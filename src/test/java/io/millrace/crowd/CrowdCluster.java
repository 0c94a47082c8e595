package io.millrace.crowd;

import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;

/** The brokers under test: one or several processes of the fat jar, each with a plaintext and a TLS listener. */
public final class CrowdCluster implements AutoCloseable {
    private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(30);

    private final FatJarCluster cluster;
    private final List<Integer> tlsPorts = new ArrayList<>();
    private final Path truststore;
    private final CertificateAuthority authority;

    public CrowdCluster(Path home, int size, Map<String, String> settings) throws Exception {
        Instant now = Instant.now();
        authority = CertificateAuthority.create("crowd", now, CERTIFICATE_LIFETIME);
        Files.createDirectories(home);
        truststore = Files.writeString(home.resolve("ca.pem"), Identity.pem(authority.certificate()));
        Identity broker = authority.issue("broker", List.of("127.0.0.1"), now, CERTIFICATE_LIFETIME);
        Path keystore = Files.writeString(home.resolve("broker.pem"), broker.certificatesPem() + broker.keyPem());
        cluster = new FatJarCluster(home, size, settings);
        for (int nodeId = 1; nodeId <= size; nodeId++) {
            FatJarNode node = cluster.node(nodeId);
            tlsPorts.add(FreePorts.next());
            node.set("listeners", node.setting("listeners") + ",SSL://127.0.0.1:" + tlsPort(nodeId));
            node.set("ssl.keystore.location", keystore.toString());
        }
    }

    public void start() throws Exception {
        cluster.start(IntStream.rangeClosed(1, size()).toArray());
    }

    int size() {
        return tlsPorts.size();
    }

    /** Node IDs start at 1. */
    public FatJarNode node(int nodeId) {
        return cluster.node(nodeId);
    }

    List<FatJarNode> nodes() {
        return IntStream.rangeClosed(1, size()).mapToObj(this::node).toList();
    }

    public String bootstrap() {
        return cluster.bootstrap();
    }

    int tlsPort(int nodeId) {
        return tlsPorts.get(nodeId - 1);
    }

    /** The configs with which a Java client uses the TLS listeners. */
    Map<String, Object> tlsClientConfigs() {
        return Map.of(
                "bootstrap.servers",
                tlsPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")),
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                truststore.toString());
    }

    /** A context for raw sockets that trusts the brokers. */
    SSLContext tlsContext() throws Exception {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", authority.certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    /** Creates a topic with a replica on every broker, and waits until all its partitions have leaders. */
    public void createTopic(String topic, int partitions, Map<String, String> configs) throws Exception {
        cluster.createTopics(new NewTopic(topic, partitions, (short) size()).configs(configs));
    }

    /** Creates the topics in one request. */
    void createTopics(List<String> topics, int partitions) throws Exception {
        cluster.createTopics(topics.stream()
                .map(topic -> new NewTopic(topic, partitions, (short) size()))
                .toArray(NewTopic[]::new));
    }

    public MetadataResponseTopic describe(String topic) {
        return FatJarCluster.toldBy(node(1), List.of(topic)).topics().find(topic);
    }

    /** The partitions of a topic by the node ID of their leader. */
    public Map<Integer, List<Integer>> partitionsByLeader(String topic) {
        MetadataResponseTopic described = Await.until(
                "all partitions of " + topic + " have a leader",
                Await.PATIENCE,
                () -> describe(topic),
                found -> found.errorCode() == 0 && found.partitions().stream().allMatch(each -> each.leaderId() > 0));
        return described.partitions().stream()
                .collect(Collectors.groupingBy(
                        MetadataResponsePartition::leaderId,
                        Collectors.mapping(MetadataResponsePartition::partitionIndex, Collectors.toList())));
    }

    /** The sum of the end offsets of a topic. */
    public long recordCount(String topic) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = partitionsByLeader(topic).values().stream()
                .flatMap(List::stream)
                .collect(Collectors.toMap(index -> new TopicPartition(topic, index), index -> OffsetSpec.latest()));
        try (Admin admin = Clients.admin(bootstrap())) {
            return admin.listOffsets(latest).all().get().values().stream()
                    .mapToLong(ListOffsetsResultInfo::offset)
                    .sum();
        }
    }

    /** What the brokers have logged. */
    String logs() {
        return cluster.story();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
