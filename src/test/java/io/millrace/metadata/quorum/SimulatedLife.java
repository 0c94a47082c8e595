package io.millrace.metadata.quorum;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.BrokerUnregistered;
import io.millrace.metadata.controller.BrokerDecisions;
import io.millrace.metadata.quorum.Message.AppendRequest;
import io.millrace.metadata.quorum.Message.Propose;
import io.millrace.metadata.quorum.Proposal.Decided;
import io.millrace.metadata.store.CommitOutcome.Committed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One process of a simulated node, from its start to its crash, with a clock of its own speed. Confined to one test. */
final class SimulatedLife implements QuorumNode.Environment {
    private static final int PATIENCE_MS = 4_000;
    private static final int GRACE_MS = 300;

    static final Set<Class<?>> CATCH_UP_MESSAGES = Set.of(
            Message.FetchEntries.class,
            Message.Entries.class,
            Message.FetchSnapshotChunk.class,
            Message.SnapshotChunk.class);

    final int id;

    final QuorumNode node;

    /** Members as it sees them, the oldest one first. */
    List<Integer> members;

    private final SimulatedQuorum world;
    private final double speed;
    private final long offsetMs;

    private Optional<ClusterState> latest = Optional.empty();

    /** The token of the proposal whose answer is waited for; empty where none is. */
    private String awaited = "";

    private long giveUpMs;

    interface Turn {
        void run() throws IOException;
    }

    SimulatedLife(SimulatedQuorum world, int id) {
        this.world = world;
        this.id = id;

        this.members = List.of(id);
        this.speed = 0.7 + 0.7 * world.time.random.nextDouble();
        this.offsetMs = world.time.random.nextInt(1_000_000);
        SimulatedJournal journal = world.journal(id);

        this.node = new QuorumNode(id, world::missingFounders, journal, this, world.time.random);
        world.time.after(world.time.random.nextInt(100), this::tick);
    }

    @Override
    public long nowMs() {
        return (long) (world.time.nowMs() * speed) + offsetMs;
    }

    /** Does something, unless this process is dead; later, if it is frozen. */
    void act(Turn turn) {
        if (!world.isAlive(this)) {
            return;
        }
        long thawMs = world.thawOf(id);
        if (thawMs > world.time.nowMs()) {
            world.time.after(thawMs - world.time.nowMs() + 1, () -> act(turn));
            return;
        }
        try {
            turn.run();
        } catch (IOException powerCut) {
            if (world.time.random.nextBoolean()) {
                world.crash(id);
            } else {
                node.resign("its disk fails");
            }
        }
    }

    private void tick() {
        if (world.isAlive(this)) {
            act(() -> {
                if (!awaited.isEmpty() && nowMs() > giveUpMs && world.proposes(id)) {
                    propose(latest.orElseThrow()); // The node stood still, and who waits for it has gone on.
                }
                node.tick(nowMs());
                if (awaited.isEmpty()
                        && latest.isPresent()
                        && world.proposes(id)
                        && world.time.random.nextInt(3) == 0) {
                    propose(latest.get());
                }
            });
            world.time.after(80 + world.time.random.nextInt(40), this::tick);
        }
    }

    void see(List<Integer> inOrder) {
        act(() -> {
            members = inOrder;

            node.onMembers(inOrder);
        });
    }

    private void propose(ClusterState state) throws IOException {
        List<MetadataChange> changes = new ArrayList<>();
        String token = world.nextToken();
        changes.add(new BrokerConfigChanged(ClusterImage.CLUSTER_DEFAULT, Map.of(SimulatedHistory.TOKEN, token)));
        Set<Integer> brokers = state.image().brokers().keySet();
        List<MetadataChange> ready = BrokerDecisions.markReady(state, id, BrokerRegistration.STANDALONE)
                .changes();
        if (!brokers.contains(id) && !world.isGone(id)) {
            changes.add(new BrokerRegistered(
                    new BrokerRegistration(id, List.of(), Optional.empty()).withState(State.JOINING)));
        } else if (!ready.isEmpty() && !world.neverReady.contains(id)) {
            changes.addAll(ready);
        } else if (brokers.size() > 3) {
            world.removalFrom(brokers).ifPresent(gone -> changes.add(new BrokerUnregistered(gone)));
        }
        awaited = token;
        giveUpMs = nowMs() + PATIENCE_MS + GRACE_MS;
        node.propose(new Proposal(changes, state.image().version(), nowMs() + PATIENCE_MS, result -> {
            awaited = awaited.equals(token) ? "" : awaited;
            if (result instanceof Decided decided) {
                world.history.answer(token, decided.outcome() instanceof Committed);
            }
        }));
    }

    @Override
    public void send(List<Integer> nodeIds, Message message) {
        if (message instanceof AppendRequest append) {
            world.history.propose(append.entry());
        } else if (message instanceof Propose propose) {
            world.history.propose(propose.entry());
        }
        nodeIds.forEach(to -> world.send(this, to, message));
    }

    void receive(int from, Message message) {
        long receivedAtMs = nowMs();
        act(() -> node.onMessage(from, message, receivedAtMs));
    }

    @Override
    public void onCommit(ClusterState state) {
        latest = Optional.of(state);
        world.history.effective(id, node.committed(), state);
    }

    @Override
    public String toString() {
        return "%n%s: %s%s, journal %s promised %s, sees %s; %s"
                .formatted(
                        id,
                        node.isLeader() ? "leads, " : "",
                        node.committed(),
                        world.journal(id).tail().last(),
                        world.journal(id).votedTerm(),
                        members,
                        node.waitReason());
    }
}
