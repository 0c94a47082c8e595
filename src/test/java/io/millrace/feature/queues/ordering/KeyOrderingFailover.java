package io.millrace.feature.queues.ordering;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Kills the leader of a key-ordered partition while workers accept and release its records. Arguments: directory, kills. */
public final class KeyOrderingFailover {
    private static final String NAME = "jobs";
    private static final int KEYS = 100;
    private static final int WORKERS = 8;
    private static final int RECORDS_PER_KILL = 4_000;
    private static final int RELEASE_EVERY = 23;

    private KeyOrderingFailover() {}

    public static void main(String[] arguments) throws Exception {
        int kills = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 6;
        Map<String, String> configs =
                Map.of("share.coordinator.state.topic.num.partitions", "3", "offsets.topic.num.partitions", "3");
        try (FatJarCluster cluster = new FatJarCluster(Path.of(arguments[0]), 3, configs)) {
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic(NAME, 1, (short) 3));
            OrderedWorkers.configure(cluster.bootstrap(), NAME, Map.of("share.retry.backoff.ms", "10"));
            KeySequences sequences = new KeySequences(NAME, KEYS);
            try (var producer = Clients.producer(cluster.bootstrap(), Map.of());
                    OrderedWorkers workers = new OrderedWorkers(
                            cluster.bootstrap(), NAME, WORKERS, record -> process(record, sequences))) {
                for (int kill = 0; kill < kills; kill++) {
                    sequences.produce(producer, RECORDS_PER_KILL);
                    killLeader(cluster, workers, sequences);
                }
                workers.awaitCompletion(sequences);
            }
            System.out.printf(
                    Locale.ROOT,
                    "%,d records and %d leader kills: none lost, none out of order, %,d redelivered%n",
                    sequences.receivedCount(),
                    kills,
                    sequences.redeliveries());
        }
    }

    /** A released record does not count as received, so its successor must not arrive before its redelivery. */
    private static AcknowledgeType process(ConsumerRecord<String, String> record, KeySequences sequences) {
        Await.passing(Duration.ofMillis(5));
        if (record.offset() % RELEASE_EVERY == 0 && record.deliveryCount().orElseThrow() == 1) {
            return AcknowledgeType.RELEASE;
        }
        sequences.receive(record);
        return AcknowledgeType.ACCEPT;
    }

    private static void killLeader(FatJarCluster cluster, OrderedWorkers workers, KeySequences sequences)
            throws Exception {
        int leader = FatJarCluster.toldBy(cluster.node(1), List.of(NAME))
                .topics()
                .find(NAME)
                .partitions()
                .get(0)
                .leaderId();
        workers.await("the workers are busy", () -> backlog(sequences) < RECORDS_PER_KILL * 3 / 4);
        cluster.node(leader).kill();
        System.out.printf(Locale.ROOT, "Killed broker %d with a backlog of %,d records%n", leader, backlog(sequences));
        workers.await("another leader delivers", () -> backlog(sequences) < RECORDS_PER_KILL / 2);
        cluster.start(leader);
        cluster.awaitInSync(NAME);
    }

    private static int backlog(KeySequences sequences) {
        return sequences.createdCount() - sequences.receivedCount();
    }
}
