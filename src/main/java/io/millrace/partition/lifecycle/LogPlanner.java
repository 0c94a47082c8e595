package io.millrace.partition.lifecycle;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.LogLifecycle.Claim;
import io.millrace.log.directory.LogLifecycle.State;
import io.millrace.log.file.DestructionReason;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.DeletionImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds what the metadata records about a log, and plans its transition. Reads no files. Immutable.
 *
 * @param named returns the log that holds a name on this broker
 */
public record LogPlanner(int nodeId, ClusterImage image, Function<TopicPartition, Optional<LocalLog>> named) {
    /**
     * Metadata that is restored from an older version skips at least twice as many leader epochs. It may have forgotten that a replica
     * was added, so a distant epoch does not show that the replica was removed.
     */
    private static final int MAX_EPOCH_DISTANCE = 500;

    /** Plans for logs that have no owner. */
    public LogPlan plan(Collection<LocalLog> logs) {
        return plan(logs, log -> false);
    }

    /** As {@link #plan(Collection)}, but the undecided logs keep their names unless their topic was purged. */
    public LogPlan plan(Collection<LocalLog> logs, Predicate<LocalLog> undecided) {
        return new LogPlan(logs.stream()
                .map(log -> log.holdsName() && (lacksId(log) || undecided.test(log))
                        ? unlessPurged(log, Claim.UNDECIDED, "only an operator can identify it")
                        : step(log, -1))
                .toList());
    }

    /** A log whose topic ID cannot be read keeps its partition offline. */
    private boolean lacksId(LocalLog log) {
        return log.state() == State.UNREADABLE
                && log.topicId().equals(TopicId.ZERO)
                && image.topic(log.name().topic()).isPresent();
    }

    /** Plans for a log whose name the log of another topic needs. */
    public LogPlan.Step displace(LocalLog log, TopicId successor) {
        return unlessPurged(
                log,
                Claim.DISPLACED,
                "the log has topic ID " + log.topicId() + ", but the topic with its name has ID " + successor);
    }

    private LogPlan.Step unlessPurged(LocalLog log, Claim claim, String cause) {
        return image.deletions().isPurgeRequested(log.topicId(), log.name().topic())
                ? step(log, -1)
                : new LogPlan.Step(log, claim, cause);
    }

    /**
     * Plans for one log.
     *
     * @param assignedEpoch the latest leader epoch in which the partition is known to have had a replica here, or -1
     */
    public LogPlan.Step step(LocalLog log, int assignedEpoch) {
        return image.topic(log.topicId())
                .map(topic -> ofTopic(log, topic, assignedEpoch))
                .orElseGet(() -> withoutTopic(log));
    }

    private LogPlan.Step withoutTopic(LocalLog log) {
        TopicId id = log.topicId();
        DeletionImage deletions = image.deletions();
        if (id.equals(TopicId.ZERO)) {
            return new LogPlan.Step(
                    log,
                    Claim.UNKNOWN,
                    "the log has no topic ID, and the metadata does not show which topic it belongs to");
        }
        if (deletions.keepsLogs(id)) {
            return ofRestorable(
                    log, Objects.requireNonNull(deletions.restorable().get(id)));
        }
        Optional<DestructionReason> deleted = Optional.of(new DestructionReason.TopicDeleted(id, image.version()));
        if (deletions.isPurgeRequested(id, log.name().topic())) {
            return new LogPlan.Step(log, Claim.PURGED, "its topic was purged", deleted);
        }
        if (deletions.awaitsErasure(id, nodeId)) {
            return new LogPlan.Step(log, Claim.DELETED, "its topic was deleted", deleted);
        }
        return deletions.purged().containsKey(id) || deletions.restorable().containsKey(id)
                ? new LogPlan.Step(
                        log, Claim.EXPIRED, "topic ID " + id + " was deleted while this log was absent", deleted)
                : new LogPlan.Step(
                        log,
                        Claim.UNKNOWN,
                        "the metadata has neither topic ID " + id + " nor a record of its deletion");
    }

    /** A kept log expires, so the topic ID alone must not decide about a log that has the name of an unrelated topic. */
    private LogPlan.Step ofRestorable(LocalLog log, SoftDeletedTopic deleted) {
        String name = log.name().topic();
        return image.topic(name)
                .filter(existing -> log.holdsName() && !deleted.topic().name().equals(name))
                .map(existing -> displace(log, existing.id()))
                .orElseGet(() -> new LogPlan.Step(log, Claim.RESTORABLE, "its topic was deleted, and can be restored"));
    }

    private LogPlan.Step ofTopic(LocalLog log, TopicRegistration topic, int assignedEpoch) {
        Optional<PartitionRegistration> partition = topic.partition(log.name().partition());
        if (partition.isPresent() && partition.get().replicas().contains(nodeId)) {
            return ofReplica(log, new TopicPartition(topic.name(), log.name().partition()));
        }
        // The epochs in a mirror's log are those of its source.
        boolean ownEpochs =
                assignedEpoch < 0 && image.mirrors().sourceOf(topic.id()).isEmpty();
        int known = ownEpochs ? log.latestEpoch() : assignedEpoch;
        return partition.isPresent() && recordsRemoval(partition.get(), known)
                ? new LogPlan.Step(
                        log,
                        Claim.REMOVED,
                        "the replica was reassigned to another broker",
                        Optional.of(new DestructionReason.ReplicaRemoved(
                                topic.id(), known, partition.get().leaderEpoch())))
                : new LogPlan.Step(
                        log,
                        Claim.UNKNOWN,
                        "the metadata does not assign the partition to this broker, and does not show that its records reached other brokers");
    }

    private LogPlan.Step ofReplica(LocalLog log, TopicPartition name) {
        if (named.apply(name)
                .filter(own ->
                        own.topicId().equals(log.topicId()) && !own.directory().equals(log.directory()))
                .isPresent()) {
            return new LogPlan.Step(
                    log, Claim.DISPLACED, "the partition with its topic ID has another log on this broker");
        }
        return new LogPlan.Step(
                log, name.equals(log.name()) ? Claim.ASSIGNED : Claim.RENAMED, "it is the replica of " + name);
    }

    /** Removing a replica starts a leader epoch. After an unclean election, the other replicas may lack what this one has. */
    private static boolean recordsRemoval(PartitionRegistration partition, int assignedEpoch) {
        int distance = partition.leaderEpoch() - assignedEpoch;
        return distance > 0 && distance <= MAX_EPOCH_DISTANCE && partition.uncleanEpoch() <= assignedEpoch;
    }
}
