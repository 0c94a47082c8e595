package io.millrace.metadata.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.quorum.SimulatedQuorum.Faults;
import io.millrace.testkit.Rounds;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many lives of a {@link SimulatedQuorum}; {@code -Dseed=N} runs one, {@code -Dseeds=N} as many, from a random one on. */
@Tag("slow")
class QuorumSimulationTest {
    private static final Faults MILD = new Faults(0.02, 0.02, 0, false, false);
    private static final Faults WILD = new Faults(0.1, 0.1, 0.001, true, false);
    private static final Faults SLOW = new Faults(0.1, 0.4, 0.001, true, false);
    private static final Faults ELASTIC = new Faults(0.1, 0.1, 0.001, true, true);

    private final Set<Class<?>> duplicated = new HashSet<>();

    @Test
    void threeNodesElectWhileAnyOfThemCrashes() {
        run(seed -> live(seed, 3, MILD, false));
    }

    @Test
    void threeNodesLoseDisksToo() {
        run(seed -> live(seed, 3, WILD, false));
    }

    @Test
    void twoNodesGoOnWhenOneLostItsDisk() {
        run(seed -> live(seed, 2, WILD, false));
    }

    @Test
    void fiveNodesBearSlowMessages() {
        run(seed -> live(seed, 5, SLOW, false));

        if (Long.getLong("seed") == null) {
            assertThat(duplicated).containsAll(SimulatedLife.CATCH_UP_MESSAGES);
        }
    }

    @Test
    void sevenNodesElect() {
        run(seed -> live(seed, 7, WILD, false));
    }

    @Test
    void nodesComeAndGo() {
        run(seed -> live(seed, 3, ELASTIC, false));
    }

    @Test
    void logsFromBeforeElectionsLoseNoCommitUnderFaults() {
        run(seed -> live(seed, 3, WILD, true));
    }

    @Test
    void logsFromBeforeElectionsLoseNoCommitWhileNodesComeAndGo() {
        run(seed -> live(seed, 5, ELASTIC, true));
    }

    @Test
    void aNodeThatDiesWhileItJoinsLeavesTheQuorumTolerantOfAFailure() {
        run(seed -> {
            SimulatedQuorum cluster = new SimulatedQuorum(seed, 3, MILD, false);
            cluster.repair();
            cluster.time.run(10_000);
            cluster.neverReady.add(4);
            cluster.add(4);
            cluster.time.run(10_000);
            assertThat(cluster.journal(1).tail().state().image().brokers()).containsKey(4);

            cluster.kill(4);
            cluster.kill(cluster.leader().orElseThrow());
            int commits = cluster.history.size();
            cluster.time.run(15_000);

            assertThat(cluster.history.voters()).containsExactlyInAnyOrder(1, 2, 3);
            assertThat(cluster.history.size()).isGreaterThan(commits + 10);
        });
    }

    private static void run(LongConsumer life) {
        Long one = Long.getLong("seed");
        long first = one != null ? one : Long.getLong("seeds") != null ? System.nanoTime() : 1;
        long count = one != null ? 1 : Rounds.of("seeds", 12, 30);
        for (long seed = first; seed < first + count; seed++) {
            try {
                life.accept(seed);
            } catch (AssertionError | RuntimeException failed) {
                throw new AssertionError("-Dseed=" + seed, failed);
            }
        }
    }

    private void live(long seed, int nodes, Faults faults, boolean predatesElections) {
        SimulatedQuorum cluster = new SimulatedQuorum(seed, nodes, faults, predatesElections);
        new QuorumFaults(cluster).storm(25_000);
        new QuorumJudgement(cluster).judge();
        duplicated.addAll(cluster.duplicated);
    }
}
