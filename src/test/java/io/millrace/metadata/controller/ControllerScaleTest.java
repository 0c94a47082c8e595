package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.coordinator.Allocation;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.proposal.IsrDecisions;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.testkit.Rounds;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same work must cost about the same in a cluster of ten times the size: a million partitions in the long form. */
class ControllerScaleTest {
    private static final int PARTITIONS = Rounds.of("partitions", 50_000, 1_000_000);
    private static final int BROKERS = 100;
    private static final int SPARE_BROKER = BROKERS;
    private static final int REPETITIONS = 50;

    @Test
    void anIdleRunVisitsNoPartitionEvenWithADrainedBrokerAndManyDeletedTopics() {
        assertSameCost("idle run", 10, cluster -> {
            assertThat(cluster.tasks.decide(cluster.state, cluster.members)).isEmpty();
            assertThat(cluster.tasks.rebalance(cluster.state.image(), 10)).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {10, Integer.MAX_VALUE})
    void anIsrChangeCostsTheSameInManyTopicsAndInOneLargeTopic(int partitionsPerTopic) {
        assertSameCost("ISR change", partitionsPerTopic, cluster -> {
            TopicRegistration topic = cluster.state.image().topic(name(0)).orElseThrow();
            PartitionRegistration partition = topic.partitions().get(0);

            cluster.commit(List.of(new PartitionChanged(topic.id(), partition.withIsr(partition.replicas()))));
            MetadataDelta delta = cluster.commit(new IsrDecisions(BrokerConfig.defaults())
                    .removeFromIsr(cluster.state, partition.replicas().get(2), topic.id(), 0)
                    .changes());

            assertThat(delta.changedTopics().get(0).changedPartitions()).hasSize(1);
            assertThat(cluster.tasks.decide(cluster.state, cluster.members)).isEmpty();
        });
    }

    @Test
    void creatingATopicDoesNotCompareItsNameWithAllOthers() {
        assertSameCost("topic creation", 10, cluster -> {
            CreateTopic command =
                    new CreateTopic("new.topic_" + cluster.state.image().version(), 1, 3, Map.of(), List.of());

            Outcome<TopicCreated> created =
                    cluster.topics.create(cluster.state.image(), command).map(TopicCreated.class::cast);
            MetadataDelta delta = cluster.commit(List.of(created.orElseThrow()));

            assertThat(delta.changedTopics()).hasSize(1);
        });
    }

    @Test
    void aBrokerFailureAllocatesOnlyForThePartitionsOfThatBroker() {
        Cluster cluster = new Cluster(PARTITIONS, 10);
        cluster.tasks.releaseIndex();
        long takeoverBytes = measure("controller failover", 1, cluster::settle);
        cluster.members.remove(7);
        int affected = 3 * PARTITIONS / BROKERS;
        List<MetadataChange> changes = new ArrayList<>();

        long bytes = measure("broker failure", 1, () -> {
            changes.addAll(cluster.tasks.decide(cluster.state, cluster.members));
            cluster.commit(changes);
            cluster.settle();
        });

        assertThat(changes).hasSize(1 + affected);
        assertThat(bytes / affected).isLessThan(10_000);
        assertThat(takeoverBytes / PARTITIONS).isLessThan(300);
    }

    private static void assertSameCost(String what, int partitionsPerTopic, Consumer<Cluster> work) {
        long small = costOf(what, new Cluster(PARTITIONS / 10, partitionsPerTopic), work);
        long large = costOf(what, new Cluster(PARTITIONS, partitionsPerTopic), work);

        assertThat(large).as("bytes allocated by ten times the partitions").isLessThan(small * 3 / 2);
    }

    private static long costOf(String what, Cluster cluster, Consumer<Cluster> work) {
        work.accept(cluster); // Loads classes, and builds the indexes that are built on first use.
        long readBefore = cluster.tasks.partitionsRead();
        long bytes = measure(what, REPETITIONS, () -> work.accept(cluster));
        assertThat(cluster.tasks.partitionsRead() - readBefore)
                .as("partitions read")
                .isLessThanOrEqualTo(2 * REPETITIONS);
        return bytes;
    }

    /** Returns the bytes allocated per repetition. The CPU time is only printed, because it depends on the machine. */
    private static long measure(String what, int repetitions, Runnable work) {
        long startNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        long bytes = Allocation.of(() -> {
            for (int i = 0; i < repetitions; i++) {
                work.run();
            }
        });
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startNanos;
        System.out.printf("%s: %s bytes, %s microseconds%n", what, bytes / repetitions, nanos / repetitions / 1_000);
        return bytes / repetitions;
    }

    private static String name(int topic) {
        return "orders.region_" + topic;
    }

    /** A controller and its state, with one deleted topic for each live one and an empty broker that is draining. */
    private static final class Cluster {
        private final ControllerTasks tasks = new ControllerTasks(BrokerConfig.defaults());
        private final TopicDecisions topics =
                new TopicDecisions(BrokerConfig.defaults(), new Random(1), new TopicNameIndex());
        private final Map<Integer, UUID> members = new HashMap<>();
        private ClusterState state = ClusterState.empty(0);

        Cluster(int partitions, int partitionsPerTopic) {
            Random random = new Random(2);
            List<MetadataChange> changes = new ArrayList<>();
            List<List<Integer>> assignments = new ArrayList<>();
            for (int broker = 0; broker <= SPARE_BROKER; broker++) {
                members.put(broker, BrokerRegistration.STANDALONE);
                changes.add(new BrokerRegistered(new BrokerRegistration(broker, List.of(), Optional.empty())));
                assignments.add(List.of(broker, (broker + 33) % BROKERS, (broker + 66) % BROKERS));
            }
            changes.add(new BrokerConfigChanged(SPARE_BROKER, Map.of(ControllerTasks.DRAINING_KEY, "true")));
            int size = Math.min(partitions, partitionsPerTopic);
            for (int topic = 0; topic < partitions / size; topic++) {
                List<PartitionRegistration> registrations = new ArrayList<>();
                for (int index = 0; index < size; index++) {
                    List<Integer> replicas = assignments.get((topic * size + index) % BROKERS);
                    registrations.add(new PartitionRegistration(index, replicas.get(0), 0, 0, replicas, replicas));
                }
                changes.add(new TopicCreated(
                        new TopicRegistration(TopicId.random(random), name(topic), Map.of(), registrations)));
                changes.add(new TopicDeleted(TopicId.random(random), List.of(1)));
            }
            commit(changes);
            commit(tasks.decide(state, members));
            settle();
        }

        /** Applies a commit and computes the delta for the listeners, as every broker does. */
        MetadataDelta commit(List<MetadataChange> changes) {
            ClusterState before = state;
            state = state.apply(changes);
            return MetadataDelta.between(before.image(), state.image());
        }

        void settle() {
            assertThat(tasks.decide(state, members)).isEmpty();
        }
    }
}
