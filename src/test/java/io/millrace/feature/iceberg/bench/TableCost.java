package io.millrace.feature.iceberg.bench;

import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.ResidentMemory;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * What a table costs the node and the producers beside it: the same load in turns on a topic without a table, on one whose table follows it within
 * 5 s, and on one whose table is loaded once a second. Run by hand: {@code TableCost <dir> <records a second> <seconds> <rounds>}. A record has 1 KB and a schema of Avro.
 */
public final class TableCost {
    private static final String SCHEMA =
            "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"amount\",\"type\":\"long\"},{\"name\":\"text\",\"type\":\"string\"}]}";
    private static final int TEXT_BYTES = 990;
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final FatJarNode node;
    private final HttpProbe http;
    private final int rate;
    private final int seconds;
    private final List<byte[]> values;
    private final AtomicLong acknowledged = new AtomicLong();
    private DoubleStream.Builder loads = DoubleStream.builder();
    private int late;
    private long written;
    private volatile boolean isLoading;

    private TableCost(FatJarNode node, int rate, int seconds) {
        this.node = node;
        this.http = new HttpProbe(node.http());
        this.rate = rate;
        this.seconds = seconds;
        http.createTopic("plain", 6);
        http.createTopic("followed", 6);
        http.createTopic("loaded", 6);
        JsonObject first =
                new JsonObject().put("value", new JsonObject().put("amount", 1).put("text", "first"));
        JsonObject body = new JsonObject().put("value_schema", SCHEMA).put("records", new JsonArray().add(first));
        int schema =
                http.postKafka("/topics/loaded", "avro", body.encode()).json().getInteger("value_schema_id");
        acknowledged.set(1);
        Random random = new Random(7);
        this.values = IntStream.range(0, 1_000)
                .mapToObj(index -> value(schema, random))
                .toList();
    }

    /** As a serializer with a registry writes it. */
    private static byte[] value(int schema, Random random) {
        ByteBuffer value = ByteBuffer.allocate(8 + TEXT_BYTES).put((byte) 0).putInt(schema);
        value.put((byte) random.nextInt(128))
                .put((byte) ((2 * TEXT_BYTES & 0x7F) | 0x80))
                .put((byte) ((2 * TEXT_BYTES) >> 7));
        while (value.hasRemaining()) {
            value.put((byte) ('a' + random.nextInt(26)));
        }
        return value.array();
    }

    public static void main(String[] args) throws Exception {
        try (FatJarNode node =
                new FatJarNode(Files.createDirectories(Path.of(args[0]).toAbsolutePath()), Map.of())) {
            node.start();
            TableCost cost = new TableCost(node, Integer.parseInt(args[1]), Integer.parseInt(args[2]));
            cost.run("plain", false);
            cost.run("plain", false);
            cost.enable("followed", ",\"table.max.lag.ms\":\"5000\"");
            cost.enable("loaded", "");
            cost.run("loaded", true);
            cost.loads = DoubleStream.builder();
            cost.late = 0;
            for (int round = 0; round < Integer.parseInt(args[3]); round++) {
                cost.run("plain", false);
                cost.run("followed", false);
                cost.run("loaded", true);
            }
            double[] times = cost.loads.build().sorted().toArray();
            System.out.printf(
                    Locale.ROOT,
                    "loads that had all that was acknowledged: p50 %.0f ms, p99 %.0f ms; %d of %d had not%n",
                    percentile(times, 0.5),
                    percentile(times, 0.99),
                    cost.late,
                    times.length + cost.late);
            cost.fill();
        }
        System.exit(0); // Clients may have left threads.
    }

    private void enable(String topic, String more) {
        http.send(
                "PATCH",
                "/admin/topics/" + topic + "/configs",
                "application/json",
                "{\"configs\":{\"table.enable\":\"true\"" + more + "}}");
    }

    private void run(String topic, boolean isLoaded) throws Exception {
        int count = rate * seconds;
        double[] latencies = new double[count];
        double cpuBefore = cpuSeconds(node.process());
        long peak = 0;
        Thread reader = new Thread(this::load);
        try (KafkaProducer<byte[], byte[]> producer =
                Clients.bytesProducer(node.bootstrap(), Map.of("acks", "all", "linger.ms", 0))) {
            producer.partitionsFor(topic);
            isLoading = isLoaded;
            if (isLoaded) {
                reader.start();
            }
            long began = System.nanoTime();
            for (int index = 0; index < count; index++) {
                int number = index;
                long due = began + index * SECOND_NANOS / rate;
                while (System.nanoTime() < due) {
                    LockSupport.parkNanos(due - System.nanoTime());
                }
                var unused = producer.send(
                        new ProducerRecord<>(topic, values.get(index % values.size())), (sent, failure) -> {
                            latencies[number] = (System.nanoTime() - due) / 1e6;
                            acknowledged.addAndGet(isLoaded && failure == null ? 1 : 0);
                        });
                if (index % (rate / 4) == 0) {
                    peak = Math.max(peak, ResidentMemory.bytesOf(node.process().pid()));
                }
            }
        }
        isLoading = false;
        reader.join();
        written += topic.equals("plain") ? count : 0;
        Arrays.sort(latencies);
        System.out.printf(
                Locale.ROOT,
                "%-8s p50 %5.1f ms, p99 %6.1f ms, %5.2f CPU-s per GB, %d MB%n",
                topic,
                percentile(latencies, 0.5),
                percentile(latencies, 0.99),
                (cpuSeconds(node.process()) - cpuBefore) / (count * 1e-6),
                peak >> 20);
    }

    /** Once a second: how long it takes until the table is there with all that had been acknowledged. */
    private void load() {
        while (isLoading) {
            long wanted = acknowledged.get();
            long began = System.nanoTime();
            Answer answer = http.get("/iceberg/v1/namespaces/topics/tables/loaded");
            double ms = (System.nanoTime() - began) / 1e6;
            if (answer.status() == 200 && rows(answer) >= wanted) {
                loads.add(ms);
            } else {
                late++;
            }
            LockSupport.parkNanos(Math.max(1, SECOND_NANOS - (System.nanoTime() - began)));
        }
    }

    /** Makes a table of the topic that had none, with nothing else to do. */
    private void fill() {
        double cpuBefore = cpuSeconds(node.process());
        long began = System.nanoTime();
        enable("plain", ",\"table.max.lag.ms\":\"1000\"");
        while (!http.get("/admin/tables/plain").body().contains("\"rows\":" + written + ",")) {
            LockSupport.parkNanos(SECOND_NANOS / 4);
        }
        System.out.printf(
                Locale.ROOT,
                "a table of %.2f GB in %.1f s: %.1f CPU-s per GB%n",
                written * 1e-6,
                (System.nanoTime() - began) / 1e9,
                (cpuSeconds(node.process()) - cpuBefore) / (written * 1e-6));
    }

    private static long rows(Answer answer) {
        JsonArray snapshots = answer.json().getJsonObject("metadata").getJsonArray("snapshots");
        return snapshots.isEmpty()
                ? 0
                : Long.parseLong(snapshots
                        .getJsonObject(snapshots.size() - 1)
                        .getJsonObject("summary")
                        .getString("total-records"));
    }

    private static double percentile(double[] sorted, double part) {
        return sorted.length == 0 ? 0 : sorted[(int) Math.min(sorted.length - 1, sorted.length * part)];
    }

    private static double cpuSeconds(ChildProcess process) {
        return ProcessHandle.of(process.pid())
                        .flatMap(handle -> handle.info().totalCpuDuration())
                        .orElse(Duration.ZERO)
                        .toMillis()
                / 1e3;
    }
}
