package io.millrace.fault.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.Aim;
import io.millrace.fault.FaultCluster;
import io.millrace.fault.WatchedLoad;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.Slack;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;

/**
 * The steps of one operator action, through Kafka's admin client and the command line. The three brokers get the roles {@link #a}, {@link #b} and
 * {@link #c} at random. Closing it starts the stopped brokers and undoes the changes, also after a failure. Owned by one thread.
 */
final class Operator implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(1).plus(Slack.of(Duration.ofMinutes(1)));
    static final List<String> WATCHED = List.of(FaultCluster.TOPIC);

    private static final int FLOW_RECORDS = 30;
    private static final int COMMAND_ATTEMPTS = 3;
    private static final Duration COMMAND_BACKOFF = Slack.of(Duration.ofSeconds(2));

    final FaultCluster cluster;
    final RandomGenerator random;
    final Aim aim;
    final Admin admin;
    final int a;
    final int b;
    final int c;

    private final WatchedLoad load;
    private final Set<String> reassigned = new TreeSet<>();
    private final Deque<Runnable> undo = new ArrayDeque<>();

    Operator(FaultCluster cluster, WatchedLoad load, RandomGenerator random, Aim aim) {
        this.cluster = cluster;
        this.load = load;
        this.random = random;
        this.aim = aim;
        this.admin = cluster.admin();
        List<Integer> roles = cluster.shuffledNodeIds(random);
        this.a = roles.get(0);
        this.b = roles.get(1);
        this.c = roles.get(2);
        System.out.printf("  A is broker %s, B is %s, C is %s%n", a, b, c);
    }

    static void log(String step) {
        System.out.printf(Locale.ROOT, "  %tT %s%n", Instant.now().atZone(ZoneId.systemDefault()), step);
    }

    /** Waits until every watched partition has acknowledged more records. */
    void awaitWrites() {
        load.awaitFlow(FLOW_RECORDS);
    }

    void stop(int broker) throws InterruptedException {
        log("stop broker " + broker);
        assertThat(cluster.node(broker).terminate(PATIENCE))
                .as("the exit code of broker %d", broker)
                .isZero();
    }

    /** Sends an idempotent request, and repeats it after retriable errors. */
    void request(String what, Callable<Future<?>> request) {
        log(what);
        Await.slowlyUntil(what, PATIENCE, () -> {
            Object outcome = Await.completed(request.call());
            if (outcome instanceof RetriableException retriable) {
                throw retriable;
            }
            if (outcome instanceof Throwable rejected) {
                throw new AssertionError("cannot " + what + ": " + rejected, rejected);
            }
            return true;
        });
    }

    /** Runs a {@code millrace} command against broker A. A failure is printed, and the command is run again as an operator would. */
    void command(String line) throws IOException, InterruptedException {
        // The broker commands use both protocols, and the others only HTTP.
        String kafka = line.startsWith("broker ") ? " -b " + cluster.node(a).bootstrap() : "";
        String[] arguments = (line + kafka + " --http " + cluster.node(a).http()).split(" ", -1);
        for (int attempt = 1; attempt <= COMMAND_ATTEMPTS; attempt++) {
            log("millrace " + line);
            try (ChildProcess command = InProcessCommand.run(arguments)) {
                if (command.awaitExit(PATIENCE) == 0) {
                    return;
                }
                log(command.story());
            }
            Await.passing(COMMAND_BACKOFF);
        }
        throw new AssertionError("'millrace " + line + "' failed " + COMMAND_ATTEMPTS + " times");
    }

    /** Sets a topic config until the action ends. */
    void configure(String topic, String key, String value) {
        configure(new ConfigResource(ConfigResource.Type.TOPIC, topic), key, value);
    }

    /** Sets a broker config until the action ends. */
    void configure(int broker, String key, String value) {
        configure(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)), key, value);
    }

    private void configure(ConfigResource resource, String key, String value) {
        ConfigEntry entry = new ConfigEntry(key, value);
        alter(resource, new AlterConfigOp(entry, AlterConfigOp.OpType.SET));
        undo.push(() -> alter(resource, new AlterConfigOp(entry, AlterConfigOp.OpType.DELETE)));
    }

    private void alter(ConfigResource resource, AlterConfigOp change) {
        request(
                "%s %s=%s on %s"
                        .formatted(
                                change.opType(),
                                change.configEntry().name(),
                                change.configEntry().value(),
                                resource.name()),
                () -> admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                        .all());
    }

    /** Returns the topics that are not internal. */
    Collection<TopicListing> topics() {
        return Await.until(
                "the topics are listed",
                PATIENCE,
                () -> admin.listTopics().listings().get(),
                any -> true);
    }

    /** Returns the partitions of topics as one broker reports them. A topic that it does not know has none. */
    static Map<TopicPartition, MetadataResponsePartition> describe(FatJarNode broker, List<String> topics) {
        Map<TopicPartition, MetadataResponsePartition> described = new HashMap<>();
        FatJarCluster.toldBy(broker, topics)
                .topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> described.put(
                                new TopicPartition(topic.name(), partition.partitionIndex()), partition)));
        return described;
    }

    /** Returns the partitions of topics as broker A reports them. Waits for each topic, because internal ones are created on first use. */
    Map<TopicPartition, MetadataResponsePartition> describe(List<String> topics) {
        return Await.until(
                topics + " are described",
                PATIENCE,
                () -> describe(cluster.node(a), topics),
                found -> found.keySet().stream()
                        .map(TopicPartition::topic)
                        .toList()
                        .containsAll(topics));
    }

    /** Waits until all running brokers report that the partitions of some topics meet a condition. */
    static void await(
            FaultCluster cluster, String what, List<String> topics, Predicate<MetadataResponsePartition> condition) {
        for (int broker : cluster.runningNodeIds()) {
            Await.slowlyUntil("broker " + broker + " reports that " + what, PATIENCE, () -> {
                var pending = describe(cluster.node(broker), topics);
                pending.values().removeIf(condition);
                if (!pending.isEmpty()) {
                    throw new IllegalStateException(pending.toString());
                }
                return true;
            });
        }
    }

    void await(String what, List<String> topics, Predicate<MetadataResponsePartition> condition) {
        await(cluster, what, topics, condition);
    }

    void awaitOutOfSync(List<String> topics, int broker) {
        await(
                "broker " + broker + " is out of sync",
                topics,
                partition -> !partition.isrNodes().contains(broker));
    }

    void awaitReplicas(List<String> topics, List<Integer> replicas) {
        await(
                "the replicas and the ISR are " + replicas,
                topics,
                partition -> partition.replicaNodes().equals(replicas)
                        && partition.isrNodes().containsAll(replicas));
    }

    void startReassignment(List<String> topics, List<Integer> replicas) {
        reassigned.addAll(topics);
        startReassignment(topics + " to " + replicas, topics, () -> replicas);
    }

    private void startReassignment(String what, List<String> topics, Supplier<List<Integer>> replicas) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> targets = new HashMap<>();
        describe(topics)
                .keySet()
                .forEach(
                        partition -> targets.put(partition, Optional.of(new NewPartitionReassignment(replicas.get()))));
        request(
                "reassign " + what,
                () -> admin.alterPartitionReassignments(targets).all());
    }

    void reassign(List<String> topics, List<Integer> replicas) {
        startReassignment(topics, replicas);
        awaitReplicas(topics, replicas);
    }

    /** Reassigns topics, and elects the first replica as soon as it is in sync. */
    void reassignAndElect(List<String> topics, List<Integer> replicas) {
        reassign(topics, replicas);
        electPreferred(topics);
    }

    private void electPreferred(List<String> topics) {
        log("elect the preferred leaders of " + topics);
        Await.slowlyUntil("the preferred replicas of " + topics + " lead", PATIENCE, () -> {
            admin.electLeaders(ElectionType.PREFERRED, describe(topics).keySet())
                    .partitions()
                    .get();
            return describe(topics).values().stream()
                    .allMatch(partition ->
                            partition.leaderId() == partition.replicaNodes().get(0));
        });
    }

    @Override
    public void close() throws IOException {
        try (admin) {
            cluster.startMissing();
            undo.forEach(Runnable::run);
            if (!reassigned.isEmpty()) {
                List<String> topics = List.copyOf(reassigned);
                startReassignment(topics + " to all brokers", topics, () -> cluster.shuffledNodeIds(random));
                await(
                        "all brokers are in sync",
                        topics,
                        partition -> partition.isrNodes().containsAll(cluster.nodeIds()));
                electPreferred(topics);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }
}
