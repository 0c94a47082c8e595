package io.millrace.metadata.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.quorum.Message.Snapshot;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LeaderStepDownTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);

    private final List<QuorumNode> nodes = new ArrayList<>();
    private final List<SimulatedJournal> logs = new ArrayList<>();
    private final Deque<Delivery> inFlight = new ArrayDeque<>();

    private record Delivery(int from, int to, Message message) {}

    /** Such a leader would take the term from the end of its log, and be a second leader in that term. */
    @Test
    void aLeaderThatInstallsTheSnapshotOfALaterTermStepsDown() throws IOException {
        electFirstNode();
        QuorumNode leader = nodes.get(0);
        assertThat(leader.isLeader()).isTrue();
        MetadataLogState log = logs.get(0).tail();
        EntryId laterId = new EntryId(log.last().term() + 1, log.last().version() + 1, 2, 0);
        Entry later = new Entry(laterId, log.last(), log.voters(), List.of());

        leader.onMessage(3, new Snapshot(log.with(later), laterId, List.of()), 0);

        assertThat(logs.get(0).tail().last()).isEqualTo(laterId);
        assertThat(leader.isLeader()).isFalse();
    }

    private void electFirstNode() throws IOException {
        Random random = new Random(1);
        InitialVoters all = present -> present.containsAll(NODES) ? "" : "some nodes are missing";
        for (int id : NODES) {
            SimulatedJournal log = new SimulatedJournal(random, 0, entry -> {});
            QuorumNode node = new QuorumNode(id, all, log, environmentOf(id), random);
            node.onMembers(NODES);
            logs.add(log);
            nodes.add(node);
        }
        for (long nowMs = 100; nowMs <= 1_000; nowMs += 100) {
            for (QuorumNode node : nodes) {
                node.tick(nowMs);
            }
            for (Delivery next = inFlight.poll(); next != null; next = inFlight.poll()) {
                nodes.get(next.to() - 1).onMessage(next.from(), next.message(), 0);
            }
        }
    }

    private QuorumNode.Environment environmentOf(int id) {
        return new QuorumNode.Environment() {
            @Override
            public void send(List<Integer> nodeIds, Message message) {
                nodeIds.forEach(to -> inFlight.add(new Delivery(id, to, message)));
            }

            @Override
            public long nowMs() {
                return 0;
            }

            @Override
            public void onCommit(ClusterState state) {}
        };
    }
}
