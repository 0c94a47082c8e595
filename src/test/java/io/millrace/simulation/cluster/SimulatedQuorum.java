package io.millrace.simulation.cluster;

import static io.millrace.simulation.cluster.SimulatedNetwork.QUORUM;

import io.millrace.common.OperationError;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.broker.Membership;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.metadata.store.CommitOutcome;
import io.millrace.metadata.store.CommitUnknownException;
import io.millrace.simulation.runtime.Scheduler;
import io.millrace.simulation.runtime.SimulatedProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The metadata log and the member list, as their ports specify them. It orders commits and decides nothing. Brokers learn of commits
 * late and merged, and a commit can have an unknown outcome. It is available however many brokers are down, which allows more
 * histories than a real quorum does. {@code QuorumSimulationTest} covers the consensus protocol.
 */
public final class SimulatedQuorum {
    private final Scheduler scheduler;
    private final SimulatedNetwork network;
    private final Map<Integer, Link> links = new TreeMap<>();
    private final Map<Integer, UUID> members = new LinkedHashMap<>();
    private ClusterState committed = ClusterState.empty(1);
    private int rollbacks;
    private BiConsumer<ClusterState, ClusterState> observer = (before, after) -> {};

    SimulatedQuorum(Scheduler scheduler, SimulatedNetwork network) {
        this.scheduler = scheduler;
        this.network = network;
    }

    public ClusterState state() {
        return committed;
    }

    public void onCommit(BiConsumer<ClusterState, ClusterState> listener) {
        observer = listener;
    }

    /** Commits changes without a broker. */
    public void commit(List<MetadataChange> changes) {
        append(changes, committed.image().version());
    }

    /** Takes over the state of a standalone broker's own metadata log. */
    void adopt(ClusterState state) {
        ClusterState before = committed;
        committed = state;
        observer.accept(before, state);
    }

    /** Replaces the metadata while all brokers are down. The version goes on rising, because the checkers order events by it. */
    public void rollBack(ClusterState older) {
        rollbacks++;
        members.clear();
        committed = older.withVersion(committed.image().version() + 1);
        links.values().forEach(link -> link.known = committed);
        observer.accept(committed, committed);
    }

    public int rollbacks() {
        return rollbacks;
    }

    /** Returns the last state that a broker has received. */
    ClusterState knownTo(int nodeId) {
        return Objects.requireNonNull(links.get(nodeId)).known;
    }

    Link join(int nodeId, SimulatedProcess process) {
        Link link = new Link(nodeId, process);
        links.put(nodeId, link);
        link.rejoin();
        return link;
    }

    private void announceMembers() {
        links.values().forEach(link -> link.memberListeners.forEach(link.process::execute));
    }

    private boolean append(List<MetadataChange> changes, long expectedVersion) {
        if (committed.image().version() != expectedVersion) {
            return false;
        }
        for (MetadataChange change :
                changes) { // One at a time, because a commit can hold the changes of several commands.
            ClusterState before = committed;
            committed = before.apply(List.of(change)).withVersion(expectedVersion + 1);
            observer.accept(before, committed);
        }
        ClusterState after = committed;
        links.forEach((nodeId, link) -> network.sendReliably(QUORUM, nodeId, () -> link.learn(after)));
        return true;
    }

    /** The connection of one process. */
    final class Link implements ClusterStore, Membership {
        final UUID incarnation =
                new UUID(scheduler.random().nextLong(), scheduler.random().nextLong());
        private final int nodeId;
        private final SimulatedProcess process;
        private final List<Runnable> memberListeners = new ArrayList<>();
        private Consumer<ClusterState> stateListener = state -> {};
        private ClusterState known = committed;

        private Link(int nodeId, SimulatedProcess process) {
            this.nodeId = nodeId;
            this.process = process;
        }

        void rejoin() {
            if (process.isAlive()) {
                members.put(nodeId, incarnation);
                announceMembers();
            }
        }

        private void learn(ClusterState state) {
            if (process.isAlive() && state.image().version() > known.image().version()) {
                known = state;
                stateListener.accept(state);
            }
        }

        Optional<OperationError> isolationError() {
            return network.outageMs(nodeId, QUORUM) > 0 && !members.containsKey(nodeId)
                    ? Optional.of(new OperationError(OperationError.Reason.SEPARATED, "no majority is reachable"))
                    : Optional.empty();
        }

        @Override
        public ClusterState state() {
            return known;
        }

        @Override
        public CommitOutcome commit(List<MetadataChange> changes, long expectedVersion) throws IOException {
            if (!process.isAlive()) {
                throw new CommitUnknownException("the process has crashed", true);
            }
            if (network.loses(nodeId, QUORUM)) {
                if (scheduler.random().nextBoolean()) {
                    List<MetadataChange> late = List.copyOf(changes);
                    scheduler.after(scheduler.random().nextInt(1_000), () -> append(late, expectedVersion));
                }
                throw new CommitUnknownException("the proposal is late or lost");
            }
            boolean appended = append(changes, expectedVersion);
            if (network.loses(QUORUM, nodeId)) {
                throw new CommitUnknownException("the response is lost");
            }
            learn(committed);
            return appended ? new CommitOutcome.Committed(known) : new CommitOutcome.Conflict(known);
        }

        @Override
        public void onChange(Consumer<ClusterState> listener) {
            stateListener = listener;
        }

        @Override
        public void onChange(Runnable listener) {
            memberListeners.add(listener);
        }

        @Override
        public Map<Integer, UUID> members() {
            Map<Integer, UUID> seen = new LinkedHashMap<>(members);
            if (seen.isEmpty()) {
                // Brokers that all consider each other dead have no majority, so they cannot all commit as the
                // controller.
                links.values().stream()
                        .filter(link -> link.process.isAlive())
                        .limit(1)
                        .forEach(link -> seen.put(link.nodeId, link.incarnation));
            }
            seen.put(nodeId, incarnation);
            return seen;
        }

        @Override
        public Map<Integer, Integer> supportedLevels() {
            Map<Integer, Integer> levels = new HashMap<>();
            members().keySet().forEach(member -> levels.put(member, ChangeKind.HIGHEST));
            return levels;
        }

        @Override
        public Set<Integer> stopped() {
            return Set.of();
        }

        /** Removes the process from the member list of the others. */
        @Override
        public void close() {
            if (members.remove(nodeId, incarnation)) {
                announceMembers();
            }
        }
    }
}
