package io.millrace.feature.queues.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each node of three is killed once under load, with the partitions, the members and the states that it has, while some consumers hang and
 * others are killed with the records that they have: every record is accepted once or becomes a dead letter.
 */
@Tag("fault")
class ShareFailoverIT {
    private static final String TOPIC = "jobs";
    private static final String GROUP = "workers";
    private static final String LETTERS = "dlq.workers";
    private static final int PARTITIONS = 3;
    private static final int BATCH = 50;
    private static final Duration LOCK = Duration.ofSeconds(3);
    private static final int LEAST_KILLS = 4;
    private static final Duration DOWN = Duration.ofSeconds(4);
    private static final Duration UP = Duration.ofSeconds(2);
    private static final Map<String, String> SETTINGS = Map.of(
            "share.coordinator.state.topic.num.partitions", "3",
            "offsets.topic.num.partitions", "3",
            "group.share.min.record.lock.duration.ms", "1000",
            "group.share.min.session.timeout.ms", "1000",
            "group.share.min.heartbeat.interval.ms", "500");

    private static final Map<String, String> GROUP_SETTINGS = Map.of(
            "share.auto.offset.reset", "earliest",
            "share.record.lock.duration.ms", Long.toString(LOCK.toMillis()),
            "share.session.timeout.ms", "5000",
            "share.heartbeat.interval.ms", "1000",
            "errors.deadletterqueue.topic.name", LETTERS,
            "share.deadletter.max.per.minute", "100000");

    private final Set<String> written = ConcurrentHashMap.newKeySet();
    private int next;

    private void write(KafkaProducer<String, String> producer) {
        for (int i = 0; i < BATCH; i++) {
            String value = Integer.toString(next++);
            var _ = producer.send(new ProducerRecord<>(TOPIC, value, value), (metadata, failure) -> {
                if (failure == null) {
                    written.add(value);
                }
            });
        }
        producer.flush();
    }

    private void writeFor(KafkaProducer<String, String> producer, Duration duration) throws InterruptedException {
        long endNanos = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() < endNanos) {
            write(producer);
            Thread.sleep(100);
        }
    }

    private static void configure(FatJarCluster cluster) throws Exception {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            List<AlterConfigOp> changes = GROUP_SETTINGS.entrySet().stream()
                    .map(setting -> new AlterConfigOp(
                            new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                    .toList();
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), changes))
                    .all()
                    .get();
        }
    }

    private static List<SharePartitionOffsetInfo> offsets(Admin admin) throws Exception {
        return List.copyOf(admin.listShareGroupOffsets(Map.of(GROUP, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(GROUP)
                .get()
                .values());
    }

    /** Values of all dead letters with their reasons; after a failover one may be there twice. */
    private static Map<String, String> letters(String bootstrap) {
        Map<String, String> letters = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(bootstrap, Map.of())) {
            List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> new TopicPartition(LETTERS, partition))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Await.until("all letters are read", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(letter -> letters.put(letter.value(), reason(letter)));
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return letters;
    }

    private static String reason(ConsumerRecord<String, String> letter) {
        return new String(letter.headers().lastHeader("dlq.reason").value(), UTF_8);
    }

    /** Each node once, while other consumers hang or are killed themselves. */
    private void killUnderLoad(FatJarCluster cluster, SharedWork work, ShareHistory history) throws Exception {
        try (var producer = Clients.producer(cluster.bootstrap(), Map.of())) {
            try (MortalConsumers mortals = new MortalConsumers(cluster.bootstrap(), GROUP, TOPIC, 2, history)) {
                for (int node = 1; node <= 3; node++) {
                    writeFor(producer, UP);
                    work.addOneThatHangs();
                    history.addBrokerKill(ShareWorker.nowMicros());
                    cluster.node(node).kill();
                    writeFor(producer, DOWN);
                    cluster.start(node);
                }
                Await.until("enough consumers are killed", () -> {
                    write(producer);
                    return mortals.kills() >= LEAST_KILLS;
                });
                assertThat(mortals.failures()).isEmpty();
                System.out.println(mortals.kills() + " consumers were killed");
            }
            writeFor(producer, UP);
        }
    }

    @Test
    void everyRecordIsWorkedOnAndNoneTwiceThoughNodesAndConsumersAreKilled(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, 3, SETTINGS)) {
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic(TOPIC, PARTITIONS, (short) 3));
            cluster.createTopics(new NewTopic(LETTERS, PARTITIONS, (short) 3)
                    .configs(Map.of("errors.deadletterqueue.group.enable", "true")));
            configure(cluster);
            ShareHistory history = new ShareHistory();
            try (SharedWork work = new SharedWork(cluster.bootstrap(), GROUP, TOPIC, 3, history)) {
                killUnderLoad(cluster, work, history);
                try (Admin admin = Clients.admin(cluster.bootstrap())) {
                    Await.until(
                            "every record is settled",
                            Duration.ofMinutes(2),
                            () -> offsets(admin),
                            offsets -> offsets.size() == PARTITIONS
                                    && offsets.stream()
                                            .allMatch(offset -> offset.lag().equals(Optional.of(0L))));
                }
                Map<String, String> letters = letters(cluster.bootstrap());

                assertThat(written).hasSizeGreaterThan(500);
                assertThat(work.deaths()).isEmpty();
                assertThat(history.settledTwice()).isEmpty();
                assertThat(history.lockedTooLong(LOCK)).isEmpty();
                Await.untilAsserted(
                        "every consumer has heard what it has settled",
                        () -> assertThat(history.unanswered(written)).isSubsetOf(letters.keySet()));
                assertThat(letters.keySet())
                        .containsAll(
                                written.stream().filter(ShareWorker::isBroken).toList());
                letters.keySet().removeIf(ShareWorker::isBroken);
                assertThat(letters)
                        .as("given up, though nothing is wrong with them")
                        .allSatisfy((value, reason) -> assertThat(reason).isEqualTo("delivery-limit"));
                System.out.printf(
                        "of %s records %s came again, and %s were given up for that%n",
                        written.size(), history.repeated(), letters.size());
            } catch (AssertionError failed) {
                System.err.println(cluster.story());
                throw failed;
            }
        }
    }
}
