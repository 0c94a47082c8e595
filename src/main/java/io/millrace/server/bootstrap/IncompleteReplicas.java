package io.millrace.server.bootstrap;

import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.PartitionLog;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.directory.DirectoryHistory;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the local replicas that may have lost records since the broker's last registered process. All evidence stays on
 * disk until the registration has committed it, so an interrupted startup forgets nothing. Confined to the startup thread.
 */
final class IncompleteReplicas implements ReplicaLoss.Lookup {
    private static final Logger log = LoggerFactory.getLogger(IncompleteReplicas.class);

    private final int nodeId;
    private final LogManager logs;
    private final List<Path> directoriesWithLostWal;
    private final Set<Path> current = new HashSet<>();
    private final Set<Path> crashed = new HashSet<>();
    private final Map<TopicPartition, Long> firstMissing = new HashMap<>();
    private final Optional<Map<TopicId, TopicInventory.Entry>> inventory;
    private final Predicate<TopicRegistration> flushesBeforeAck;

    private IncompleteReplicas(BrokerConfig config, LogManager logs, ClusterImage image) throws IOException {
        this.nodeId = config.nodeId();
        this.logs = logs;
        this.directoriesWithLostWal = logs.directoriesWithLostWal();
        this.inventory = TopicInventory.read(config);
        this.flushesBeforeAck = TopicInventory.flushesBeforeAck(config, image);
        for (PartitionLog found : logs.logs()) {
            MissingRecordsMarker.read(found.directory())
                    .ifPresent(offset -> firstMissing.put(found.topicPartition(), offset));
        }
    }

    /** Inspects the logs, and adds this process to the history of each directory. */
    static IncompleteReplicas inspect(
            BrokerConfig config, LogManager logs, ClusterImage image, UUID incarnation, boolean stoppedCleanly)
            throws IOException {
        IncompleteReplicas replicas = new IncompleteReplicas(config, logs, image);
        UUID registered = Optional.ofNullable(image.brokers().get(config.nodeId()))
                .map(BrokerRegistration::incarnation)
                .orElse(BrokerRegistration.STANDALONE);
        List<DirectoryHistory> histories = new ArrayList<>();
        for (Path directory : logs.onlineDirectories()) {
            histories.add(DirectoryHistory.read(directory));
        }
        boolean keptHistory = histories.stream().anyMatch(history -> history.contains(registered));
        boolean wasClustered =
                !registered.equals(BrokerRegistration.STANDALONE) && !registered.equals(BrokerRegistration.RESTORED);
        for (DirectoryHistory found : histories) {
            boolean assumedCurrent = !wasClustered || (found.isEmpty() && !keptHistory);
            DirectoryHistory known = assumedCurrent ? found.with(registered, false) : found;
            replicas.record(known.with(incarnation, !stoppedCleanly), registered);
        }
        return replicas;
    }

    private void record(DirectoryHistory history, UUID registered) {
        if (history.contains(registered)) {
            current.add(history.directory());
        }
        if (history.crashed(registered)) {
            crashed.add(history.directory());
        }
        try {
            history.write();
        } catch (IOException failed) {
            log.warn(
                    "Cannot write to {}, so its replicas will count as outdated at the next startup: {}",
                    history.directory(),
                    failed.toString());
        }
    }

    @Override
    public ReplicaLoss of(TopicRegistration topic, int partition) {
        TopicPartition name = new TopicPartition(topic.name(), partition);
        Optional<PartitionLog> found =
                logs.log(name).filter(local -> local.topicId().equals(topic.id()));
        if (found.isPresent()) {
            return of(topic, found.get());
        }
        if (logs.isUnreadable(name)) {
            return ReplicaLoss.PARTIAL;
        }
        boolean inventoryIsCurrent = inventory.isPresent() && current.containsAll(logs.configuredDirectories());
        if (!inventoryIsCurrent || partition < applied(topic).partitions()) {
            return ReplicaLoss.MISSING;
        }
        return ReplicaLoss.UNLISTED;
    }

