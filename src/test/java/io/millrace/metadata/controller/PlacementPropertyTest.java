package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.placement.RebalanceProposal;
import io.millrace.metadata.controller.placement.ReplicaPlacement;
import io.millrace.metadata.controller.placement.Resize;
import io.millrace.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Every path that places replicas uses as many racks as the eligible brokers have. */
class PlacementPropertyTest {
    @Test
    void drainKeepsPartitionsInBothRacks() {
        PlacementModel cluster = new PlacementModel().add("aabb");
        cluster.create("orders", 12, 2);

        cluster.drain(1);

        assertSpread(cluster, assignments(cluster), 2, List.of(2, 3, 4));
    }

    @Test
    void everyPathSpansAsManyRacksAsPossible() {
        Random random = Seeds.random("PlacementPropertyTest", 0);
        for (int round = 0; round < 300; round++) {
            PlacementModel cluster = new PlacementModel();
            List<Integer> brokers = new ArrayList<>(
                    IntStream.rangeClosed(1, 4 + random.nextInt(5)).boxed().toList());
            brokers.forEach(node -> cluster.add("" + "aabbc-".charAt(random.nextInt(6))));
            Collections.shuffle(brokers, random);
            int down = 1 + random.nextInt(brokers.size());
            int factor = 1 + random.nextInt(brokers.size());

            cluster.setState(down, State.FENCED);
            cluster.create("orders", 1 + random.nextInt(12), factor);
            cluster.setState(down, State.ACTIVE);
            assertSpread(cluster, assignments(cluster), factor, brokers);

            factor = 1 + random.nextInt(brokers.size() - 1);
            cluster.run(new Resize.Replicate(Set.of("orders"), factor), 5);
            assertSpread(cluster, assignments(cluster), factor, brokers);

            List<PartitionRegistration> deleted = cluster.partitions("orders");
            cluster.drain(brokers.removeFirst());
            assertSpread(cluster, assignments(cluster), factor, brokers);

            ReplicaPlacement placement = new ReplicaPlacement(cluster.state.image());
            assertSpread(
                    cluster,
                    deleted.stream()
                            .map(before -> placement.restore("orders", before).replicas())
                            .toList(),
                    factor,
                    brokers);

            Set<Integer> leaving = Set.copyOf(brokers.subList(0, 2));
            brokers.removeAll(leaving);
            cluster.run(new Resize.Shrink(leaving, true), 5);
            factor = Math.min(factor, brokers.size());
            assertSpread(cluster, assignments(cluster), factor, brokers);

            brokers.add(cluster.add("d").state.image().brokers().size());
            assertSpread(cluster, proposal(cluster, brokers), factor, brokers);
        }
    }

    private static List<List<Integer>> proposal(PlacementModel cluster, List<Integer> brokers) {
        List<RebalanceProposal.PartitionName> all = cluster.partitions("orders").stream()
                .map(partition -> new RebalanceProposal.PartitionName("orders", partition.partition()))
                .toList();
        return RebalanceProposal.of(cluster.state.image(), all, brokers, Optional.empty()).moves().stream()
                .map(RebalanceProposal.Move::to)
                .toList();
    }

    private static List<List<Integer>> assignments(PlacementModel cluster) {
        return cluster.partitions("orders").stream()
                .map(PartitionRegistration::replicas)
                .toList();
    }

    private static void assertSpread(
            PlacementModel cluster, List<List<Integer>> assignments, int factor, List<Integer> brokers) {
        assertThat(assignments).isNotEmpty().allSatisfy(replicas -> {
            assertThat(replicas).hasSize(factor).doesNotHaveDuplicates().isSubsetOf(brokers);
            assertThat(cluster.racksOf(replicas)).isEqualTo(Math.min(factor, cluster.racksOf(brokers)));
        });
    }
}
