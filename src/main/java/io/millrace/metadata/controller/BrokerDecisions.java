package io.millrace.metadata.controller;

import static io.millrace.metadata.BrokerRegistration.RESTORED;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.text.Amounts;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.Demotion;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.BrokerUnregistered;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.RegisterBroker.PreviousShutdown;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import io.millrace.metadata.controller.replica.ReplicaPolicy;
import io.millrace.metadata.controller.replica.ReplicaRestart;
import io.millrace.metadata.controller.rollback.RollbackGaps;
import io.millrace.metadata.quorum.Majority;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** The broker lifecycle: registration, readiness, demotion, controlled shutdown and unregistration. Immutable. */
public final class BrokerDecisions {
    private final BrokerConfig startup;

    public BrokerDecisions(BrokerConfig startup) {
        this.startup = startup;
    }

    /** Registers a broker of whose logs nothing is known but how its previous process ended. */
    public Decision<Outcome<BrokerRegistration>> register(ClusterState state, RegisterBroker start) {
        BrokerConfig config = EffectiveConfigs.ofBroker(startup, state.image());
        return register(state, start, (topic, partition) -> switch (start.previousShutdown()) {
            case CLEAN -> ReplicaLoss.NONE;
            case CRASHED ->
                EffectiveConfigs.ofTopic(config, topic).flushBeforeAck() ? ReplicaLoss.NONE : ReplicaLoss.UNFLUSHED;
            case NONE -> ReplicaLoss.MISSING;
        });
    }

    /**
     * Registers a starting broker, not ready yet, with a new broker epoch. In the same commit, the partitions that it led
     * become leaderless, and it leaves the ISR and the ELR wherever it may have lost records.
     *
     * <p>The broker is rejected if there are {@link #partitionsLostBy} it, except after a cluster restore.
     */
    public Decision<Outcome<BrokerRegistration>> register(
            ClusterState state, RegisterBroker start, ReplicaLoss.Lookup losses) {
        String cluster = state.image().clusterId();
        if (!cluster.isEmpty() && !start.clusterId().isEmpty() && !cluster.equals(start.clusterId())) {
            return reject(
                    Reason.INCONSISTENT_CLUSTER_ID,
                    ("The log directories of broker %s belong to cluster %s, but this is cluster %s. Set log.dirs"
                                    + " to different directories, or set 'cluster' to the addresses of the cluster that they belong"
                                    + " to.")
                            .formatted(start.nodeId(), start.clusterId(), cluster));
        }
        Optional<BrokerRegistration> before =
                Optional.ofNullable(state.image().brokers().get(start.nodeId()));
        if (before.isPresent() && before.get().incarnation().equals(start.incarnation())) {
            return new Decision<>(List.of(), Outcome.done(before.get()));
        }
        int onlyHere = partitionsLostBy(state, start, losses).size();
        boolean restored = before.map(BrokerRegistration::incarnation).equals(Optional.of(RESTORED));
        if (onlyHere > 0 && !restored) {
            return reject(
                    Reason.INVALID_REQUEST,
                    ("Broker %s is starting with new log directories, but its previous directories hold the only"
                                    + " up-to-date replicas of %s. Start it with the previous directories. If they are"
                                    + " lost, you must first accept the loss of that data: run 'millrace broker replace-disk %s', or reset"
                                    + " each partition under 'Replace a lost disk' on the broker's console page."
                                    + " Alternatively, run 'millrace partition reassign' to move them to a running broker, then"
                                    + " 'millrace partition elect --unclean'. Data in remote storage is kept.")
                            .formatted(start.nodeId(), Amounts.count(onlyHere, "partition"), start.nodeId()));
        }
        BrokerRegistration registered = new BrokerRegistration(
                start.nodeId(),
                start.incarnation(),
                Math.max(before.map(BrokerRegistration::brokerEpoch).orElse(0L), RollbackGaps.brokerEpochFloor(state))
                        + 1,
                start.endpoints(),
                start.rack(),
                initialState(state, start.nodeId()),
                before.map(BrokerRegistration::draining).orElse(false));
        List<MetadataChange> changes = new ArrayList<>();
        if (cluster.isEmpty() && !start.clusterId().isEmpty()) {
            changes.add(new ClusterIdSet(start.clusterId()));
        }
        changes.add(new BrokerRegistered(registered));
        changes.addAll(partitionsOf(state.image(), start.nodeId(), losses, restored || before.isEmpty()));
        return new Decision<>(changes, Outcome.done(registered));
    }