    private ReplicaLoss of(TopicRegistration topic, PartitionLog local) {
        Path directory = FileReplacement.directoryOf(local.directory());
        boolean unflushed = directoriesWithLostWal.contains(directory)
                || (crashed.contains(directory) && (applied(topic).unflushed() || !flushesBeforeAck.test(topic)));
        Long missing = firstMissing.get(local.topicPartition());
        unflushed |= missing != null && missing == MissingRecordsMarker.POSSIBLY_AT_END;
        if (missing != null && (missing < local.logEnd().offset() || !unflushed)) {
            return ReplicaLoss.PARTIAL;
        }
        if (!current.contains(directory)) {
            // An empty log may have been created in the mount point, while the disk was not mounted before.
            boolean awaited = topic.partitions()
                    .get(local.topicPartition().partition())
                    .election()
                    .lostLogs()
                    .contains(nodeId);
            return local.logEnd().offset() == 0 && !awaited ? ReplicaLoss.MISSING : ReplicaLoss.OUTDATED;
        }
        return unflushed ? ReplicaLoss.UNFLUSHED : ReplicaLoss.NONE;
    }

    private TopicInventory.Entry applied(TopicRegistration topic) {
        return inventory.orElse(Map.of()).getOrDefault(topic.id(), TopicInventory.Entry.UNKNOWN_TOPIC);
    }

    /** Logs the replicas that are eligible in this image but may have lost records. */
    void logLosses(ClusterImage image) {
        Map<ReplicaLoss, List<String>> names = new EnumMap<>(ReplicaLoss.class);
        for (TopicRegistration topic : image.topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                ReplicaLoss loss = partition.isEligible(nodeId) ? of(topic, partition.partition()) : ReplicaLoss.NONE;
                if (loss != ReplicaLoss.NONE) {
                    names.computeIfAbsent(loss, first -> new ArrayList<>())
                            .add(topic.name() + "-" + partition.partition());
                }
            }
        }
        names.forEach((loss, partitions) -> log.warn(
                "This broker may have lost records of {}: {}", DisplayFormat.names(partitions), loss.description()));
    }

    /**
     * Prepares logs to fetch their missing records again. The records after a gap may be the only copy, so they stay until a leader has
     * responded. Call after the registration is committed.
     */
    void prepareRepair(ClusterImage image) throws IOException {
        for (PartitionLog local : logs.logs()) {
            Long marked = firstMissing.get(local.topicPartition());
            if (marked == null) {
                continue;
            }
            long missing = Math.min(marked, local.logEnd().offset());
            Optional<PartitionRegistration> ineligible = image.topic(local.topicId())
                    .flatMap(topic -> topic.partition(local.topicPartition().partition()))
                    .filter(partition -> !partition.isEligible(nodeId));
            if (ineligible.isEmpty()) {
                log.error(
                        "{}: records starting at offset {} are missing, and no other replica is in sync. Continuing"
                                + " with the remaining records",
                        local.topicPartition(),
                        missing);
                if (local.corruption().recordGap(missing)) {
                    local.corruption().acceptGap();
                }
                MissingRecordsMarker.delete(local.directory());
                continue;
            }
            log.warn(
                    "{}: records starting at offset {} are missing. This replica is leaving the ISR to fetch them"
                            + " again",
                    local.topicPartition(),
                    missing);
            if (!local.corruption().recordGap(missing)) {
                truncate(local, missing);
            }
        }
        logs.clearLostWals();
    }

    private static void truncate(PartitionLog local, long missing) throws IOException {
        if (missing <= local.logStartOffset()) {
            local.truncateFullyAndStartAt(missing);
        } else if (missing < local.logEnd().offset()) {
            local.truncateTo(missing);
        }
        MissingRecordsMarker.delete(local.directory());
    }
}
