package io.millrace.feature.tiering.bench;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.SmallDisk;
import io.millrace.testkit.StoreServer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A topic that is far longer than the disk of its node, which has 2 GB: written as fast as the object store takes it, then read from the
 * first offset on, each record in its place. Run by hand, as root: {@code LongTopic <dir> <gigabytes>}.
 */
public final class LongTopic {
    private static final String TOPIC = "long";
    private static final int PARTITIONS = 4;
    private static final int RECORD_BYTES = 50_000;
    private static final int DISK_MEGABYTES = 2_000;

    /** The writer waits while the disk has less room, as a quota would have it. */
    private static final long ROOM_BYTES = 600_000_000;

    private static final int RECORDS_A_GIGABYTE = 1_000_000_000 / RECORD_BYTES;
    private static final int RECORDS_A_LOOK = 500;

    private LongTopic() {}

    public static void main(String[] args) throws Exception {
        Path home = Files.createDirectories(Path.of(args[0]).toAbsolutePath());
        long records = Long.parseLong(args[1]) * RECORDS_A_GIGABYTE;
        SmallDisk disk = SmallDisk.mount(Files.createDirectories(home.resolve("disk")), DISK_MEGABYTES);
        try (StoreServer store = new StoreServer(Files.createDirectories(home.resolve("store")));
                FatJarNode node = new FatJarNode(disk.root(), settings(store))) {
            store.start();
            node.start();
            create(node);
            write(node, disk.root(), records);
            read(node, records);
        } finally {
            disk.close();
        }
        System.exit(0);
    }

    private static Map<String, String> settings(StoreServer store) {
        Map<String, String> settings = new HashMap<>(StoreServer.settings(store.url()));
        settings.put("remote.log.manager.task.interval.ms", "200");
        settings.put("log.retention.check.interval.ms", "200");
        settings.put("log.segment.delete.delay.ms", "0");
        return settings;
    }

    private static void create(FatJarNode node) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)
                            .configs(Map.of(
                                    "remote.storage.enable", "true",
                                    "segment.bytes", "67108864",
                                    "local.retention.bytes", "1",
                                    "retention.ms", "-1"))))
                    .all()
                    .get();
        }
    }

    private static void write(FatJarNode node, Path disk, long records) {
        long beganNanos = System.nanoTime();
        AtomicLong refused = new AtomicLong();
        try (KafkaProducer<byte[], byte[]> producer =
                Clients.bytesProducer(node.bootstrap(), Map.of("batch.size", 500_000, "linger.ms", 5))) {
            ByteBuffer value = ByteBuffer.allocate(RECORD_BYTES);
            for (long number = 0; number < records; number++) {
                if (number % RECORDS_A_LOOK == 0) {
                    Await.until("the disk has room", () -> disk.toFile().getUsableSpace() > ROOM_BYTES);
                }
                var unused = producer.send(
                        new ProducerRecord<>(
                                TOPIC,
                                (int) (number % PARTITIONS),
                                null,
                                value.putLong(0, number).array()),
                        (where, failure) -> refused.addAndGet(failure == null ? 0 : 1));
                tell("written", number + 1, records, beganNanos);
            }
        }
        if (refused.get() > 0) {
            throw new AssertionError(refused + " records were refused");
        }
    }

    private static void read(FatJarNode node, long records) {
        long beganNanos = System.nanoTime();
        long[] next = new long[PARTITIONS];
        try (KafkaConsumer<byte[], byte[]> consumer = Clients.bytesConsumer(node.bootstrap(), Map.of())) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> new TopicPartition(TOPIC, partition))
                    .toList());
            consumer.seekToBeginning(consumer.assignment());
            while (Arrays.stream(next).sum() < records) {
                for (ConsumerRecord<byte[], byte[]> record : Await.until(
                        "records come",
                        Await.PATIENCE,
                        () -> consumer.poll(Duration.ofSeconds(1)),
                        some -> !some.isEmpty())) {
                    long offset = next[record.partition()]++;
                    long number = ByteBuffer.wrap(record.value()).getLong();
                    if (record.offset() != offset || number != offset * PARTITIONS + record.partition()) {
                        throw new AssertionError("record " + number + " is at " + record.offset() + ", not " + offset);
                    }
                    tell("read", Arrays.stream(next).sum(), records, beganNanos);
                }
            }
        }
    }

    private static void tell(String what, long count, long all, long beganNanos) {
        if (count == all || count % (5L * RECORDS_A_GIGABYTE) == 0) {
            double seconds = (System.nanoTime() - beganNanos) / 1e9;
            System.out.printf(
                    Locale.ROOT,
                    "%s: %d GB in %.0f s, %.0f MB/s%n",
                    what,
                    count / RECORDS_A_GIGABYTE,
                    seconds,
                    count * RECORD_BYTES / 1e6 / seconds);
        }
    }
}