    /**
     * Marks a starting broker as ready for the controller to unfence: it has applied the metadata and opened its
     * partitions.
     */
    public static Decision<Boolean> markReady(ClusterState state, int nodeId, UUID incarnation) {
        State from = state.image().voters().contains(nodeId) ? State.STARTING : State.JOINING;
        return transition(state, nodeId, incarnation, from, State.FENCED);
    }

    /**
     * Returns the state in which a broker registers. A new broker is an observer until it proposes {@link #markReady},
     * which commits only if its metadata log is up to date. The brokers that bootstrap a cluster vote at once.
     */
    public static State initialState(ClusterState state, int nodeId) {
        boolean observes =
                state.controllerEpoch() > 0 && !state.image().voters().contains(nodeId);
        return observes ? State.JOINING : State.STARTING;
    }

    /**
     * Performs a controlled shutdown by moving leadership off the broker. Partitions with no other eligible leader
     * become leaderless now, so that other brokers do not direct clients to this one once it has stopped.
     */
    public Decision<Boolean> controlledShutdown(ClusterState state, int nodeId, UUID incarnation) {
        Decision<Boolean> stopping = transition(state, nodeId, incarnation, State.ACTIVE, State.STOPPING);
        if (stopping.changes().isEmpty()) {
            return stopping;
        }
        List<MetadataChange> changes = new ArrayList<>(stopping.changes());
        Map<Integer, BrokerRegistration> brokers = new HashMap<>(state.image().brokers());
        changes.forEach(change -> brokers.put(nodeId, ((BrokerRegistered) change).broker()));
        changes.addAll(leaderAndIsrChanges(state.image(), nodeId, new Elections(brokers)));
        return new Decision<>(changes, true);
    }

    /**
     * Demotes an active broker, unless another active one is demoted. The same commit changes its partitions, because it
     * may be the controller.
     *
     * @param unreached the brokers that cannot fetch from it, which take over only where no other replica can
     */
    public Decision<Boolean> demote(ClusterState state, int nodeId, Demotion demotion, Set<Integer> unreached) {
        if (!canDemote(state.image(), nodeId, demotion)) {
            return new Decision<>(List.of(), false);
        }
        Map<Integer, BrokerRegistration> brokers = new HashMap<>(state.image().brokers());
        List<MetadataChange> changes = new ArrayList<>();
        for (BrokerRegistration broker : state.image().brokers().values()) {
            BrokerRegistration changed =
                    broker.withDemotion(broker.nodeId() == nodeId ? Optional.of(demotion) : Optional.empty());
            if (!changed.equals(broker)) {
                brokers.put(changed.nodeId(), changed);
                changes.add(new BrokerRegistered(changed));
            }
        }
        changes.addAll(leaderAndIsrChanges(state.image(), nodeId, new Elections(brokers, unreached)));
        return new Decision<>(changes, true);
    }

    /** Returns whether {@link #demote} would have an effect. Only a stricter demotion replaces an earlier one. */
    public static boolean canDemote(ClusterImage image, int nodeId, Demotion demotion) {
        BrokerRegistration broker = image.brokers().get(nodeId);
        return broker != null
                && broker.active()
                && image.demotedBroker()
                        .filter(BrokerRegistration::active)
                        .map(demoted ->
                                demoted.nodeId() == nodeId && demotion.movesLeaders() && !demoted.demotedAsLeader())
                        .orElse(true);
    }

    /** Ends a demotion. The leaders add the broker to their ISRs when it has caught up. */
    public static Decision<Boolean> reinstate(ClusterState state, int nodeId) {
        List<MetadataChange> changes =
                state.image().demotedBroker().filter(broker -> broker.nodeId() == nodeId).stream()
                        .<MetadataChange>map(broker -> new BrokerRegistered(broker.withDemotion(Optional.empty())))
                        .toList();
        return new Decision<>(changes, !changes.isEmpty());
    }

