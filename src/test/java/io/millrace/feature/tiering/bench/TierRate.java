package io.millrace.feature.tiering.bench;

import io.millrace.bench.SteadyProducer;
import io.millrace.common.Secret;
import io.millrace.common.SystemClock;
import io.millrace.feature.tiering.FaultyStore;
import io.millrace.feature.tiering.s3.Checksums;
import io.millrace.feature.tiering.s3.Credentials;
import io.millrace.feature.tiering.s3.ObjectStore;
import io.millrace.feature.tiering.s3.StoreAddress;
import io.millrace.feature.tiering.s3.StoreOptions;
import io.millrace.feature.tiering.s3.StoreSettings;
import io.millrace.feature.tiering.s3.TransferThrottle;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.NodePlace;
import io.millrace.testkit.StoreServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * How quickly a topic goes to an object store that answers late, and is read again from the first offset on, and what a producer and a reader of
 * another topic notice of it. Run by hand: {@code chrt --idle 0 java … TierRate <dir> <megabytes> <latency in ms> <dir of the store>}, with the
 * store on another disk or in memory, so that it and the reader take as little from the node and those two as if they had machines of their own.
 */
public final class TierRate {
    private static final TopicPartition LOAD = new TopicPartition("load", 0);
    private static final int RECORD_BYTES = 1_000;
    private static final int TURN_SECONDS = 3;
    private static final Duration BETWEEN_TURNS = Duration.ofMillis(400);

    /** Until the compiler in the process that measures has done its work, that process mostly waits for itself. */
    private static final Duration WARMING = Duration.ofSeconds(90);

    /** Records that are read from elsewhere, to compare. */
    private static final long COMPARED = 3_000_000;

    private static final int READ_PER_SECOND = 105_000;

    /** What this has beside it on a machine of its own in practice gives way to the node. */
    private static final NodePlace FIRST = new NodePlace("127.0.0.1", SteadyProducer.NOT_IDLE, Map.of());

    private static final Duration PATIENCE = Duration.ofMinutes(8);

    /** What a node asks a store for at once. */
    private static final int CHUNK_BYTES = 4 << 20;

    private final FatJarNode node;
    private final long records;

    /** Where a reader gets records from. */
    private interface Source {
        /** Gets some, and says how many. */
        int next() throws Exception;
    }

    private TierRate(FatJarNode node, long megabytes) {
        this.node = node;
        this.records = megabytes * 1_000_000 / RECORD_BYTES;
    }

    public static void main(String[] args) throws Exception {
        Path home = Files.createDirectories(Path.of(args[0]).toAbsolutePath());
        try (StoreServer server = new StoreServer(Files.createDirectories(Path.of(args[3])))) {
            server.start();
            try (FaultyStore store = new FaultyStore(server.port())) {
                store.latencyMs(Long.parseLong(args[2]));
                Map<String, String> settings = new HashMap<>(StoreServer.settings(store.url()));
                settings.put("remote.log.manager.task.interval.ms", "500");
                settings.put("log.retention.check.interval.ms", "500");
                settings.put("log.segment.delete.delay.ms", "0"); // Else gigabytes go in the middle of a later turn.
                settings.put("remote.cache.bytes", "67108864"); // So that each turn comes from the store.
                try (FatJarNode node = new FatJarNode(home, FIRST, settings)) {
                    node.start();
                    TierRate rate = new TierRate(node, Long.parseLong(args[1]));
                    rate.run();
                    rate.besideStore(server, store.url());
                }
            }
        }
        System.exit(0);
    }

