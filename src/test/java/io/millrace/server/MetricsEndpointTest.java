package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.feature.Feature;
import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** What a standalone broker exports at /metrics after a small workload. */
@TestInstance(Lifecycle.PER_CLASS)
class MetricsEndpointTest {
    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*+\"");
    private static final int PRODUCE_REQUESTS = 20;

    private final HttpNode node;
    private final HttpProbe http;

    MetricsEndpointTest(@TempDir Path dir) throws IOException {
        node = HttpNode.start(dir, "group.alert.check.interval.ms", "1000");
        http = node.http();
    }

    @BeforeAll
    void produceAndConsume() throws Exception {
        http.createTopic("orders", 1);
        Map<String, Object> configs = Map.of("bootstrap.servers", node.bootstrap(), "linger.ms", 0);
        try (var producer = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            for (int request = 0; request < PRODUCE_REQUESTS; request++) {
                producer.send(new ProducerRecord<>("orders", "value")).get();
            }
        }
        configs = Map.of("bootstrap.servers", node.bootstrap(), "group.id", "billing", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            ClientSession.poll(consumer, PRODUCE_REQUESTS);
            consumer.commitSync();
        }
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private List<String> scrape() {
        return http.get("/metrics").body().lines().toList();
    }

    private static double value(List<String> lines, String series) {
        return lines.stream()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow(() -> new AssertionError(series + " is not exported"));
    }

    private static Set<String> namesTypesAndLabels(List<String> lines) {
        Set<String> metrics = new TreeSet<>();
        String nameAndType = "";
        for (String line : lines) {
            if (line.startsWith("# TYPE ")) {
                nameAndType = line.substring("# TYPE ".length());
            } else if (!line.startsWith("#")) {
                metrics.add(LABEL.matcher(line)
                        .results()
                        .map(label -> " " + label.group(1))
                        .collect(Collectors.joining("", nameAndType, "")));
            }
        }
        return metrics;
    }

    /**
     * Reads the lists of the core and the installed features. Each line has the name, type and label names of a metric.
     * Lines may be added, but never changed or removed.
     */
    private static List<String> releasedMetrics() throws IOException {
        List<String> metrics = new ArrayList<>(Files.readAllLines(RESOURCES.resolve("metrics.txt")));
        for (Feature feature : Features.all()) {
            Path list = RESOURCES.resolve("io/millrace/feature/" + InstalledFeatures.nameOf(feature) + "/metrics.txt");
            if (Files.exists(list)) {
                metrics.addAll(Files.readAllLines(list));
            }
        }
        return metrics;
    }

    @Test
    void keepsTheNameTypeAndLabelsOfEveryReleasedMetric() throws IOException {
        List<String> released = releasedMetrics();

        assertThat(released).isNotEmpty();
        Await.untilAsserted(
                "all metrics are exported",
                () -> assertThat(namesTypesAndLabels(scrape())).containsAll(released));
    }

    @Test
    void countsEachKafkaRequestInTheHistogramOfItsApi() {
        List<String> lines = scrape();

        assertThat(lines)
                .contains("millrace_kafka_request_duration_seconds_count{request=\"Produce\"} " + PRODUCE_REQUESTS)
                .noneMatch(line -> line.contains("request=\"DeleteAcls\""));
    }

    @Test
    void countsErrorCodesAndFetchesUnderKafkasLabels() {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            assertThatThrownBy(() -> admin.deleteTopics(List.of("absent", "missing"))
                            .all()
                            .get())
                    .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
        }

        List<String> lines = scrape();

        String prefix = "kafka_network_requestmetrics_";
        assertThat(value(lines, prefix + "errors_total{error=\"UNKNOWN_TOPIC_OR_PARTITION\",request=\"DeleteTopics\"}"))
                .isEqualTo(2);
        assertThat(value(lines, prefix + "errors_total{error=\"NONE\",request=\"Produce\"}"))
                .isEqualTo(PRODUCE_REQUESTS);
        assertThat(value(lines, prefix + "requests_total{request=\"FetchConsumer\"}"))
                .isPositive();
        assertThat(value(lines, prefix + "requests_total{request=\"FetchFollower\"}"))
                .isZero();
    }

    @Test
    void reportsASingleReplicaAsAtMinIsr() {
        assertThat(value(scrape(), "kafka_cluster_partition_atminisr{partition=\"0\",topic=\"orders\"}"))
                .isOne();
    }

    @Test
    void countsEachHttpRequestInTheHistogramOfItsRouteTemplate() {
        assertThat(http.get("/admin/topics/orders/configs").status()).isEqualTo(200);
        assertThat(http.get("/admin/topics/no-such-topic/configs").status()).isEqualTo(404);
        assertThat(http.get("/no/such/route").status()).isEqualTo(404);

        List<String> lines = scrape();

        String labels = "{method=\"GET\",route=\"/admin/topics/{topic}/configs\"}";
        assertThat(lines)
                .contains("millrace_http_request_duration_seconds_count" + labels + " 2")
                .noneMatch(line -> line.contains("no-such-topic") || line.contains("/no/such"));
    }

    @Test
    void countsEachGroupCommitInItsHistogram() {
        Await.untilAsserted("no group commit is in progress", () -> {
            List<String> lines = scrape();
            assertThat(value(lines, "millrace_flush_duration_seconds_count"))
                    .isPositive()
                    .isEqualTo(value(lines, "kafka_log_logflushstats_logflushrateandtimems_count"));
        });
    }

    @Test
    void countsMetadataCommitsInTheirHistogram() {
        double before = value(scrape(), "millrace_metadata_commit_duration_seconds_count");

        http.createTopic("committed", 1);

        assertThat(value(scrape(), "millrace_metadata_commit_duration_seconds_count"))
                .isGreaterThan(before);
    }

    @Test
    void removesTheSeriesOfADeletedTopic() {
        http.createTopic("temporary", 1);
        Await.until("the topic is exported", () -> scrape().toString().contains("topic=\"temporary\""));

        http.delete("/admin/topics/temporary");

        Await.untilAsserted(
                "the series are gone",
                () -> assertThat(scrape()).noneMatch(line -> line.contains("topic=\"temporary\"")));
    }
}
