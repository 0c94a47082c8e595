package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.placement.Resize;
import io.millrace.metadata.controller.placement.ResizePlan;
import io.millrace.metadata.controller.placement.StalledReassignments;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ResizeDecisionsTest {
    private final PlacementModel cluster = new PlacementModel();

    @Test
    void growReplicatesEveryTopicAndSpreadsTheLeaders() {
        cluster.add("-").create("orders", 300, 1);
        cluster.create(InternalTopics.TRANSACTION_STATE, 3, 1);
        cluster.create(InternalTopics.SCHEMAS, 1, 1);

        cluster.add("--").run(new Resize.Grow(3), 100);

        cluster.create("later", 1, CreateTopic.DEFAULT);
        assertThat(cluster.state.image().topicsByName().values())
                .hasSize(4)
                .flatMap(TopicRegistration::partitions)
                .allMatch(partition -> partition.replicas().size() == 3);
        assertThat(cluster.partitions("orders").stream()
                        .collect(Collectors.groupingBy(PartitionRegistration::leader, Collectors.counting()))
                        .values())
                .containsOnly(100L);
        assertThat(cluster.state
                        .image()
                        .topic(InternalTopics.TRANSACTION_STATE)
                        .orElseThrow()
                        .overrides())
                .containsEntry("min.insync.replicas", "2");
        assertThat(cluster.controller
                        .resize(cluster.state, new Resize.Grow(3), 100)
                        .changes())
                .isEmpty();
    }

    @Test
    void waitsForAStoppedBrokerThatHasTheOnlyOtherRack() {
        cluster.add("aa").create("orders", 4, 1);
        cluster.add("b").setState(3, State.FENCED);

        ResizePlan plan = cluster.run(new Resize.Replicate(Set.of("orders"), 2), 100);

        assertThat(plan.remaining()).isEqualTo(4);
        assertThat(plan.blocked().keySet()).singleElement().asString().contains("Broker 3");
    }

    @Test
    void loweringDropsTheReplicaThatIsDown() {
        cluster.add("---").setState(3, State.FENCED);
        cluster.create("orders", 6, 3);

        cluster.run(new Resize.Replicate(Set.of("orders"), 2), 100);

        assertThat(cluster.partitions("orders"))
                .allSatisfy(partition -> assertThat(partition.replicas()).containsOnly(1, 2));
    }

    @Test
    void reportsAReassignmentThatWaitsForAnExistingReplicaThatIsDown() {
        cluster.add("---").setState(3, State.FENCED);
        cluster.create("orders", 1, 3);
        var reduction = new AlterReassignment("orders", 0, Optional.of(List.of(1, 3)), true);
        cluster.controller.reassign(cluster.state, List.of(reduction)).changes().forEach(cluster::apply);

        ResizePlan plan = cluster.run(new Resize.Replicate(Set.of("orders"), 2), 100);

        assertThat(plan.inProgress()).isZero();
        assertThat(plan.blocked().keySet()).singleElement().asString().contains("broker 3");
        var stalled = new StalledReassignments(BrokerConfig.defaults(), cluster.state.image());
        assertThat(List.of(1, 2, 3)).map(stalled::countLeaving).containsExactly(0, 1, 0);
    }

    @Test
    void shrinkNamesTopicsWithTooManyReplicasAndChangesNothing() {
        cluster.add("-----").create("wide", 2, 5);
        cluster.create("orders", 6, 3);

        Decision<?> decision = cluster.controller.resize(cluster.state, new Resize.Shrink(Set.of(4, 5), false), 100);

        assertThat(decision.changes()).isEmpty();
        assertThat(decision.reply().toString())
                .contains("INVALID_REPLICATION_FACTOR", "wide (5)")
                .doesNotContain("orders");
    }

    @Test
    void runningReassignmentsCountTowardTheLimitAndAreNotFinished() {
        cluster.add("---").create("orders", 6, 1);
        cluster.controller
                .resize(cluster.state, new Resize.Grow(3), 4)
                .changes()
                .forEach(cluster::apply);

        ResizePlan plan = cluster.run(new Resize.Grow(3), 4);

        assertThat(plan.inProgress()).isEqualTo(4);
        assertThat(plan.remaining()).isEqualTo(6);
    }
}
