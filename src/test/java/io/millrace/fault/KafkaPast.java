package io.millrace.fault;

import static io.millrace.testkit.ClientSession.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.PolledGroup;
import io.millrace.testkit.ReferenceKafka;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** What a Kafka went through before its directory is taken over: settings of every kind, and several lives with clients. */
final class KafkaPast {
    static final String PLAIN = "plain";
    static final String COMPACTED = "compacted";
    static final String TRANSACTIONAL = "transactional";
    static final List<String> TOPICS = List.of(PLAIN, COMPACTED, TRANSACTIONAL);
    static final String CLASSIC_GROUP = "classic-group";
    static final String CONSUMER_GROUP = "consumer-group";
    static final String TRANSACTIONAL_ID = "left-open";

    /** Older than the default retention: who does not know that these records are kept for good deletes them. */
    private static final long LONG_AGO_MS = 1_500_000_000_000L;

    private static final int RECORDS = 20;

    private KafkaPast() {}

    /** A Kafka whose metadata log is in a directory of its own, as its users can have it. */
    static ReferenceKafka kafka(Path home) {
        return quicklyRestarting(
                home,
                Map.of(
                        "metadata.log.dir", metadataDir(home).toString(),
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:ANONYMOUS",
                        "log.cleaner.backoff.ms", "100",
                        "group.initial.rebalance.delay.ms", "0",
                        "log.initial.task.delay.ms",
                                "3600000")); // Kafka deletes by its default before it knows better.
    }

    /** A start and a controlled shutdown each take several heartbeats, and a start after a kill waits for the old session to expire. */
    static ReferenceKafka quicklyRestarting(Path home, Map<String, String> overrides) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "broker.heartbeat.interval.ms", "200",
                "broker.session.timeout.ms", "5000",
                "log.cleaner.dedupe.buffer.size", "8388608"));
        settings.putAll(overrides);
        return new ReferenceKafka(home, settings);
    }

    static Path metadataDir(Path home) {
        return home.resolve("metadata");
    }

    /** Everything that is set once. */
    static void settle(ClientSession session) throws Exception {
        set(session, ConfigResource.Type.BROKER, "", "log.retention.ms", "-1");
        set(session, ConfigResource.Type.BROKER, "1", "message.max.bytes", "2000000");
        set(session, ConfigResource.Type.GROUP, CONSUMER_GROUP, "consumer.session.timeout.ms", "50000");
        session.create(PLAIN, 3, Map.of());
        session.create(
                COMPACTED,
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0.01"));
        session.create(TRANSACTIONAL, 1, Map.of("max.message.bytes", "500000"));
        session.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                .all()
                .get();
        session.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "ann")),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1_000_000.0)))))
                .all()
                .get();
        session.admin()
                .createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, PLAIN, PatternType.LITERAL),
                        new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    private static void set(ClientSession session, ConfigResource.Type type, String name, String key, String value)
            throws Exception {
        session.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(type, name),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    /** One life: records, positions of groups of both protocols, a committed and an aborted transaction. */
    static void live(ClientSession session) throws Exception {
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        IntStream.range(0, RECORDS).forEach(i -> {
            records.add(new ProducerRecord<>(PLAIN, i % 3, LONG_AGO_MS, "k" + i, "v" + i));
            records.add(new ProducerRecord<>(COMPACTED, 0, "k" + i % 3, "v" + i));
        });
        send(session.producer(Map.of()), records.stream());
        KafkaProducer<String, String> transactions = session.producer(Map.of("transactional.id", "finished"));
        transactions.initTransactions();
        for (boolean commit : new boolean[] {false, true}) {
            transactions.beginTransaction();
            send(transactions, records(commit ? "committed" : "aborted"));
            if (commit) {
                transactions.commitTransaction();
            } else {
                transactions.abortTransaction();
            }
        }
        consume(session, CLASSIC_GROUP, Map.of());
        consume(session, CONSUMER_GROUP, Map.of("group.protocol", "consumer"));
    }

    /** Takes up the transactional id whose transaction was left open, which ends that one, and commits another. */
    static void takeUp(ClientSession session) throws Exception {
        KafkaProducer<String, String> successor = session.producer(Map.of("transactional.id", TRANSACTIONAL_ID));
        successor.initTransactions();
        successor.beginTransaction();
        send(successor, records("taken up"));
        successor.commitTransaction();
    }

    private static Stream<ProducerRecord<String, String>> records(String value) {
        return IntStream.range(0, 3).mapToObj(i -> new ProducerRecord<>(TRANSACTIONAL, 0, "k" + i, value));
    }

    /** Reads on as a member until it has everything, which is what this life wrote and nothing else, and commits. */
    private static void consume(ClientSession session, String groupId, Map<String, Object> config) {
        PolledGroup group = new PolledGroup(session, groupId, config);
        group.join(PLAIN, Map.of("fetch.max.wait.ms", Inventory.FETCH_WAIT_MS));
        group.pollUntil(groupId + " has read on", () -> group.records().size() >= RECORDS);
        group.commit();
        assertThat(group.records()).as("read by %s", groupId).hasSize(RECORDS);
    }

    /** Leaves a transaction open, whose producer is never heard of again. */
    static void leaveOpen(ClientSession session) throws Exception {
        KafkaProducer<String, String> open = Clients.producer(
                session.bootstrap(), Map.of("transactional.id", TRANSACTIONAL_ID, "transaction.timeout.ms", 800_000));
        open.initTransactions();
        open.beginTransaction();
        send(open, records("open"));
        open.close(Duration.ZERO); // Given time, it would abort the transaction.
    }

    /** Waits until compaction has left gaps. */
    static void awaitCompaction(ClientSession session) {
        Await.until(
                "the log is compacted",
                ClientSession.PATIENCE,
                () -> Inventory.records(session, new TopicPartition(COMPACTED, 0), "read_uncommitted"),
                records -> !records.get(0).startsWith("0 "));
    }
}
