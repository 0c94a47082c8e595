package io.millrace.security.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.security.quota.ClientQuotas.Limit;
import io.millrace.security.quota.ClientQuotas.QuotaKey;
import io.millrace.testkit.ManualClock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** A cluster in one thread: clients that do as they are told, and nodes whose messages are late or lost. */
class QuotaSharingTest {
    private static final double RATE = 100_000;
    private static final long WINDOW_MS = 10_000;
    private static final long STEP_MS = 10;
    private static final ClientQuotas QUOTAS = ClientQuotas.NONE.with(
            QuotaEntity.of(QuotaEntityType.USER, Optional.of("ann")), Map.of(QuotaKind.PRODUCED_BYTES, RATE));
    private static final Limit LIMIT =
            QUOTAS.of(QuotaKind.PRODUCED_BYTES, "ann", "").orElseThrow();

    private final ManualClock clock = new ManualClock(1_000_000);
    private final List<Node> nodes = new ArrayList<>();
    private final PriorityQueue<Message> network =
            new PriorityQueue<>((one, other) -> Long.compare(one.atMs(), other.atMs()));

    private record Message(long atMs, int from, int to, Map<QuotaKey, Double> demands) {}

    /** One node with a client. */
    private final class Node {
        private final int id;
        private final long phaseMs;
        private final QuotaMeters meters = new QuotaMeters(() -> QUOTAS, WINDOW_MS, clock);
        private final QuotaSharing sharing = new QuotaSharing(meters, clock);
        /** What the client would send if nobody stopped it, a second. */
        private double wants;

        private long quietUntilMs;
        private double owed;
        private double used;

        private Node(int id, long phaseMs) {
            this.id = id;
            this.phaseMs = phaseMs;
        }

        private void send(int requestBytes) {
            owed = Math.min(owed + wants * STEP_MS / 1_000, 5 * requestBytes);
            while (owed >= requestBytes && clock.monotonicMs() >= quietUntilMs) {
                owed -= requestBytes;
                used += requestBytes;
                quietUntilMs = clock.monotonicMs() + meters.record(LIMIT, requestBytes);
            }
        }
    }

    private void begin(int count, Random random) {
        for (int id = 0; id < count; id++) {
            nodes.add(new Node(id, random.nextInt(100) * STEP_MS));
        }
    }

    private void run(long forMs, double lost, Random random) {
        for (long end = clock.monotonicMs() + forMs; clock.monotonicMs() < end; clock.advanceMs(STEP_MS)) {
            long now = clock.monotonicMs();
            while (!network.isEmpty() && network.peek().atMs() <= now) {
                Message message = network.remove();
                nodes.get(message.to()).sharing.onPeerReport(message.from(), message.demands());
            }
            for (Node node : nodes) {
                if (now % 1_000 == node.phaseMs) {
                    tell(node, lost, random);
                }
                node.send(5_000);
            }
        }
    }

    private void tell(Node node, double lost, Random random) {
        Set<Integer> others = new HashSet<>();
        nodes.forEach(other -> others.add(other.id));
        others.remove(node.id);
        Map<QuotaKey, Double> demands = node.sharing.runRound(others);
        for (int other : others) {
            if (random.nextDouble() >= lost) {
                network.add(new Message(clock.monotonicMs() + 1 + random.nextInt(200), node.id, other, demands));
            }
        }
    }

    private double usedByAll() {
        return nodes.stream().mapToDouble(node -> node.used).sum();
    }

    /**
     * Over two minutes no more than a twentieth above the quota is used, beside the window that is free at the start; and whoever wants
     * more than there is gets most of an equal part.
     */
    @RepeatedTest(30)
    void theSumStaysWithinTheQuotaAndNobodyStarves(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        begin(2 + random.nextInt(5), random);
        for (int turn = 0; turn < 12; turn++) {
            nodes.forEach(node -> node.wants = random.nextInt(3) == 0 ? 0 : random.nextDouble() * 2 * RATE);
            run(10_000, 0.02, random);
        }
        assertThat(usedByAll()).isLessThan(RATE * (120 * 1.05 + WINDOW_MS / 1_000.0));

        nodes.forEach(node -> node.wants = 3 * RATE);
        run(20_000, 0.02, random);
        nodes.forEach(node -> node.used = 0);
        run(60_000, 0.02, random);
        assertThat(usedByAll()).isBetween(RATE * 60 * 0.9, RATE * 60 * 1.05);
        assertThat(nodes).allSatisfy(node -> assertThat(node.used).isGreaterThan(RATE * 60 / nodes.size() * 0.8));
    }

    @Test
    void oneWhoIsAloneSoonGetsNearlyAll() {
        Random random = new Random(1);
        begin(3, random);
        nodes.get(0).wants = 3 * RATE;
        run(15_000, 0, random);
        nodes.get(0).used = 0;
        run(30_000, 0, random);

        assertThat(nodes.get(0).used).isBetween(RATE * 30 * 0.9, RATE * 30 * 1.01);
    }

    @Test
    void aClientThatGoesFromNodeToNodeGetsNoMore() {
        Random random = new Random(1);
        begin(3, random);
        for (int turn = 0; turn < 12; turn++) {
            int busy = turn % 3;
            nodes.forEach(node -> node.wants = node.id == busy ? 3 * RATE : 0);
            run(10_000, 0, random);
        }

        assertThat(usedByAll()).isLessThan(RATE * (120 * 1.05 + WINDOW_MS / 1_000.0));
    }

    @Test
    void nodesThatAreSilentCountAsNothing() {
        Random random = new Random(1);
        begin(2, random);
        nodes.forEach(node -> node.wants = 3 * RATE);
        run(15_000, 0, random);
        Node left = nodes.get(0);
        run(6_000, 1, random); // Nobody hears anybody.
        left.used = 0;
        run(10_000, 1, random);

        assertThat(left.used).isGreaterThan(RATE * 10 * 0.9);
    }
}
