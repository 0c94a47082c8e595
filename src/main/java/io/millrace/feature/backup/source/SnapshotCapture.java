package io.millrace.feature.backup.source;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerContext;
import io.millrace.log.LogPosition;
import io.millrace.log.backup.FrozenLog;
import io.millrace.log.directory.KeptLogs;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.PartitionSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The logs that one broker contributes to a backup, in the state that a crash would leave if every append had reached the disk.
 * Confined to one thread at a time.
 */
final class SnapshotCapture {
    /** The directory of tables in the primary log directory. */
    static final String TABLES = "millrace.tables";

    private final BrokerContext broker;
    private final ClusterState metadata;
    private final List<Replica> replicas = new ArrayList<>();
    private final List<FrozenLog> frozen = new ArrayList<>();
    private final List<BackupMessages.KeptLog> kept = new ArrayList<>();
    private final List<BackupMessages.Log> logs = new ArrayList<>();
    private final Snapshot snapshot = new Snapshot();
    private long timeMs;

    private record Replica(HostedPartition hosted, PartitionRegistration partition) {}

    /** Call from a metadata command. The state that a command gets can include changes that are not committed yet. */
    SnapshotCapture(BrokerContext broker) {
        this.broker = broker;
        this.metadata = broker.resources().store().state();
    }

    /** Returns the broker whose replica is backed up: the leader, or another in-sync one if that is corrupt. */
    static int sourceOf(String topic, PartitionRegistration partition, Set<String> corrupt) {
        String log = topic + "-" + partition.partition();
        return corrupt.contains(BackupCoordinator.replicaName(log, partition.leader()))
                ? partition.isr().stream()
                        .filter(node -> !corrupt.contains(BackupCoordinator.replicaName(log, node)))
                        .findFirst()
                        .orElse(partition.leader())
                : partition.leader();
    }

    /** Fixes the instant. Releases everything unless it succeeds. */
    Outcome<Boolean> run(HostedPartitions partitions, Set<String> corrupt, Barrier barrier) {
        List<String> offline = select(partitions, corrupt);
        if (!offline.isEmpty()) {
            return Outcome.refused(
                    // In a cluster, an election may be in progress.
                    broker.config().cluster().isStandalone() ? Reason.ILLEGAL_STATE : Reason.NODE_NOT_AVAILABLE,
                    "A backup would lack the offline partitions " + Amounts.names(offline)
                            + ". Bring them online or delete their topics. See 'millrace cluster status'.");
        }
        boolean complete = false;
        try {
            if (!barrier.whilePaused(replicas.stream().map(Replica::hosted).toList(), this::freeze)) {
                return Barrier.missed(broker.nodeId());
            }
            addKeptLogs();
            complete = true;
            return Outcome.done(true);
        } catch (IOException failed) {
            return Snapshot.readError("the logs of deleted topics", failed);
        } finally {
            if (!complete) {
                snapshot.close();
            }
        }
    }