    private void run() throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            admin.createTopics(List.of(
                            new NewTopic(LOAD.topic(), 1, (short) 1)
                                    .configs(Map.of("segment.bytes", "67108864", "retention.ms", "-1")),
                            new NewTopic("beside", 1, (short) 1)))
                    .all()
                    .get();
            fill();
            read("the disk", Math.min(COMPARED, records));
            upload(admin);
            long onDisk = admin.listOffsets(Map.of(LOAD, OffsetSpec.earliestLocal()))
                    .partitionResult(LOAD)
                    .get()
                    .offset();
            beside("a reader from the object store", onDisk); // First: the node has not run this code yet.
            read("the store", onDisk);
        }
    }

    /**
     * In turns, so that whatever else the machine does is beside both. The reader is no quicker from one place than from the other, so that
     * what it takes of the machine itself is the same.
     */
    private void besides(String whose, long wanted, Source source) throws Exception {
        try (SteadyProducer producer = new SteadyProducer(node.bootstrap(), "beside")) {
            Await.passing(WARMING);
            long count = 0;
            double readingSeconds = 0;
            while (count < wanted) {
                producer.during("alone");
                Await.passing(Duration.ofSeconds(TURN_SECONDS));
                producer.during("beside");
                long beganNanos = System.nanoTime();
                while (since(beganNanos) < TURN_SECONDS && count < wanted) {
                    count += source.next();
                    double dueSeconds = count / (double) READ_PER_SECOND;
                    long earlyMs = (long) ((dueSeconds - readingSeconds - since(beganNanos)) * 1_000);
                    Await.passing(Duration.ofMillis(Math.max(0, earlyMs)));
                }
                readingSeconds += since(beganNanos);
                producer.during("between");
                Await.passing(BETWEEN_TURNS);
            }
            System.out.printf(
                    Locale.ROOT,
                    "alone: acknowledged %s; read %s%nbeside %.0f MB/s of %s: acknowledged %s; read %s%n",
                    producer.latency("alone"),
                    producer.readLatency("alone"),
                    count * RECORD_BYTES / 1e6 / readingSeconds,
                    whose,
                    producer.latency("beside"),
                    producer.readLatency("beside"));
        }
    }

    private void beside(String whose, long to) throws Exception {
        try (KafkaConsumer<byte[], byte[]> consumer = Clients.bytesConsumer(node.bootstrap(), Map.of())) {
            consumer.assign(List.of(LOAD));
            consumer.seekToBeginning(List.of(LOAD));
            besides(whose, to, () -> consumer.poll(Duration.ofMillis(100)).count());
        }
    }

    /** What store and proxy take of this machine, which they would not where they have their own. */
    private void besideStore(StoreServer server, String url) throws Exception {
        List<String> objects = new ArrayList<>();
        for (String key : server.keys()) {
            if (Files.size(server.object(key)) > CHUNK_BYTES) {
                objects.add(key);
            }
        }
        Vertx vertx = Vertx.vertx();
        Credentials credentials =
                new Credentials(StoreServer.ACCESS_KEY, Secret.of(StoreServer.SECRET_KEY), Secret.NONE);
        StoreSettings settings = new StoreSettings(
                new StoreAddress(URI.create(url), "us-east-1", StoreServer.BUCKET, true),
                () -> Future.succeededFuture(credentials),
                Checksums.CRC32C,
                StoreSettings.PART_BYTES,
                1,
                1,
                TransferThrottle.UNLIMITED,
                new Random(1),
                StoreOptions.NONE);
        ObjectStore store = new ObjectStore(vertx, settings, SystemClock.INSTANCE);
        byte[] chunk = new byte[CHUNK_BYTES];
        int[] next = new int[1];
        besides("a client of the object store alone", COMPARED, () -> {
            String object = objects.get(next[0]++ % objects.size());
            store.read(object, 0, CHUNK_BYTES, chunk)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get();
            return CHUNK_BYTES / RECORD_BYTES;
        });
        store.close();
        vertx.close();
    }

    private void fill() {
        try (KafkaProducer<byte[], byte[]> producer =
                Clients.bytesProducer(node.bootstrap(), Map.of("batch.size", 100_000, "linger.ms", 5))) {
            byte[] value = new byte[RECORD_BYTES];
            for (long record = 0; record < records; record++) {
                var unused = producer.send(new ProducerRecord<>(LOAD.topic(), 0, null, value));
            }
        }
    }

    private void upload(Admin admin) throws Exception {
        double before = cpuSeconds();
        long beganNanos = System.nanoTime();
        List<AlterConfigOp> tiered = List.of(
                new AlterConfigOp(new ConfigEntry("remote.storage.enable", "true"), OpType.SET),
                new AlterConfigOp(new ConfigEntry("local.retention.bytes", "67108864"), OpType.SET));
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, LOAD.topic()), tiered))
                .all()
                .get();
        long pending = records - 2L * 67_108_864 / RECORD_BYTES;
        long copied = Await.until(
                "all is copied",
                PATIENCE,
                () -> {
                    Await.passing(Duration.ofMillis(500)); // The question costs the node something, too.
                    return admin.listOffsets(Map.of(LOAD, OffsetSpec.latestTiered()))
                            .partitionResult(LOAD)
                            .get()
                            .offset();
                },
                offset -> offset > pending);
        tell("uploaded", copied, beganNanos, before);
        Await.until(
                "files are deleted",
                PATIENCE,
                () -> admin.listOffsets(Map.of(LOAD, OffsetSpec.earliestLocal()))
                                .partitionResult(LOAD)
                                .get()
                                .offset()
                        > pending - 2L * 67_108_864 / RECORD_BYTES);
    }

    private void read(String from, long to) {
        double before = cpuSeconds();
        long beganNanos = System.nanoTime();
        try (KafkaConsumer<byte[], byte[]> consumer = Clients.bytesConsumer(node.bootstrap(), Map.of())) {
            consumer.assign(List.of(LOAD));
            consumer.seekToBeginning(List.of(LOAD));
            while (consumer.position(LOAD) < to) {
                consumer.poll(Duration.ofMillis(500));
            }
        }
        tell("read from " + from, to, beganNanos, before);
    }

    private void tell(String what, long count, long beganNanos, double cpuBefore) {
        double seconds = since(beganNanos);
        double gigabytes = count * RECORD_BYTES / 1e9;
        System.out.printf(
                Locale.ROOT,
                "%s: %.2f GB in %.1f s, %.0f MB/s, %.2f CPU-s per GB%n",
                what,
                gigabytes,
                seconds,
                gigabytes * 1_000 / seconds,
                (cpuSeconds() - cpuBefore) / gigabytes);
    }

    private static double since(long beganNanos) {
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    private double cpuSeconds() {
        return ProcessHandle.of(node.process().pid())
                        .flatMap(handle -> handle.info().totalCpuDuration())
                        .orElse(Duration.ZERO)
                        .toMillis()
                / 1e3;
    }
}
