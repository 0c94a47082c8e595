package io.millrace.metadata.quorum;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.store.CommitOutcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * A real {@link QuorumNode} whose work takes simulated time. Like a broker, it has one thread that encodes, decodes and
 * writes, and messages wait while it is busy. Confined to one test.
 */
final class TimedNode implements QuorumNode.Environment {
    /** An entry with this many changes stands for the failover of a broker with tens of thousands of replicas. */
    static final int LARGE_ENTRY_CHANGES = 50;

    private static final long LARGE_ENTRY_CODEC_MS = 45;
    private static final long NETWORK_MS = 1;
    private static final long TICK_MS = 100;

    final int id;
    final QuorumNode node;
    final List<Long> commitLatenciesMs = new ArrayList<>();
    long fsyncMs = 2;
    long evaluationMs;
    int largeEntriesEncoded;
    long longestLeaderSilenceMs;

    private final SimulatedTime time;
    private final SimulatedHistory history;
    private final Map<Integer, TimedNode> alive;
    private final Deque<SimulatedLife.Turn> inbox = new ArrayDeque<>();
    private long busyUntilMs;
    private long leaderContactMs = Long.MAX_VALUE;

    TimedNode(int id, SimulatedTime time, SimulatedHistory history, Map<Integer, TimedNode> alive) {
        this.id = id;
        this.time = time;
        this.history = history;
        this.alive = alive;
        this.evaluationMs = 1L + id % 5;
        SimulatedJournal log = new SimulatedJournal(time.random, 0, entry -> {
            history.propose(entry);
            spend(fsyncMs);
        });
        this.node = new QuorumNode(
                id, present -> present.containsAll(alive.keySet()) ? "" : "nodes are missing", log, this, time.random);
        time.after(1 + id % TICK_MS, this::tick);
    }

    void updateMembers() {
        execute(() -> node.onMembers(List.copyOf(alive.keySet())));
    }

    /** Commits the changes, and does so again for as long as {@code repeat} holds. */
    void commit(List<MetadataChange> changes, BooleanSupplier repeat) {
        attempt(changes, repeat, time.nowMs());
    }

    private void attempt(List<MetadataChange> changes, BooleanSupplier repeat, long sinceMs) {
        Proposal proposal = new Proposal(changes, node.committed().version(), Long.MAX_VALUE, result -> {
            if (((Proposal.Decided) result).outcome() instanceof CommitOutcome.Conflict) {
                attempt(changes, repeat, sinceMs);
                return;
            }
            commitLatenciesMs.add(nowMs() - sinceMs);
            if (repeat.getAsBoolean()) {
                commit(changes, repeat);
            }
        });
        after(evaluationMs, () -> execute(() -> node.propose(proposal)));
    }

    private void tick() {
        execute(() -> node.tick(nowMs()));
        time.after(TICK_MS, this::tick);
    }

    private void execute(SimulatedLife.Turn turn) {
        inbox.add(turn);
        if (inbox.size() == 1) {
            after(0, this::runNext);
        }
    }

    private void runNext() {
        if (!alive.containsKey(id)) {
            return;
        }
        try {
            inbox.remove().run();
        } catch (IOException unexpected) {
            throw new UncheckedIOException(unexpected);
        }
        if (!inbox.isEmpty()) {
            after(0, this::runNext);
        }
    }

    private void after(long delayMs, Runnable action) {
        time.after(nowMs() - time.nowMs() + delayMs, action);
    }

    private void spend(long durationMs) {
        busyUntilMs = nowMs() + durationMs;
    }

    @Override
    public long nowMs() {
        return Math.max(time.nowMs(), busyUntilMs);
    }

    @Override
    public void send(List<Integer> nodeIds, Message message) {
        if (isLarge(message)) {
            largeEntriesEncoded++;
            spend(LARGE_ENTRY_CODEC_MS);
        }
        after(
                NETWORK_MS,
                () -> nodeIds.stream()
                        .filter(alive::containsKey)
                        .map(alive::get)
                        .forEach(to -> to.receive(id, message)));
    }

    private void receive(int from, Message message) {
        long receivedAtMs = time.nowMs();
        if (message instanceof Message.Heartbeat || message instanceof Message.AppendRequest) {
            longestLeaderSilenceMs = Math.max(longestLeaderSilenceMs, receivedAtMs - leaderContactMs);
            leaderContactMs = receivedAtMs;
        }
        execute(() -> {
            spend(isLarge(message) ? LARGE_ENTRY_CODEC_MS : 0);
            node.onMessage(from, message, receivedAtMs);
        });
    }

    private static boolean isLarge(Message message) {
        return (message instanceof Message.AppendRequest append
                        && append.entry().changes().size() >= LARGE_ENTRY_CHANGES)
                || (message instanceof Message.Propose propose
                        && propose.entry().changes().size() >= LARGE_ENTRY_CHANGES);
    }

    @Override
    public void onCommit(ClusterState state) {
        history.effective(id, node.committed(), state);
    }
}
