package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each broker has heap for 60 replicas and not for 120. */
class PartitionAdmissionTest {
    private final Random random = new Random(1);
    private final HeapBudget heap = new HeapBudget(1 << 30, Map.of(HeapUse.PARTITIONS, 1_100_000L));
    private final Controller controller = new Controller(BrokerConfig.defaults(), random, heap);
    private final ClusterState oneBroker = withBroker(ClusterState.empty(1), 1);

    @Test
    void countsTheEarlierTopicsOfARequestAndAdmitsLaterOnesThatFit() {
        for (boolean validateOnly : List.of(true, false)) {
            var reply = controller
                    .createTopics(oneBroker, List.of(topic("a", 60), topic("b", 60), topic("c", 1)), validateOnly)
                    .reply();

            assertThat(reply.get(0)).isInstanceOf(Outcome.Done.class);
            assertRejected(reply.get(1));
            assertThat(reply.get(2)).isInstanceOf(Outcome.Done.class);
        }
    }

    @Test
    void namesTheLimitAlsoForARequestThatIsTooLargeByItself() {
        assertRejected(controller
                .createTopics(oneBroker, List.of(topic("a", 34_000)), false)
                .reply()
                .get(0));
    }

    @Test
    void rejectsMorePartitions() {
        var decision = controller.addPartitions(
                create(oneBroker, topic("a", 60)), List.of(new AddPartitions("a", 120, Optional.empty())), false);

        assertRejected(decision.reply().get(0));
        assertThat(decision.changes()).isEmpty();
    }

    @Test
    void alwaysCreatesInternalTopics() {
        ClusterState state = create(create(oneBroker, topic("a", 60)), topic(InternalTopics.CONSUMER_OFFSETS, 60));

        assertThat(state.image().topic(InternalTopics.CONSUMER_OFFSETS)).isPresent();
    }

    @Test
    void limitsEachBrokerByItsOwnReplicas() {
        ClusterState twoBrokers = create(withBroker(oneBroker, 2), topic("a", 120));
        List<AlterReassignment> allToTheSecond = IntStream.range(0, 120)
                .mapToObj(partition -> new AlterReassignment("a", partition, Optional.of(List.of(2)), true))
                .toList();

        var reply = controller.reassign(twoBrokers, allToTheSecond).reply();

        assertThat(reply.subList(0, 2)).allMatch(Outcome.Done.class::isInstance);
        assertThat(reply.subList(118, 120))
                .filteredOn(Outcome.Refused.class::isInstance)
                .singleElement()
                .satisfies(PartitionAdmissionTest::assertRejected);
    }

    @Test
    void movesReplicasAwayFromABrokerThatIsOverTheLimit() {
        ClusterState overfull = oneBroker.apply(new Controller(BrokerConfig.defaults(), random)
                .createTopics(oneBroker, List.of(topic("a", 200)), false)
                .changes());

        var decision = controller.reassign(
                withBroker(overfull, 2), List.of(new AlterReassignment("a", 0, Optional.of(List.of(2)), true)));

        assertThat(decision.changes()).hasSize(1);
    }

    private static void assertRejected(Outcome<?> outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Refused.class);
        OperationError operationError = outcome.error();
        assertThat(operationError.reason()).isEqualTo(OperationError.Reason.POLICY_VIOLATION);
        assertThat(operationError.message()).contains("heap.partitions.max.bytes");
    }

    private ClusterState create(ClusterState state, CreateTopic topic) {
        return state.apply(controller.createTopics(state, List.of(topic), false).changes());
    }

    private static CreateTopic topic(String name, int partitions) {
        return new CreateTopic(name, partitions, 1, Map.of(), List.of());
    }

    private static ClusterState withBroker(ClusterState state, int nodeId) {
        return state.apply(List.of(new BrokerRegistered(new BrokerRegistration(nodeId, List.of(), Optional.empty()))));
    }
}
