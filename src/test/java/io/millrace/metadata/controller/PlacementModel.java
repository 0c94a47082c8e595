package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.placement.DrainPlan;
import io.millrace.metadata.controller.placement.Resize;
import io.millrace.metadata.controller.placement.ResizePlan;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;

/** Metadata in which every reassignment completes at once. Confined to one test. */
final class PlacementModel {
    final Controller controller = new Controller(BrokerConfig.defaults(), new Random(1));
    ClusterState state = ClusterState.empty(-1);

    /** Adds a broker for each letter, which names its rack. A dash stands for no rack. IDs start at 1. */
    PlacementModel add(String racks) {
        for (int at = 0; at < racks.length(); at++) {
            char rack = racks.charAt(at);
            apply(new BrokerRegistered(new BrokerRegistration(
                    state.image().brokers().size() + 1,
                    List.of(),
                    rack == '-' ? Optional.empty() : Optional.of("" + rack))));
        }
        return this;
    }

    BrokerRegistration broker(int node) {
        return Objects.requireNonNull(state.image().brokers().get(node));
    }

    void setState(int node, BrokerRegistration.State changed) {
        apply(new BrokerRegistered(broker(node).withState(changed)));
    }

    void apply(MetadataChange change) {
        state = state.apply(List.of(change));
    }

    void create(String topic, int partitions, int factor) {
        state = state.apply(controller
                .createTopics(state, List.of(new CreateTopic(topic, partitions, factor, Map.of(), List.of())), false)
                .changes());
    }

    List<PartitionRegistration> partitions(String topic) {
        return state.image().topic(topic).orElseThrow().partitions();
    }

    long racksOf(Collection<Integer> brokers) {
        return brokers.stream()
                .map(node -> broker(node).rack().orElse("" + node))
                .distinct()
                .count();
    }

    void drain(int node) {
        apply(new BrokerRegistered(broker(node).draining(true)));
        complete(new DrainPlan(state.image()).next(Integer.MAX_VALUE));
    }

    /** Takes steps until none starts a move, and returns the last plan. */
    ResizePlan run(Resize resize, int maxMoves) {
        while (true) {
            Decision<Outcome<ResizeDecisions.Step>> decision = controller.resize(state, resize, maxMoves);
            assertThat(decision.reply()).isInstanceOf(Outcome.Done.class);
            ResizeDecisions.Step step = decision.reply().orElseThrow();
            assertThat(step.started()).isLessThanOrEqualTo(maxMoves);
            complete(decision.changes());
            if (step.started() == 0) {
                return step.plan();
            }
        }
    }

    private void complete(List<MetadataChange> changes) {
        state = state.apply(changes.stream()
                .map(change -> change instanceof PartitionChanged moved
                        ? new PartitionChanged(moved.topicId(), completed(moved.partition()))
                        : change)
                .toList());
    }

    private static PartitionRegistration completed(PartitionRegistration partition) {
        List<Integer> target = partition.targetReplicas();
        return partition.withReplicas(
                target,
                target,
                target.contains(partition.leader()) ? partition.leader() : target.get(0),
                List.of(),
                List.of());
    }
}
