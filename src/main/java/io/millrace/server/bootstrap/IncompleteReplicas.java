package io.millrace.server.bootstrap;

import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.PartitionLog;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.log.directory.DirectoryHistory;
import io.millrace.log.directory.KeptLogs;
import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.LogLifecycle;
import io.millrace.log.directory.LogManager;
import io.millrace.log.recovery.MissingRecords;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Finds the local replicas that may have lost records since the broker's last registered process. All evidence stays on
 * disk until the registration has committed it, so an interrupted startup forgets nothing. Confined to the startup thread.
 */
final class IncompleteReplicas {
    private static final Logger log = LoggerFactory.getLogger(IncompleteReplicas.class);

    private final int nodeId;
    private final LogManager logs;
    private final LocalLogs found;
    private final ReplicaLosses losses;

    /** The replicas that were eligible during the last run, and are in a directory that it did not use. */
    private final Set<String> outdated;

    /**
     * Adds this process to the history of each directory.
     */
    IncompleteReplicas(int nodeId, LogManager logs, ClusterImage image, StartupEvidence evidence) {
        this.nodeId = nodeId;
        this.logs = logs;
        this.found = evidence.logs();
        this.losses = evidence.losses();
        this.outdated = Set.copyOf(losses.among(image).getOrDefault(ReplicaLoss.OUTDATED, List.of()));
        losses.histories().forEach(IncompleteReplicas::write);
    }

    private static void write(DirectoryHistory history) {
        try {
            history.write();
        } catch (IOException failed) {
            log.warn(
                    "Cannot write to {}, so its replicas will count as outdated at the next startup: {}",
                    history.directory(),
                    failed.toString());
        }
    }

    /** Logs the replicas that are eligible in this image but may have lost records. */
    void logLosses(ClusterImage image) {
        losses.among(image)
                .forEach((loss, partitions) -> log.warn(
                        "This broker may have lost records of {}: {}",
                        DisplayFormat.names(partitions),
                        loss.description()));
    }

    /** The registration records no losses of deleted topics, so their logs must carry them. Call before it. */
    void markOutdatedKeptLogs(ClusterImage image) throws IOException {
        for (KeptLogs.Entry kept : logs.disposal().kept().all()) {
            if (kept.log().intact() && !losses.isCurrent(FileReplacement.directoryOf(kept.directory()))) {
                logs.disposal().kept().markIncomplete(kept);
            }
        }
        for (LocalLog local : found.all()) {
            if (local.state() == LogLifecycle.State.OPEN
                    && image.deletions().keepsLogs(local.topicId())
                    && !losses.isCurrent(FileReplacement.directoryOf(local.directory()))) {
                MissingRecordsMarker.write(local.directory(), MissingRecordsMarker.POSSIBLY_AT_END);
            }
        }
    }

    /** Prepares logs to fetch their missing records again. Call after the registration is committed. */
    void prepareRepair(ClusterImage image) throws IOException {
        for (PartitionLog local : logs.logs()) {
            OptionalLong marked = Objects.requireNonNull(found.readable().get(local.topicPartition()))
                    .firstMissing();
            if (marked.isEmpty()) {
                continue;
            }
            long missing = Math.min(marked.getAsLong(), local.logEnd().offset());
            Optional<PartitionRegistration> ineligible = image.topic(local.topicId())
                    .flatMap(topic -> topic.partition(local.topicPartition().partition()))
                    .filter(partition -> !partition.isEligible(nodeId));
            if (ineligible.isEmpty()) {
                // A power failure routinely tears writes that were never acknowledged.
                boolean certain = marked.getAsLong() < MissingRecordsMarker.NO_SEGMENTS;
                log.atLevel(certain ? Level.ERROR : Level.WARN)
                        .log(
                                "{}: records starting at offset {} {} missing, and no other replica is in sync. Continuing"
                                        + " with the remaining records",
                                local.topicPartition(),
                                missing,
                                certain ? "are" : "may be");
                if (local.corruption().recordGap(missing)) {
                    local.truncation().acceptGap();
                }
                MissingRecordsMarker.delete(local.directory());
                continue;
            }
            if (ineligible.get().replicas().size() > 1) {
                log.warn(
                        "{}: records starting at offset {} are missing. This replica is leaving the ISR to fetch them"
                                + " again",
                        local.topicPartition(),
                        missing);
            }
            MissingRecords.prepareRefetch(local, missing);
        }
        logs.clearLostWals();
    }

    /** Returns the partitions that continue with a log from which records are missing. Call after the registration is committed. */
    List<TopicPartition> continuingWithLoss(ClusterImage image) {
        List<TopicPartition> names = new ArrayList<>();
        found.readable().forEach((name, local) -> {
            boolean continues = image.topic(local.topicId())
                    .flatMap(topic -> topic.partition(name.partition()))
                    .filter(partition -> partition.isEligible(nodeId))
                    .isPresent();
            if (continues
                    && (local.firstMissing().orElse(Long.MAX_VALUE) < MissingRecordsMarker.NO_SEGMENTS
                            || outdated.contains(name.toString()))) {
                names.add(name);
            }
        });
        return names;
    }
}
