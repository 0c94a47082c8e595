package io.millrace.bench;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Measures the CPU time and live heap of three idle brokers, first without topics and then with one record in each of many
 * partitions with three replicas. Run by hand on Linux: {@code IdleCost <dir> <topics> <partitions per topic> <seconds>}. It leaves a
 * class histogram of each broker in the directory.
 */
public final class IdleCost {
    private static final int NODES = 3;
    private static final int TOPICS_PER_REQUEST = 10;
    private static final Duration SETTLING_TIME = Duration.ofSeconds(15);

    private final FatJarCluster nodes;
    private final Path dir;

    private IdleCost(FatJarCluster nodes, Path dir) {
        this.nodes = nodes;
        this.dir = dir;
    }

    public static void main(String[] args) throws Exception {
        Path dir = Path.of(args[0]);
        int topics = Integer.parseInt(args[1]);
        int partitions = Integer.parseInt(args[2]);
        Duration window = Duration.ofSeconds(Long.parseLong(args[3]));
        try (FatJarCluster nodes = new FatJarCluster(dir, NODES, Map.of())) {
            for (int id = 1; id <= NODES; id++) {
                nodes.node(id).setJvmOptions("-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
            }
            nodes.start(1, 2, 3);
            IdleCost cost = new IdleCost(nodes, dir);
            long emptyBytes = cost.measure("no topics", window);
            cost.fill(topics, partitions);
            long fullBytes = cost.measure(topics * partitions + " replicas per broker", window);
            System.out.printf("heap per replica: %s bytes%n", (fullBytes - emptyBytes) / topics / partitions);
        }
    }

    private void fill(int topics, int partitions) throws Exception {
        List<NewTopic> request = new ArrayList<>();
        for (int topic = 0; topic < topics; topic++) {
            request.add(new NewTopic("idle-" + topic, partitions, (short) NODES));
            if (request.size() == TOPICS_PER_REQUEST || topic == topics - 1) {
                nodes.createTopics(request.toArray(NewTopic[]::new));
                request.clear();
                System.err.println("created " + (topic + 1) + " topics");
            }
        }
        try (KafkaProducer<String, String> producer = Clients.producer(nodes.bootstrap(), Map.of("batch.size", 256))) {
            List<Future<?>> sent = new ArrayList<>();
            for (int i = 0; i < topics * partitions; i++) {
                sent.add(producer.send(new ProducerRecord<>("idle-" + i / partitions, i % partitions, null, "value")));
            }
            for (Future<?> record : sent) {
                record.get();
            }
        }
    }

    /** Prints the mean CPU usage and live heap of a broker, and returns the heap in bytes. */
    private long measure(String state, Duration window) throws Exception {
        Await.passing(SETTLING_TIME);
        long beganNanos = System.nanoTime();
        long cpuBefore = cpuNanos();
        Await.passing(window);
        double percent = 100.0 * (cpuNanos() - cpuBefore) / NODES / (System.nanoTime() - beganNanos);
        System.out.printf(Locale.ROOT, "%s: %.1f%% of a core per broker%n", state, percent);
        long heapBytes = 0;
        for (int id = 1; id <= NODES; id++) {
            heapBytes += liveHeapBytes(id) / NODES;
        }
        System.out.printf(Locale.ROOT, "%s: %.1f MB of live heap per broker%n", state, heapBytes / 1e6);
        return heapBytes;
    }

    /** Returns the user and system time of all brokers, which the JDK reads from {@code /proc}. */
    private long cpuNanos() {
        long nanos = 0;
        for (int id = 1; id <= NODES; id++) {
            nanos += ProcessHandle.of(nodes.node(id).process().pid())
                    .flatMap(process -> process.info().totalCpuDuration())
                    .orElseThrow()
                    .toNanos();
        }
        return nanos;
    }

    private long liveHeapBytes(int id) throws IOException, InterruptedException {
        String jcmd = Path.of(ChildProcess.java()).resolveSibling("jcmd").toString();
        Path histogram = dir.resolve("histogram-" + id + ".txt");
        String pid = Long.toString(nodes.node(id).process().pid());
        new ProcessBuilder(jcmd, pid, "GC.class_histogram")
                .redirectOutput(histogram.toFile())
                .start()
                .waitFor();
        List<String> lines = Files.readAllLines(histogram);
        String total = lines.get(lines.size() - 1);
        return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
    }
}
