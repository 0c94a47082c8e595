package io.millrace.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ResidentMemory;
import io.millrace.testkit.ResourceUse;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;

/** Measures the brokers that are never restarted, and counts what should expire. Owned by one activity. */
final class Sampler {
    private static final double MB = 1 << 20;
    private static final List<String> INTERNAL_TOPICS =
            List.of("__consumer_offsets", "__transaction_state", "__share_group_state", "_schemas", "__millrace_audit");
    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    /** The class histograms and metrics that are kept, to find the cause of growth. */
    private static final int HISTOGRAMS = 12;

    private final AgeingCluster cluster;
    private final CheckedRecords records;
    private final Samples samples;
    private final Path home;
    private final long samplesPerHistogram;

    Sampler(AgeingCluster cluster, CheckedRecords records, Samples samples, Path home, long expectedSamples)
            throws IOException {
        this.cluster = cluster;
        this.records = records;
        this.samples = samples;
        this.home = home;
        this.samplesPerHistogram = Math.max(1, expectedSamples / HISTOGRAMS);
        Files.createDirectories(home.resolve("histograms"));
    }

    void round(long number) throws Exception {
        records.takeMedianMs().ifPresent(ms -> samples.add("median latency, ms", "", 10, ms));
        for (int id : cluster.lastingIds()) {
            sampleProcess(id, number);
            sampleDisk(id);
        }
        countExpiring();
        samples.write(home);
    }

    private void sampleProcess(int id, long number) throws IOException {
        String broker = "broker " + id;
        long pid = cluster.node(id).process().pid();
        String histogram = ResourceUse.collectGarbage(pid, "GC.class_histogram");
        long residentBytes = ResidentMemory.bytesOf(pid);
        Matcher total = HISTOGRAM_TOTAL.matcher(histogram);
        assertThat(total.find()).as(histogram).isTrue();
        String metrics = cluster.http(id, "GET", "/metrics", "").body();
        if (number % samplesPerHistogram == 0) {
            String name = String.format(Locale.ROOT, "histograms/broker-%s-%03d", id, number);
            Files.writeString(home.resolve(name + ".txt"), histogram);
            Files.writeString(home.resolve(name + ".metrics"), metrics);
        }
        samples.add("live heap, MB", broker, 1, Long.parseLong(total.group(1)) / MB);
        samples.add(
                "direct memory, MB",
                broker,
                2,
                ResourceUse.metric(metrics, "jvm_buffer_pool_used_bytes\\{pool=\"direct\"\\}") / MB);
        double heapBytes = ResourceUse.metric(metrics, "jvm_memory_bytes_max\\{area=\"heap\"\\}");
        samples.add("native memory, MB", broker, 5, (residentBytes - heapBytes) / MB);
        samples.add("threads", broker, 3, ResourceUse.threads(pid));
        samples.add("open files", broker, 20, ResourceUse.openFiles(pid));
        samples.add("metric series", broker, 50, (double)
                metrics.lines().filter(line -> !line.startsWith("#")).count());
    }

    private void sampleDisk(int id) throws IOException {
        String broker = "broker " + id;
        Path logDir = cluster.node(id).logDir();
        List<File> files = ResourceUse.tree(logDir.toFile()).toList();
        samples.add("files on disk", broker, 50, files.size());
        samples.add(
                "disk space, MB",
                broker,
                10,
                files.stream().filter(File::isFile).mapToLong(File::length).sum() / MB);
        // The list of purged topics varies by 30 KB.
        samples.add("metadata log, KB", broker, 40, Files.size(logDir.resolve("millrace-metadata.journal")) / 1024.0);
        for (String topic : INTERNAL_TOPICS) {
            // An audit event is much larger than a coordinator's record.
            samples.add(
                    topic + ", KB",
                    broker,
                    topic.contains("audit") ? 1024 : 64,
                    ResourceUse.topicBytes(logDir, topic) / 1024.0);
        }
    }

    private void countExpiring() throws Exception {
        Admin admin = cluster.admin();
        samples.add("groups", "", 100, admin.listGroups().all().get().size());
        samples.add(
                "transactional IDs",
                "",
                30,
                admin.listTransactions().all().get().size());
        samples.add(
                "producer IDs",
                "",
                10,
                admin.describeProducers(List.of(Transactions.PARTITION))
                        .partitionResult(Transactions.PARTITION)
                        .get()
                        .activeProducers()
                        .size());
    }
}
