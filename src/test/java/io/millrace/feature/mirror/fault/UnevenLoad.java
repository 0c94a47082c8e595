package io.millrace.feature.mirror.fault;

import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes what makes logs uneven: transactions that are committed, aborted and open for long, keys that are compacted, and records that are
 * deleted. Whatever fails is begun anew, so it says nothing of what was acknowledged. Works on a thread of its own.
 */
final class UnevenLoad implements AutoCloseable {
    static final String DELETED = "mixed";
    static final String COMPACTED = "compacted";

    private static final int KEYS = 200;
    private static final int DELETE_EVERY = 40;
    private static final Duration STOP_PATIENCE = Duration.ofMinutes(2);

    private final String bootstrap;
    private final int partitions;
    private final RandomGenerator random;
    private final Thread writing;
    private volatile boolean stopping;

    UnevenLoad(String bootstrap, int partitions, long seed) {
        this.bootstrap = bootstrap;
        this.partitions = partitions;
        this.random = new Random(seed);
        this.writing = new Thread(this::write, "uneven load");
        writing.start();
    }

    static NewTopic[] topics(int partitions, int replicas) {
        return new NewTopic[] {
            new NewTopic(DELETED, partitions, (short) replicas)
                    .configs(Map.of("min.insync.replicas", "2", "segment.bytes", "1048576")),
            new NewTopic(COMPACTED, partitions, (short) replicas)
                    .configs(Map.of(
                            "min.insync.replicas",
                            "2",
                            "segment.bytes",
                            "1048576",
                            "cleanup.policy",
                            "compact",
                            "min.cleanable.dirty.ratio",
                            "0.05"))
        };
    }

    private void write() {
        while (!stopping) {
            try (KafkaProducer<String, String> producer = Clients.producer(
                            bootstrap,
                            Map.of(
                                    "transactional.id", "mixed",
                                    "max.block.ms", 20_000,
                                    "request.timeout.ms", 5_000,
                                    "delivery.timeout.ms", 15_000));
                    Admin admin = Clients.admin(bootstrap)) {
                producer.initTransactions();
                for (int turn = 1; !stopping; turn++) {
                    transaction(producer);
                    if (turn % DELETE_EVERY == 0) {
                        delete(admin);
                    }
                }
            } catch (KafkaException brokenOff) {
                // A node was killed: the next producer aborts what is open.
            }
        }
    }

    private void transaction(KafkaProducer<String, String> producer) {
        producer.beginTransaction();
        int records = 1 + random.nextInt(40);
        for (int record = 0; record < records; record++) {
            String topic = random.nextBoolean() ? DELETED : COMPACTED;
            String value = "x".repeat(random.nextInt(2_000));
            var _ = producer.send(
                    new ProducerRecord<>(topic, random.nextInt(partitions), "key " + random.nextInt(KEYS), value));
        }
        producer.flush();
        if (random.nextInt(20) == 0) {
            pause(2_000); // Holds readers back meanwhile.
        }
        if (random.nextInt(4) == 0) {
            producer.abortTransaction();
        } else {
            producer.commitTransaction();
        }
        pause(20);
    }

    private void delete(Admin admin) {
        TopicPartition partition = new TopicPartition(DELETED, random.nextInt(partitions));
        try {
            long end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition)
                    .get()
                    .offset();
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(Math.max(0, end - random.nextInt(500)))))
                    .all()
                    .get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException later) {
            // Its leader was killed.
        }
    }

    private static void pause(int ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends when no transaction is open. */
    void stop() throws InterruptedException {
        stopping = true;
        writing.join(STOP_PATIENCE.toMillis());
        if (writing.isAlive()) {
            throw new AssertionError("the uneven load does not end");
        }
    }

    /** Lets it end by itself; a transaction that is open stays so. */
    void abandon() {
        stopping = true;
    }

    @Override
    public void close() {
        abandon();
    }
}
