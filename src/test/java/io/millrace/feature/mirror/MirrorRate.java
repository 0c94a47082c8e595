package io.millrace.feature.mirror;

import io.millrace.fault.history.ReplicaComparison;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.DistantWire;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.PeerClasspath;
import io.millrace.testkit.ReferenceKafka;
import io.millrace.testkit.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * How quickly a topic of a Kafka is copied, by Kafka's MirrorMaker into a second Kafka and by a mirror of ours, one after the other.
 * Run by hand: {@code MirrorRate <dir> <megabytes> <partitions> [<round trip in ms>]}; with a round trip only the mirror, over a wire that is
 * as long. The times are from the first copied record to the last, so without those of the start.
 */
public final class MirrorRate {
    private static final String TOPIC = "load";
    private static final int RECORD_BYTES = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Path home;
    private final long records;
    private final int partitions;

    private MirrorRate(Path home, long megabytes, int partitions) {
        this.home = home;
        this.records = megabytes * 1_000_000 / RECORD_BYTES;
        this.partitions = partitions;
    }

    public static void main(String[] args) throws Exception {
        MirrorRate rate =
                new MirrorRate(Path.of(args[0]).toAbsolutePath(), Long.parseLong(args[1]), Integer.parseInt(args[2]));
        if (args.length > 3) {
            rate.overADistance(Integer.parseInt(args[3]));
        } else {
            rate.besideMirrorMaker();
        }
        System.exit(0); // Clients that were killed may have left threads.
    }

    private ReferenceKafka kafka(String name, Map<String, String> settings) throws Exception {
        return new ReferenceKafka(Files.createDirectories(home.resolve(name)), settings);
    }

    private void besideMirrorMaker() throws Exception {
        try (ReferenceKafka source = kafka("source", Map.of())) {
            source.start();
            fill(source);
            try (ReferenceKafka target = kafka("target", Map.of());
                    ChildProcess maker = mirrorMaker(source, target)) {
                measure("MirrorMaker", target, "source." + TOPIC, List.of(maker, target.process()));
            }
            mirror("Millrace", source.bootstrap(), source);
        }
    }

    private void overADistance(int roundTripMs) throws Exception {
        try (DistantWire wire = new DistantWire(DistantWire.SYSTEM_WINDOW_BYTES);
                ReferenceKafka source =
                        kafka("source", Map.of("advertised.listeners", "PLAINTEXT://" + wire.address()))) {
            wire.leadTo(source.port());
            source.start();
            fill(source);
            wire.stretch(roundTripMs);
            mirror("Millrace over " + roundTripMs + " ms", wire.address(), source);
        }
    }

    private void mirror(String name, String address, TestBroker source) throws Exception {
        Path dir = Files.createDirectories(home.resolve("millrace"));
        try (FatJarNode node = new FatJarNode(dir, Map.of())) {
            node.start();
            HttpProbe.Answer linked = new HttpProbe(node.http())
                    .post(
                            "/admin/mirrors",
                            "{\"name\": \"source\", \"topics\": [\"%s\"], \"source\": {\"bootstrap.servers\": \"%s\"}}"
                                    .formatted(TOPIC, address));
            if (linked.status() != 200) {
                throw new AssertionError(linked.body());
            }
            measure(name, node, TOPIC, List.of(node.process()));
            for (int partition = 0; partition < partitions; partition++) {
                String log = TOPIC + "-" + partition;
                Map<Integer, Path> replicas =
                        Map.of(1, source.logDir().resolve(log), 2, node.logDir().resolve(log));
                Await.until(
                        log + " is the same byte for byte",
                        PATIENCE,
                        () -> ReplicaComparison.compare(log, replicas),
                        List::isEmpty);
            }
        }
    }

    private void fill(TestBroker source) throws Exception {
        try (Admin admin = Clients.admin(source.bootstrap());
                KafkaProducer<byte[], byte[]> producer = Clients.bytesProducer(source.bootstrap(), Map.of())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, partitions, (short) 1)))
                    .all()
                    .get();
            byte[] value = new byte[RECORD_BYTES];
            for (long record = 0; record < records; record++) {
                var unused = producer.send(new ProducerRecord<>(TOPIC, (int) (record % partitions), null, value));
            }
        }
    }

    private ChildProcess mirrorMaker(TestBroker source, ReferenceKafka target) throws Exception {
        target.start();
        Path settings = home.resolve("mirror-maker.properties");
        Files.writeString(settings, """
                clusters=source,target
                source.bootstrap.servers=%s
                target.bootstrap.servers=%s
                source->target.enabled=true
                source->target.topics=%s
                tasks.max=%s
                replication.factor=1
                checkpoints.topic.replication.factor=1
                heartbeats.topic.replication.factor=1
                offset-syncs.topic.replication.factor=1
                offset.storage.replication.factor=1
                status.storage.replication.factor=1
                config.storage.replication.factor=1
                """.formatted(source.bootstrap(), target.bootstrap(), TOPIC, partitions));
        return ChildProcess.start(
                "MirrorMaker",
                List.of(
                        ChildProcess.java(),
                        "-Xms256m",
                        "-Xmx2g",
                        "-XX:+UseG1GC",
                        "-cp",
                        PeerClasspath.of("mirror-maker").toString(),
                        "org.apache.kafka.connect.mirror.MirrorMaker",
                        settings.toString()));
    }

    private void measure(String name, TestBroker target, String topic, List<ChildProcess> working) throws Exception {
        try (Admin admin = Clients.admin(target.bootstrap())) {
            long first = Await.until("the first record is there", PATIENCE, () -> end(admin, topic), end -> end > 0);
            long beganNanos = System.nanoTime();
            List<Double> before = working.stream().map(MirrorRate::cpuSeconds).toList();
            Await.until("all records are there", PATIENCE, () -> end(admin, topic) == records);
            double seconds = (System.nanoTime() - beganNanos) / 1e9;
            double gigabytes = (records - first) * RECORD_BYTES / 1e9;
            String cpu = IntStream.range(0, working.size())
                    .mapToObj(i -> String.format(
                            Locale.ROOT, "%.2f", (cpuSeconds(working.get(i)) - before.get(i)) / gigabytes))
                    .collect(Collectors.joining(" + "));
            System.out.printf(
                    Locale.ROOT,
                    "%s: %.0f MB/s, %s CPU-s per GB, %.2f GB in %.1f s%n",
                    name,
                    gigabytes * 1_000 / seconds,
                    cpu,
                    gigabytes,
                    seconds);
        }
    }

    private long end(Admin admin, String topic) throws Exception {
        Map<TopicPartition, OffsetSpec> wanted = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(
                        partition -> new TopicPartition(topic, partition), partition -> OffsetSpec.latest()));
        return admin.listOffsets(wanted).all().get().values().stream()
                .mapToLong(offset -> offset.offset())
                .sum();
    }

    private static double cpuSeconds(ChildProcess process) {
        return ProcessHandle.of(process.pid())
                        .flatMap(handle -> handle.info().totalCpuDuration())
                        .orElse(Duration.ZERO)
                        .toMillis()
                / 1e3;
    }
}