    /** Returns the partitions that cannot be backed up now. */
    private List<String> select(HostedPartitions partitions, Set<String> corrupt) {
        List<String> offline = new ArrayList<>();
        for (TopicRegistration topic : metadata.image().topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (!partition.hasLeader() || sourceOf(topic.name(), partition, corrupt) == broker.nodeId()) {
                    partitions
                            .find(topic.id(), partition.partition())
                            .map(hosted -> new Replica(hosted, partition))
                            .filter(replica -> partition.hasLeader() && hasItsRole(replica))
                            .ifPresentOrElse(
                                    replicas::add, () -> offline.add(topic.name() + "-" + partition.partition()));
                }
            }
        }
        return offline;
    }

    /** A log that is not in the leader epoch of the metadata may be about to be truncated. */
    private boolean hasItsRole(Replica replica) {
        return isSole(replica)
                || replica.hosted().snapshot().leaderEpoch()
                        == replica.partition().leaderEpoch();
    }

    private boolean leads(Replica replica) {
        return replica.partition().leader() == broker.nodeId();
    }

    private static boolean isSole(Replica replica) {
        return replica.partition().replicas().size() == 1;
    }

    private void freeze() {
        timeMs = broker.clock().nowMs();
        for (Replica replica : replicas) {
            FrozenLog log = FrozenLog.of(replica.hosted().log());
            frozen.add(log);
            log.segments()
                    .forEach(segment -> snapshot.add(
                            segment.name(),
                            replica.hosted().log().directory(),
                            new SnapshotFile.Segment(replica.hosted(), segment)));
        }
    }

    /** Lists the logs of deleted topics, before another command can restore one. */
    private void addKeptLogs() throws IOException {
        for (KeptLogs.Entry entry : broker.resources().logs().disposal().kept().all()) {
            String directory = String.valueOf(entry.directory().getFileName());
            snapshot.addStored(directory, entry.directory(), FrozenLog::isNeeded, false);
            kept.add(new BackupMessages.KeptLog(
                    entry.log().partition(),
                    directory,
                    entry.log().intact(),
                    entry.log().lastEpoch(),
                    entry.log().endOffset()));
        }
    }

    /** Returns whether it is worth waiting for more of the records to be committed. */
    boolean awaitsCommit() {
        boolean waits = false;
        for (int index = 0; index < replicas.size(); index++) {
            Replica replica = replicas.get(index);
            if (!isCommitted(replica, frozen.get(index)) && hasItsRole(replica)) {
                replica.hosted().requestFlush();
                waits = true;
            }
        }
        return waits;
    }

    private static boolean isCommitted(Replica replica, FrozenLog log) {
        return isSole(replica)
                || replica.hosted().log().highWatermark() >= log.end().offset();
    }

    /**
     * Leaves out the records that are still not committed. No client has seen them or had them acknowledged with acks=all, so nothing
     * in another partition depends on them. Empty if a leader change may have truncated some.
     */
    private Optional<LogPosition> committedEnd(Replica replica, FrozenLog log) {
        boolean committed = isCommitted(replica, log);
        PartitionSnapshot now = replica.hosted().snapshot();
        if (!hasItsRole(replica) || (!committed && !leads(replica))) {
            return Optional.empty();
        }
        // The previous leader may have acknowledged records above the high watermark of a new one.
        return Optional.of(
                committed
                                || now.isHighWatermarkBehind()
                                || now.highWatermark().offset() >= log.end().offset()
                        ? log.end()
                        : now.highWatermark());
    }

    /** Adds the remaining files. Table files are listed after the instant, so none that it refers to is missed. */
    Outcome<Boolean> finish(Path primary) throws IOException {
        for (int index = 0; index < replicas.size(); index++) {
            Replica replica = replicas.get(index);
            FrozenLog log = frozen.get(index);
            Optional<LogPosition> end = committedEnd(replica, log);
            if (end.isEmpty()) {
                return Outcome.refused(
                        Reason.NODE_NOT_AVAILABLE,
                        "The leader of " + log.name() + " changed before its records were committed.");
            }
            log.cutAt(end.get());
            log.otherFiles()
                    .forEach((name, content) -> snapshot.add(name, primary, new SnapshotFile.Generated(content)));
            logs.add(new BackupMessages.Log(
                    new PartitionId(log.topicId(), log.name().partition()),
                    replica.partition().leaderEpoch(),
                    log.startOffset(),
                    end.get().offset(),
                    log.firstDirtyOffset()));
        }
        snapshot.removeCutSegments();
        for (Path table : Snapshot.children(primary.resolve(TABLES))) {
            snapshot.addStored(TABLES + "/" + table.getFileName(), table, name -> true, true);
        }
        return Outcome.done(true);
    }

    Snapshot snapshot() {
        return snapshot;
    }

    ClusterState metadata() {
        return metadata;
    }

    long timeMs() {
        return timeMs;
    }

    List<BackupMessages.Log> logs() {
        return logs;
    }

    List<BackupMessages.KeptLog> kept() {
        return kept;
    }
}
