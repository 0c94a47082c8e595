package io.millrace.metadata.controller.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import io.millrace.metadata.controller.startup.LogAdoption.FoundLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StandaloneStartupTest {
    private static final ReplicaLoss.Lookup INTACT = (topic, partition) -> ReplicaLoss.NONE;
    private static final TopicId ORDERS = new TopicId(1, 1);
    private static final BrokerRegistration NODE = new BrokerRegistration(1, List.of(), Optional.empty());

    private final ClusterState state = ClusterState.empty(1)
            .apply(List.of(
                    new ClusterIdSet("here"),
                    new BrokerRegistered(NODE),
                    new TopicCreated(new TopicRegistration(
                            ORDERS,
                            "orders",
                            Map.of(),
                            List.of(
                                    new PartitionRegistration(0, 1, 4, 7, List.of(1), List.of(1)),
                                    new PartitionRegistration(1, 2, 4, 7, List.of(2), List.of(2)))))));

    @Test
    void learnsNothingNewAfterACleanStop() {
        assertThat(changes(true)).isEmpty();
    }

    @Test
    void beginsANewTermOfEachPartitionItLeadsAfterAnUncleanStop() {
        assertThat(changes(false))
                .containsExactly(
                        new PartitionChanged(ORDERS, new PartitionRegistration(0, 1, 5, 8, List.of(1), List.of(1))));
    }

    @Test
    void goesOnAboveTheTermsAndProducersThatLogsKnow() {
        List<FoundLog> found =
                List.of(new FoundLog(ORDERS, "orders", 0, 9, 41, 0), new FoundLog(ORDERS, "orders", 1, 4, 7, 0));

        assertThat(changes(true, found))
                .containsExactly(
                        new PartitionChanged(ORDERS, new PartitionRegistration(0, 1, 10, 8, List.of(1), List.of(1))),
                        new ProducerIdsAllocated(42));
    }

    @Test
    void refusesTheMetadataOfAnotherCluster() {
        Outcome<Decision<List<String>>> outcome =
                StandaloneStartup.decide(state, "elsewhere", true, NODE, List.of(), INTACT, new Random(1));

        assertThat(outcome).isInstanceOf(Outcome.Refused.class);
    }

    private List<MetadataChange> changes(boolean stoppedCleanly) {
        return changes(stoppedCleanly, List.of());
    }

    private List<MetadataChange> changes(boolean stoppedCleanly, List<FoundLog> found) {
        Outcome<Decision<List<String>>> outcome =
                StandaloneStartup.decide(state, "here", stoppedCleanly, NODE, found, INTACT, new Random(1));
        return outcome.orElseThrow().changes();
    }
}
