package io.millrace.simulation.check;

import io.millrace.common.PartitionId;
import io.millrace.log.PartitionLog;
import io.millrace.log.record.RecordSlice;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.service.FetchedPartition;
import io.millrace.simulation.check.Coverage.Event;
import io.millrace.simulation.cluster.Machine;
import io.millrace.simulation.cluster.SimulatedBroker;
import io.millrace.simulation.cluster.SimulatedCluster;
import io.millrace.simulation.disk.SimulatedDisk;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the history of every partition. It observes all replicas and commits, and is told what clients, faults and the operator did. */
public final class SafetyChecker {
    public final Coverage coverage;
    final IssuedIds ids;

    private final SimulatedCluster cluster;
    private final Map<PartitionId, PartitionHistory> histories = new LinkedHashMap<>();
    private final MetadataObserver metadata;

    public SafetyChecker(SimulatedCluster cluster, Coverage coverage) {
        this.cluster = cluster;
        this.coverage = coverage;
        this.ids = new IssuedIds(cluster.scheduler);
        this.metadata = new MetadataObserver(cluster, this);
        cluster.quorum.onCommit(metadata::onCommit);
        cluster.extendBrokers(broker -> broker.process.afterEachTask(new BrokerObserver(broker)));
    }

    private final class BrokerObserver implements Runnable {
        private final SimulatedBroker broker;
        private final Map<HostedPartition, ReplicaObserver> replicas = new LinkedHashMap<>();
        private long version;

        BrokerObserver(SimulatedBroker broker) {
            this.broker = broker;
        }

        @Override
        public void run() {
            if (version != broker.partitions.version()) {
                version = broker.partitions.version();
                broker.partitions
                        .all()
                        .forEach(replica -> replicas.putIfAbsent(
                                replica, new ReplicaObserver(broker, replica, SafetyChecker.this)));
            }
            replicas.values().forEach(ReplicaObserver::observe);
        }
    }

    static PartitionId idOf(HostedPartition replica) {
        return new PartitionId(replica.topicId(), replica.topicPartition().partition());
    }

    PartitionHistory history(PartitionId id) {
        return histories.computeIfAbsent(
                id,
                first -> new PartitionHistory(
                        cluster,
                        cluster.image().topic(id.topicId()).orElseThrow().name() + "-" + id.partition()));
    }

    Optional<PartitionRegistration> registration(PartitionId id) {
        return cluster.image().topic(id.topicId()).flatMap(topic -> topic.partition(id.partition()));
    }

    boolean mayLackDisk(int brokerId) {
        Machine machine = cluster.machine(brokerId);
        return machine.hasChangedDisk() || machine.hasRemountedDisk();
    }

    int diskFaults(int brokerId) {
        return cluster.machine(brokerId).mounts().values().stream()
                .mapToInt(SimulatedDisk::faults)
                .sum();
    }

    Optional<HostedPartition> replica(int brokerId, PartitionId id) {
        return cluster.machine(brokerId)
                .broker()
                .flatMap(broker -> broker.partitions.find(id.topicId(), id.partition()));
    }

    public void onAcknowledged(
            SimulatedBroker broker, HostedPartition replica, int leaderEpoch, long offset, Payload payload) {
        coverage.count(Event.RECORD_ACKNOWLEDGED);
        PartitionHistory history = history(idOf(replica));
        if (!history.isSuperseded(leaderEpoch) && registration(idOf(replica)).isPresent()) {
            history.commit(broker, replica.snapshot().leaderEpoch(), offset, payload);
        }
    }

    /** The simulation deletes topics without a drain. A restore's marker has the epoch of the records, and a client's has the next one. */
    private static boolean isAbortedByRestore(HostedPartition replica, StoredRecord record) {
        PartitionLog log = replica.log();
        return record.payload().type() == Payload.Type.COMMITTED
                && StoredRecord.read(log, record.offset(), log.logEnd().offset()).values().stream()
                        .filter(later -> later.payload().equals(new Payload(Payload.Type.MARKER, record.producerId())))
                        .findFirst()
                        .filter(marker -> marker.producerEpoch() == record.producerEpoch())
                        .isPresent();
    }