    /**
     * Unregisters a broker. Rejected while the broker is running or has replicas, or if the remaining voters would have
     * no majority.
     *
     * @param live the IDs of the brokers whose processes are running
     */
    public static Decision<Outcome<BrokerRegistration>> unregister(ClusterState state, int nodeId, Set<Integer> live) {
        BrokerRegistration broker = state.image().brokers().get(nodeId);
        if (broker == null) {
            return replicasOn(state.image(), nodeId) == 0
                    ? unknownBroker(nodeId)
                    : reject(
                            Reason.BROKER_ID_NOT_REGISTERED,
                            "Broker %s is not registered, but partitions still list it. Run 'millrace broker retire %s'."
                                    .formatted(nodeId, nodeId));
        }
        if (broker.reachable() || live.contains(nodeId)) {
            return reject(Reason.INVALID_REQUEST, "Broker " + nodeId + " is still running. Stop it first.");
        }
        long replicas = replicasOn(state.image(), nodeId);
        if (replicas > 0) {
            return reject(
                    Reason.INVALID_REQUEST,
                    "Broker %s still hosts replicas of %s. Reassign them first with 'millrace broker drain %s'."
                            .formatted(nodeId, Amounts.count(replicas, "partition"), nodeId));
        }
        Set<Integer> remaining = new TreeSet<>(state.image().voters());
        if (remaining.remove(nodeId) && !Majority.isReached(remaining, live)) {
            return reject(
                    Reason.INVALID_REQUEST,
                    "Without broker %s, the metadata quorum needs %s of brokers %s. Start those that are down first."
                            .formatted(nodeId, Majority.needed(remaining), remaining));
        }
        List<MetadataChange> changes = new ArrayList<>(List.of(new BrokerUnregistered(nodeId)));
        // A broker that joins with this ID later must not be drained.
        Map<String, String> configs =
                new HashMap<>(state.image().dynamicConfigs().brokers().getOrDefault(nodeId, Map.of()));
        if (configs.remove(ControllerTasks.DRAINING_KEY) != null) {
            changes.add(new BrokerConfigChanged(nodeId, configs));
        }
        return new Decision<>(changes, Outcome.done(broker));
    }

    /** Returns the number of partitions with a replica on the broker. */
    public static long replicasOn(ClusterImage image, int nodeId) {
        return image.topicsById().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.replicas().contains(nodeId))
                .count();
    }

    /**
     * Returns the partitions whose only replica is missing, if all directories are new. That suggests a wrong {@code log.dirs}, and
     * prevents the startup.
     */
    public static List<String> partitionsLostBy(ClusterState state, RegisterBroker start, ReplicaLoss.Lookup losses) {
        return state.image().topicsByName().values().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition ->
                                partition.replicas().size() == 1 && start.previousShutdown() == PreviousShutdown.NONE)
                        .filter(partition -> ReplicaRestart.isLastEligible(partition, start.nodeId()))
                        .filter(partition -> losses.of(topic, partition.partition()) == ReplicaLoss.MISSING)
                        .map(partition -> topic.name() + "-" + partition.partition()))
                .sorted()
                .toList();
    }

    private List<MetadataChange> partitionsOf(
            ClusterImage image, int nodeId, ReplicaLoss.Lookup losses, boolean lossAccepted) {
        ReplicaPolicy defaults = ReplicaPolicy.defaults(startup, image);
        List<MetadataChange> changes = new ArrayList<>();
        for (TopicRegistration topic : image.topicsById().values()) {
            ReplicaPolicy policy = defaults.of(topic);
            for (PartitionRegistration partition : topic.partitions()) {
                if (partition.replicas().contains(nodeId)) {
                    ReplicaRestart.apply(
                                    partition,
                                    policy,
                                    nodeId,
                                    losses.of(topic, partition.partition()),
                                    lossAccepted || ReplicaRestart.restartsEmpty(partition, losses))
                            .ifPresent(changed -> changes.add(new PartitionChanged(topic.id(), changed)));
                }
            }
        }
        return changes;
    }

    private List<MetadataChange> leaderAndIsrChanges(ClusterImage image, int nodeId, Elections elections) {
        ReplicaPolicy defaults = ReplicaPolicy.defaults(startup, image);
        List<MetadataChange> changes = new ArrayList<>();
        for (TopicRegistration topic : image.topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (partition.isr().contains(nodeId)) {
                    elections
                            .reconcile(partition, defaults.of(topic))
                            .ifPresent(changed -> changes.add(new PartitionChanged(topic.id(), changed)));
                }
            }
        }
        return changes;
    }

    private static Decision<Boolean> transition(
            ClusterState state, int nodeId, UUID incarnation, State from, State to) {
        BrokerRegistration broker = state.image().brokers().get(nodeId);
        if (broker == null || !broker.incarnation().equals(incarnation) || broker.state() != from) {
            return new Decision<>(List.of(), false);
        }
        return new Decision<>(List.of(new BrokerRegistered(broker.withState(to))), true);
    }

    private static <T> Decision<Outcome<T>> unknownBroker(int nodeId) {
        return reject(Reason.BROKER_ID_NOT_REGISTERED, "Broker " + nodeId + " is not registered in this cluster.");
    }

    private static <T> Decision<Outcome<T>> reject(Reason reason, String message) {
        return new Decision<>(List.of(), Outcome.refused(reason, message));
    }
}
