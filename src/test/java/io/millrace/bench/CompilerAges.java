package io.millrace.bench;

import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.NodePlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * What a node takes for each GB as it grows older, with the JVM's first compiler alone and with both: the two take turns, so that whatever
 * else the machine does is beside both. Each record is written and read once. Run by hand: {@code CompilerAges <dir> <gigabytes> <turns>}.
 */
public final class CompilerAges {
    private static final String TOPIC = "load";
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 1_000;

    private final String name;
    private final FatJarNode node;
    private double gigabytes;

    private CompilerAges(Path home, String name, String option) throws IOException {
        this.name = name;
        NodePlace place = new NodePlace("127.0.0.1", List.of(), Map.of("_JAVA_OPTIONS", option));
        this.node = new FatJarNode(
                Files.createDirectories(home.resolve(name)), place, Map.of("log.retention.check.interval.ms", "1000"));
    }

    public static void main(String[] args) throws Exception {
        Path home = Path.of(args[0]).toAbsolutePath();
        int turns = Integer.parseInt(args[2]);
        long records = Long.parseLong(args[1]) * 1_000_000_000 / turns / RECORD_BYTES;
        List<CompilerAges> nodes = List.of(
                new CompilerAges(home, "first", "-XX:TieredStopAtLevel=1"),
                new CompilerAges(home, "both", "-XX:TieredStopAtLevel=4"));
        try {
            for (CompilerAges each : nodes) {
                each.start();
            }
            for (int turn = 0; turn < turns; turn++) {
                for (CompilerAges each : nodes) {
                    each.turn(records);
                }
            }
        } finally {
            nodes.forEach(each -> each.node.close());
        }
        System.exit(0);
    }

    private void start() throws IOException, InterruptedException, ExecutionException {
        node.start();
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)
                            .configs(Map.of("segment.bytes", "67108864", "retention.bytes", "134217728"))))
                    .all()
                    .get();
        }
    }

    private void turn(long records) throws IOException {
        double cpuBefore = cpuSeconds();
        long beganNanos = System.nanoTime();
        KafkaConsumer<byte[], byte[]> consumer = Clients.bytesConsumer(node.bootstrap(), Map.of());
        long to = atTheEnd(consumer) + records;
        Thread reader = new Thread(() -> read(consumer, to), "reader");
        reader.start();
        byte[] value = new byte[RECORD_BYTES];
        try (KafkaProducer<byte[], byte[]> producer =
                Clients.bytesProducer(node.bootstrap(), Map.of("batch.size", 65_536, "linger.ms", 5))) {
            for (long record = 0; record < records; record++) {
                var _ = producer.send(new ProducerRecord<>(TOPIC, (int) (record % PARTITIONS), null, value));
            }
        }
        double wrote = (System.nanoTime() - beganNanos) / 1e9;
        join(reader);
        double turned = records * RECORD_BYTES / 1e9;
        gigabytes += turned;
        System.out.printf(
                Locale.ROOT,
                "%s, after %.0f GB: %.0f MB/s, %.2f CPU-s per GB, %d MB%n",
                name,
                gigabytes,
                turned * 1_000 / wrote,
                (cpuSeconds() - cpuBefore) / turned,
                residentMegabytes());
    }

    private static long atTheEnd(KafkaConsumer<byte[], byte[]> consumer) {
        consumer.assign(IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(TOPIC, partition))
                .toList());
        consumer.seekToEnd(consumer.assignment());
        return end(consumer);
    }

    private static void read(KafkaConsumer<byte[], byte[]> consumer, long to) {
        try (consumer) {
            while (end(consumer) < to) {
                consumer.poll(Duration.ofMillis(500));
            }
        }
    }

    private static long end(KafkaConsumer<byte[], byte[]> consumer) {
        return consumer.assignment().stream().mapToLong(consumer::position).sum();
    }

    private static void join(Thread reader) {
        try {
            reader.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private double cpuSeconds() {
        return ProcessHandle.of(node.process().pid())
                        .flatMap(handle -> handle.info().totalCpuDuration())
                        .orElse(Duration.ZERO)
                        .toMillis()
                / 1e3;
    }

    private long residentMegabytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + node.process().pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmRSS"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / 1_000)
                .findFirst()
                .orElseThrow();
    }
}