    /** Checks that a response lets the consumer skip exactly the aborted records, and closes it. */
    public void onReadCommitted(HostedPartition replica, FetchedPartition fetched) {
        PartitionHistory history = history(idOf(replica));
        try (RecordSlice slice = fetched.records()) {
            for (StoredRecord record : StoredRecord.parse(RecordSlice.copyOf(slice))) {
                Payload.Type type = record.payload().type();
                boolean skipped = fetched.abortedTransactions().stream()
                        .anyMatch(aborted -> aborted.producerId() == record.producerId()
                                && aborted.firstOffset() <= record.offset());
                coverage.countIf(skipped, Event.ABORTED_RECORD_SKIPPED);
                if (type != Payload.Type.MARKER
                        && skipped != (type == Payload.Type.ABORTED)
                        && !(skipped && isAbortedByRestore(replica, record))) {
                    history.fail(
                            Violation.Kind.WRONG_TRANSACTION_OUTCOME,
                            "a consumer " + (skipped ? "skipped " : "read ") + record);
                }
            }
        } catch (IOException failure) {
            cluster.scheduler.fail(failure);
        }
    }

    public void onProducerId(long id) {
        coverage.count(Event.PRODUCER_ID_ISSUED);
        ids.onProducerId(id);
    }

    /** Returns what to run when the cluster is restored to its present state. Later records are then no longer expected. */
    public Runnable checkpoint() {
        Map<PartitionId, PartitionHistory> saved = new LinkedHashMap<>();
        histories.forEach((id, history) -> saved.put(id, history.copy()));
        return () -> {
            coverage.count(Event.BACKUP_RESTORED);
            ids.onRollback();
            histories.clear();
            histories.putAll(saved);
        };
    }

    /**
     * Records a quorum recovery that is about to replace the metadata. The lost disks excuse lost records as usual. Only a
     * partition whose replicas have changed without the survivors, or that was deleted, can lose more.
     */
    public void onRecovery(ClusterState stale, ClusterState recovered) {
        coverage.countIf(stale.image().version() < cluster.image().version(), Event.RECOVERED_FROM_STALE_METADATA);
        ids.onRollback();
        for (TopicRegistration topic : stale.image().topicsById().values()) {
            for (PartitionRegistration known : topic.partitions()) {
                PartitionId id = new PartitionId(topic.id(), known.partition());
                PartitionRegistration next = recovered
                        .image()
                        .topic(topic.id())
                        .orElseThrow()
                        .partitions()
                        .get(known.partition());
                history(id).onEligibleReplicas(next.eligibleReplicas().size(), true);
                if (registration(id)
                        .filter(last -> last.replicas().equals(known.replicas()))
                        .isEmpty()) {
                    history(id).onForcedElection(next.leaderEpoch(), List.of());
                }
            }
        }
    }

    /** Records that a fault has destroyed or hidden data in a partition's folder. */
    public void onCopyLost(Machine machine, String folder) {
        histories.values().stream()
                .filter(history -> folder.equals(history.name) || folder.startsWith(history.name + "."))
                .forEach(history -> history.onCopyLost(machine.id));
    }

    /** Records that a replica may resign, after which the cluster no longer trusts its copy. */
    public void onDiskFailure(String folder) {
        histories.values().stream()
                .filter(history -> folder.equals(history.name))
                .forEach(PartitionHistory::onDiskFailure);
    }

    /** Records a power failure, which counts as a lost copy of topics that have acknowledged records without an fsync. */
    public void onPowerCut(Machine machine) {
        histories.forEach((id, history) -> {
            if (metadata.skipsFsync(id.topicId())) {
                history.onCopyLost(machine.id);
            }
        });
    }

    public void onDeleteRecords(HostedPartition replica, long beforeOffset) {
        history(idOf(replica)).allowDeletionBefore(beforeOffset);
    }

    /** Records that a deletion has been acknowledged. */
    public void onRecordsDeleted(HostedPartition replica, int leaderEpoch, long beforeOffset) {
        history(idOf(replica)).onDeleted(leaderEpoch, beforeOffset);
    }

    /** Marks changes that the operator has asked for explicitly, whatever they cost. They may or may not be committed. */
    public <R> Decision<R> requestedByOperator(Decision<R> decision, boolean acceptsLoss) {
        for (MetadataChange change : decision.changes()) {
            if (change instanceof MetadataChange.PartitionChanged changed) {
                metadata.onRequested(
                        new PartitionId(changed.topicId(), changed.partition().partition()),
                        changed.partition().leaderEpoch(),
                        acceptsLoss);
            }
        }
        return decision;
    }
}
