package io.millrace.interop.dashboards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.ReferenceKafka;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.RecordTooLargeException;

/**
 * Checks that each query of a dashboard returns the same series for Millrace as for Kafka, and the same values where the
 * workload determines them. Arguments: a directory, the JMX exporter's jar, its rules, and the dashboards.
 */
public final class DashboardComparison {
    private static final String TOPIC = "orders";
    private static final String GROUP = "billing";
    private static final int PARTITIONS = 3;
    private static final int RECORDS = 60;
    private static final Pattern OF_KUBERNETES = Pattern.compile("\\b(container|kubelet)_");
    private static final Pattern VARIES =
            Pattern.compile("jvm_|process_|idle_percent|linux_disk|connection_count|totalfetchrequests|totaltimems");
    private static final Pattern RATE = Pattern.compile("\\b(?:i?rate|delta)(\\([^\\[]*)\\[\\w+]");
    private static final List<String> REQUEST_QUERIES = List.of(
            "kafka_network_requestmetrics_errors_total{namespace=\"$kubernetes_namespace\",request=~\"Produce|DeleteGroups\",error!=\"\"}",
            "kafka_network_requestmetrics_totaltimems{quantile=\"0.99\",namespace=\"$kubernetes_namespace\",request=~\"Fetch(Consumer|Follower)?\"}");

    private DashboardComparison() {}

    public static void main(String[] arguments) throws Exception {
        Path home = Path.of(arguments[0]);
        List<String> queries = new ArrayList<>(REQUEST_QUERIES);
        for (String dashboard : List.of(arguments).subList(3, arguments.length)) {
            List<String> found = DashboardQueries.of(Path.of(dashboard));
            assertThat(found).as("the queries of " + dashboard).isNotEmpty();
            queries.addAll(found);
        }
        int jmxPort = FreePorts.next();
        try (ReferenceKafka kafka = new ReferenceKafka(Files.createDirectory(home.resolve("kafka")), Map.of());
                FatJarNode millrace = new FatJarNode(
                        Files.createDirectory(home.resolve("millrace")),
                        Map.of("offsets.topic.num.partitions", "1", "group.alert.check.interval.ms", "1000"))) {
            kafka.launch(ChildProcess.smallJvm(
                    "-Xmx512m", "-javaagent:%s=127.0.0.1:%s:%s".formatted(arguments[1], jmxPort, arguments[2])));
            millrace.start();
            runWorkload(millrace.bootstrap());
            ReferenceKafka.awaitBrokers(kafka.bootstrap(), 1);
            runWorkload(kafka.bootstrap());
            try (AdminExporter exporter = new AdminExporter(kafka.bootstrap(), GROUP);
                    Prometheus prometheus = new Prometheus(
                            home,
                            Map.of(
                                    jmxPort,
                                    "kafka",
                                    exporter.port(),
                                    "kafka",
                                    URI.create(millrace.http()).getPort(),
                                    "millrace"))) {
                prometheus.awaitTwoScrapes();
                assertThat(queries.stream()
                                .filter(query -> !check(prometheus, query))
                                .toList())
                        .as("the failed queries")
                        .isEmpty();
            }
        }
    }

    /** Produces one record per request, consumes all, leaves a lag, and causes two errors. */
    private static void runWorkload(String bootstrap) throws Exception {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(TOPIC, partition))
                .toList();
        try (Admin admin = Clients.admin(bootstrap);
                var producer = Clients.producer(bootstrap, Map.of());
                var consumer =
                        Clients.consumer(bootstrap, Map.of("group.id", GROUP, "auto.offset.reset", "earliest"))) {
            admin.createTopics(List.of(
                            new NewTopic(TOPIC, PARTITIONS, (short) 1).configs(Map.of("max.message.bytes", "1000"))))
                    .all()
                    .get();
            consumer.assign(partitions);
            consumer.endOffsets(partitions); // Waits for the leaders, so that no produce request is retried.
            for (int record = 0; record < RECORDS; record++) {
                producer.send(new ProducerRecord<>(TOPIC, record % PARTITIONS, "key", "value"))
                        .get();
            }
            ClientSession.poll(consumer, RECORDS);
            consumer.commitSync(partitions.stream()
                    .collect(Collectors.toMap(
                            partition -> partition, partition -> new OffsetAndMetadata(5L + partition.partition()))));
            // After the commit, the coordinator is loaded and causes no retries.
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>(TOPIC, "x".repeat(2_000)))
                            .get())
                    .hasCauseInstanceOf(RecordTooLargeException.class);
            assertThatThrownBy(() ->
                            admin.deleteConsumerGroups(List.of("missing")).all().get())
                    .hasCauseInstanceOf(GroupIdNotFoundException.class);
        }
    }

    /** The workload has ended, so a rate is checked for its series, and its counter for the values. */
    private static boolean check(Prometheus prometheus, String query) {
        String title = query.replaceAll("\\{[^}]*}", "");
        if (OF_KUBERNETES.matcher(query).find()) {
            System.out.println("kubernetes  " + title);
            return true;
        }
        String total = RATE.matcher(query).replaceAll("$1");
        Map<String, Double> expected = prometheus.query(DashboardQueries.bind(total, "kafka", TOPIC));
        Map<String, Double> actual = prometheus.query(DashboardQueries.bind(total, "millrace", TOPIC));
        Set<String> series = prometheus
                .query(DashboardQueries.bind(query, "millrace", TOPIC))
                .keySet();
        boolean varies = VARIES.matcher(query).find();
        // Kafka creates a counter when it first increases.
        boolean same = expected.isEmpty()
                ? actual.values().stream().allMatch(value -> value == 0)
                : series.equals(expected.keySet()) && (varies || actual.equals(expected));
        boolean passed = same && !series.isEmpty();
        System.out.printf(
                "%-11s %s: Kafka %s, Millrace %s%n",
                !passed ? "FAILED" : actual.equals(expected) ? "equal" : "present", title, expected, actual);
        return passed;
    }
}
