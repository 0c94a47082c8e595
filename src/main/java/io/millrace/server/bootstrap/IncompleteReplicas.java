package io.millrace.server.bootstrap;

import io.millrace.common.TopicPartition;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.IsrDecisions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles local replicas that lost records while the broker was down. Before the broker may lead, they leave the ISR
 * and are truncated at the first missing record, so that they fetch it again. A replica is left unchanged if no other
 * broker has a complete log. Confined to the startup thread.
 */
final class IncompleteReplicas {
    private static final Logger log = LoggerFactory.getLogger(IncompleteReplicas.class);

    private final int nodeId;
    private final LogManager logs;
    private final List<Path> directoriesWithLostWal;

    IncompleteReplicas(int nodeId, LogManager logs) {
        this.nodeId = nodeId;
        this.logs = logs;
        this.directoriesWithLostWal = logs.directoriesWithLostWal();
    }

    /** Removes this broker from the ISR of each partition whose local log is incomplete. */
    Decision<Boolean> leaveIsr(ClusterState state) {
        return IsrDecisions.removeFromIsr(state, nodeId, this::isIncomplete);
    }

    private boolean isIncomplete(TopicRegistration topic, int partition) {
        Optional<PartitionLog> found = logs.log(new TopicPartition(topic.name(), partition));
        return found.isEmpty()
                || !found.get().topicId().equals(topic.id())
                || found.get().firstMissing().isPresent()
                || directoriesWithLostWal.contains(found.get().directory().getParent());
    }

    /**
     * Truncates the logs for which another broker has a complete replica. Call after {@link #leaveIsr} is committed.
     */
    void truncate(ClusterState state) throws IOException {
        for (PartitionLog damaged : logs.logs()) {
            if (damaged.firstMissing().isPresent()) {
                truncate(state, damaged, damaged.firstMissing().getAsLong());
            }
        }
        logs.clearLostWals();
    }

    private void truncate(ClusterState state, PartitionLog damaged, long firstMissing) throws IOException {
        int partition = damaged.topicPartition().partition();
        boolean othersHaveIt = state.image()
                .topic(damaged.topicId())
                .filter(topic -> topic.partition(partition).isPresent())
                .filter(topic -> !topic.partitions().get(partition).isr().contains(nodeId))
                .isPresent();
        if (!othersHaveIt) {
            log.error(
                    "{}: records starting at offset {} are missing, and no other replica is in sync. Continuing"
                            + " with the remaining records",
                    damaged.topicPartition(),
                    firstMissing);
            return;
        }
        log.warn(
                "{}: records starting at offset {} are missing. This replica is leaving the ISR to fetch them"
                        + " again",
                damaged.topicPartition(),
                firstMissing);
        if (firstMissing > damaged.logStartOffset()) {
            damaged.truncateTo(Math.min(firstMissing, damaged.logEnd().offset()));
        } else {
            damaged.truncateFullyAndStartAt(firstMissing);
        }
    }
}
