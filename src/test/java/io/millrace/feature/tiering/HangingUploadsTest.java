package io.millrace.feature.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.StoreServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HangingUploadsTest {
    private static final int PARTITIONS = 5;

    @Test
    void partitionsWhoseCopiesHaveFailedLeavePlacesToOthers(@TempDir Path home) throws Exception {
        try (MemoryStore memory = new MemoryStore();
                FaultyStore store = new FaultyStore(memory.port());
                HttpNode node = HttpNode.start(home, settings(store));
                Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<byte[], byte[]> producer = Clients.bytesProducer(node.bootstrap(), Map.of())) {
            String bad = create(admin, "bad", PARTITIONS);
            create(admin, "good", 1);
            Set<String> refused = ConcurrentHashMap.newKeySet();
            memory.forbid((method, key) -> key.contains(bad));
            store.faults((method, path) -> {
                if (path.contains(bad)) {
                    refused.add(path.substring(0, path.lastIndexOf('/')));
                }
                return StoreFault.NONE;
            });
            for (int partition = 0; partition < PARTITIONS; partition++) {
                fill(producer, "bad", partition);
            }
            Await.until("each has failed", () -> refused.size() == PARTITIONS);
            AtomicInteger hanging = new AtomicInteger();
            store.hang(request -> request.path().contains(bad) && hanging.incrementAndGet() > 0);
            Await.until("they hang", () -> hanging.get() >= 2);

            fill(producer, "good", 0);

            Await.until(
                    "the other is copied",
                    () -> node.http().get("/admin/topics/good/store").json().getLong("remote_bytes") > 0);
            assertThat(hanging).hasValue(2);
        }
    }

    @Test
    void recordsThatAreDeletedDuringTheFirstUploadStayDeleted(@TempDir Path home) throws Exception {
        try (MemoryStore memory = new MemoryStore();
                FaultyStore store = new FaultyStore(memory.port());
                HttpNode node = HttpNode.start(home, settings(store));
                Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<byte[], byte[]> producer = Clients.bytesProducer(node.bootstrap(), Map.of())) {
            String id = create(admin, "orders", 1);
            TopicPartition partition = new TopicPartition("orders", 0);
            Semaphore gate = new Semaphore(0);
            store.faults((method, path) -> {
                if (path.contains(id)) {
                    gate.acquireUninterruptibly();
                }
                return StoreFault.NONE;
            });
            try {
                fill(producer, "orders", 0);
                Await.until("the upload has started", gate::hasQueuedThreads);

                admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                        .all()
                        .get();
            } finally {
                gate.release(Integer.MAX_VALUE);
            }

            Await.until(
                    "the upload is committed",
                    () -> node.http().get("/admin/topics/orders/store").json().getLong("remote_bytes") > 0);
            assertThat(admin.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                            .partitionResult(partition)
                            .get()
                            .offset())
                    .isEqualTo(1);
        }
    }

    private static String[] settings(FaultyStore store) {
        return Stream.concat(
                        StoreServer.settings(store.url()).entrySet().stream()
                                .flatMap(setting -> Stream.of(setting.getKey(), setting.getValue())),
                        Stream.of("remote.log.manager.task.interval.ms", "50"))
                .toArray(String[]::new);
    }

    /** Returns its id. */
    private static String create(Admin admin, String topic, int partitions) throws Exception {
        NewTopic wanted = new NewTopic(topic, partitions, (short) 1)
                .configs(Map.of("remote.storage.enable", "true", "segment.bytes", "1048576"));
        return admin.createTopics(List.of(wanted)).topicId(topic).get().toString();
    }

    private static void fill(KafkaProducer<byte[], byte[]> producer, String topic, int partition) throws Exception {
        for (int record = 0; record < 3; record++) {
            producer.send(new ProducerRecord<>(topic, partition, null, new byte[600_000]))
                    .get();
        }
    }
}
