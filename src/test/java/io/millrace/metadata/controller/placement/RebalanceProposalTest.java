package io.millrace.metadata.controller.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.placement.RebalanceProposal.Move;
import io.millrace.metadata.controller.placement.RebalanceProposal.PartitionName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebalanceProposalTest {
    private static Stream<Integer> replicas(Move move) {
        return move.to().stream();
    }

    private static Stream<Integer> leader(Move move) {
        return move.to().stream().limit(1);
    }

    private ClusterState cluster = ClusterState.empty(-1);

    private void brokers(int count, String... racks) {
        for (int node = 0; node < count; node++) {
            Optional<String> rack = racks.length == 0 ? Optional.empty() : Optional.of(racks[node % racks.length]);
            cluster = cluster.apply(List.of(new BrokerRegistered(new BrokerRegistration(node, List.of(), rack))));
        }
    }

    private List<PartitionName> topic(String name, List<List<Integer>> replicas) {
        List<PartitionRegistration> partitions = IntStream.range(0, replicas.size())
                .mapToObj(number -> new PartitionRegistration(
                        number, replicas.get(number).get(0), 0, 0, replicas.get(number), replicas.get(number)))
                .toList();
        cluster = cluster.apply(List.of(
                new TopicCreated(new TopicRegistration(new TopicId(1, name.hashCode()), name, Map.of(), partitions))));
        return partitions.stream()
                .map(partition -> new PartitionName(name, partition.partition()))
                .toList();
    }

    private List<Move> propose(List<PartitionName> places) {
        return RebalanceProposal.of(
                        cluster.image(), places, RebalanceProposal.candidates(cluster.image()), Optional.empty())
                .moves();
    }

    private static int difference(List<Move> moves, int brokers, Function<Move, Stream<Integer>> what) {
        int[] counts = new int[brokers];
        moves.stream().flatMap(what).forEach(node -> counts[node]++);
        IntSummaryStatistics all = IntStream.of(counts).summaryStatistics();
        return all.getMax() - all.getMin();
    }

    @Test
    void partitionsThatOneBrokerLeadsAreSharedByAll() {
        brokers(3);
        List<PartitionName> places = topic("orders", Collections.nCopies(18, List.of(0, 1, 2)));

        List<Move> moves = propose(places);

        assertThat(difference(moves, 3, RebalanceProposalTest::leader)).isZero();
        assertThat(moves).allSatisfy(move -> assertThat(move.to()).containsExactlyInAnyOrder(0, 1, 2));
    }

    @Test
    void topicsOfOnePartitionAreSharedAsWell() {
        brokers(3);
        List<PartitionName> places = new ArrayList<>();
        for (int number = 0; number < 18; number++) {
            places.addAll(topic("single-" + number, List.of(List.of(0))));
        }

        assertThat(difference(propose(places), 3, RebalanceProposalTest::leader))
                .isZero();
    }

    @Test
    void whatIsEvenStaysWhereItIs() {
        brokers(4);
        List<PartitionName> places = topic("even", List.of(List.of(0, 1), List.of(1, 2), List.of(2, 3), List.of(3, 0)));

        assertThat(propose(places)).allMatch(move -> move.from().equals(move.to()));
    }

    @ParameterizedTest
    @CsvSource({"2,1", "3,2", "5,2", "5,3", "7,3", "9,4"})
    void anythingBecomesEvenAndKeepsItsCopies(int brokers, int replicas) {
        brokers(brokers);
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            List<List<Integer>> before = IntStream.range(0, 1 + random.nextInt(40))
                    .mapToObj(partition -> {
                        List<Integer> nodes = new ArrayList<>(
                                IntStream.range(0, brokers).boxed().toList());
                        if (random.nextInt(3) == 0) {
                            Collections.shuffle(nodes, random); // Most of them are on the first brokers.
                        }
                        return List.copyOf(nodes.subList(0, replicas));
                    })
                    .toList();

            List<Move> moves = propose(topic("seed-" + seed, before));

            assertThat(difference(moves, brokers, RebalanceProposalTest::replicas))
                    .as("replicas, seed %d", seed)
                    .isLessThanOrEqualTo(1);
            assertThat(difference(moves, brokers, RebalanceProposalTest::leader))
                    .as("leaders, seed %d", seed)
                    .isLessThanOrEqualTo(1);
            assertThat(moves)
                    .allSatisfy(move -> assertThat(move.to()).hasSize(replicas).doesNotHaveDuplicates());
        }
    }

    @Test
    void copiesStayOnDifferentRacks() {
        brokers(6, "a", "b", "c");
        List<PartitionName> places = topic("racks", Collections.nCopies(12, List.of(0, 1, 2)));

        List<Move> moves = propose(places);

        assertThat(difference(moves, 6, RebalanceProposalTest::replicas)).isZero();
        assertThat(moves)
                .allSatisfy(move ->
                        assertThat(move.to().stream().map(node -> node % 3)).doesNotHaveDuplicates());
    }

    @Test
    void replicasLeaveBrokersThatWereNotChosen() {
        brokers(3);
        List<PartitionName> places = topic("leaves", List.of(List.of(0, 1), List.of(1, 0)));

        List<Move> moves = RebalanceProposal.of(cluster.image(), places, List.of(1, 2), Optional.of(2))
                .moves();

        assertThat(moves).allSatisfy(move -> assertThat(move.to()).containsExactlyInAnyOrder(1, 2));
        assertThat(difference(moves, 3, RebalanceProposalTest::leader)).isEqualTo(1);
    }

    private void away(int node) {
        BrokerRegistration broker = new BrokerRegistration(node, List.of(), Optional.empty());
        cluster = cluster.apply(List.of(new BrokerRegistered(broker.withState(BrokerRegistration.State.FENCED))));
    }

    @Test
    void noCopyIsGivenUpBecauseABrokerIsAway() {
        brokers(3);
        List<PartitionName> places = topic("orders", Collections.nCopies(6, List.of(0, 1, 2)));
        away(2);

        assertThat(propose(places))
                .hasSize(6)
                .allSatisfy(move -> assertThat(move.to()).isEqualTo(move.from()));
    }

    @Test
    void anotherBrokerTakesTheCopiesOfOneThatIsAway() {
        brokers(4);
        List<PartitionName> places = topic("orders", Collections.nCopies(6, List.of(0, 1, 2)));
        away(2);

        assertThat(propose(places)).allSatisfy(move -> assertThat(move.to()).containsExactlyInAnyOrder(0, 1, 3));
    }

    @Test
    void aPartitionWithoutALeaderStaysSinceNobodyCouldCopyIt() {
        brokers(3);
        PartitionRegistration lost =
                new PartitionRegistration(0, PartitionRegistration.NO_LEADER, 1, 1, List.of(2), List.of(2));
        cluster = cluster.apply(
                List.of(new TopicCreated(new TopicRegistration(new TopicId(1, 7), "clicks", Map.of(), List.of(lost)))));
        away(2);

        assertThat(propose(List.of(new PartitionName("clicks", 0))))
                .singleElement()
                .satisfies(move -> assertThat(move.to()).containsExactly(2));
    }
}
