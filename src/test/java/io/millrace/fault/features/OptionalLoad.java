package io.millrace.fault.features;

import io.millrace.fault.FaultCluster;
import io.millrace.fault.FaultConfigs;
import io.millrace.fault.Pace;
import io.millrace.fault.history.Verdict;
import io.millrace.fault.history.Violation;
import io.millrace.fault.history.Violation.Kind;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FeatureScenarios;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Sends numbered records through a feature during the faults, and checks that each acknowledged one comes out exactly once. See
 * {@link FeatureScenarios}. Owned by the thread that runs the faults; produces on a thread of its own.
 */
public abstract class OptionalLoad implements AutoCloseable {
    protected static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final int PARTITIONS = 2;
    private static final int EXAMPLES = 10;
    private static final Duration PAUSE = Pace.of(Duration.ofMillis(100));

    private final String topic;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private @Nullable Thread sender;
    private volatile @Nullable RuntimeException sendFailure;
    private volatile boolean stopping;

    /** @param topic the topic in which the records end up */
    protected OptionalLoad(String topic) {
        this.topic = topic;
    }

    /** Returns the loads of this run, which has none by default. */
    public static List<OptionalLoad> selected() {
        return Boolean.getBoolean("millrace.fault.features") ? FeatureScenarios.of(OptionalLoad.class) : List.of();
    }

    /** Starts the services that the brokers need at {@code host}, and returns the broker configs for them. */
    public Map<String, String> prepare(Path home, String host) throws IOException {
        return Map.of();
    }

    protected abstract void createTopics(FaultCluster cluster) throws Exception;

    protected abstract ProducerRecord<String, String> record(int partition, String value);

    protected static void createTopic(FaultCluster cluster, String name, Map<String, String> overrides)
            throws Exception {
        Map<String, String> configs = new HashMap<>(FaultConfigs.TOPIC);
        configs.put("min.insync.replicas", cluster.majority());
        configs.putAll(overrides);
        cluster.createTopics(new NewTopic(name, PARTITIONS, cluster.replicas()).configs(configs));
    }

    /** Returns the values that have come out so far: by default, the committed records of the topic. */
    protected List<String> read(FaultCluster cluster) throws Exception {
        List<String> values = new ArrayList<>();
        Map<String, Object> configs = Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest");
        try (var consumer = Clients.consumer(cluster.bootstrap(), configs)) {
            for (int number = 0; number < PARTITIONS; number++) {
                TopicPartition partition = new TopicPartition(topic, number);
                consumer.assign(List.of(partition));
                Await.until(partition + " is read", TIMEOUT, () -> {
                    consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                    return consumer.currentLag(partition).orElse(1) == 0;
                });
            }
        }
        return values;
    }

    /** Returns whether the records have used the feature. */
    protected boolean isExercised(FaultCluster cluster) throws Exception {
        return !acknowledged.isEmpty();
    }

    public final void start(FaultCluster cluster) throws Exception {
        createTopics(cluster);
        String bootstrap = cluster.bootstrap();
        sender = new Thread(() -> send(bootstrap), topic + " load");
        sender.start();
    }

    private void send(String bootstrap) {
        try (var producer = Clients.producer(bootstrap, Map.of("max.block.ms", Pace.CLIENT_PATIENCE_MS))) {
            for (int number = 0; !stopping; number++) {
                String value = Integer.toString(number);
                var _ = producer.send(record(number % PARTITIONS, value), (metadata, failure) -> {
                    if (failure == null) {
                        acknowledged.add(value);
                    }
                });
                Await.passing(PAUSE);
            }
        } catch (RuntimeException failed) {
            sendFailure = failed;
        }
    }

    /** Called once all brokers are running. */
    public final Verdict stopAndJudge(FaultCluster cluster) throws Exception {
        stopping = true;
        if (sender != null) {
            sender.join();
        }
        List<Violation> violations = new ArrayList<>();
        if (sendFailure != null) {
            violations.add(new Violation(Kind.UNTESTED, topic, "the producer stopped: " + sendFailure));
        }
        if (!isExercised(cluster)) {
            violations.add(new Violation(Kind.UNTESTED, topic, "no record used the feature"));
        }
        try {
            violations.addAll(Await.until(
                    "all records of " + topic + " are readable",
                    TIMEOUT,
                    () -> compare(read(cluster)),
                    found -> found.stream().noneMatch(violation -> violation.kind() == Kind.LOST)));
        } catch (AssertionError timedOut) {
            violations.add(new Violation(Kind.LOST, topic, timedOut.toString()));
        }
        System.out.printf("%s: %s records, %s violations%n", topic, acknowledged.size(), violations.size());
        return new Verdict(acknowledged.size(), Map.of(), List.of()).and(violations);
    }

    private List<Violation> compare(List<String> values) {
        List<Violation> violations = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (String value : values) {
            if (!seen.add(value) && violations.size() < EXAMPLES) {
                violations.add(new Violation(Kind.DUPLICATED, topic, "record " + value));
            }
        }
        List<Integer> missing = acknowledged.stream()
                .filter(value -> !seen.contains(value))
                .map(Integer::valueOf)
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            violations.add(new Violation(
                    Kind.LOST,
                    topic,
                    "%s of %s records, from %s to %s"
                            .formatted(
                                    missing.size(),
                                    acknowledged.size(),
                                    missing.get(0),
                                    missing.get(missing.size() - 1))));
        }
        return violations;
    }

    @Override
    public void close() {
        stopping = true;
    }
}
