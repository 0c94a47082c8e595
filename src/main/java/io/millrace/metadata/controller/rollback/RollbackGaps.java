package io.millrace.metadata.controller.rollback;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.ControllerElected;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.MetadataChange.SchemaIdsAssigned;
import io.millrace.metadata.MetadataChange.TopicSoftDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Skips the IDs and epochs that a lost part of the metadata history may have issued. Clients and brokers that are down can
 * still hold them, so the local logs do not show how far to skip. Each gap has a random part, because the same backup can
 * be restored twice. Stateless.
 */
public final class RollbackGaps {
    /** The pseudo-context whose highest schema ID applies to all contexts, including those that the metadata has forgotten. */
    public static final String ALL_SCHEMA_CONTEXTS = "*";

    /** The number of schema IDs that a context can assign, which is therefore a sufficient gap. */
    public static final int SCHEMA_IDS_PER_CONTEXT = 100_000;

    /** The smallest gap in leader epochs. Twice this must stay well below the gap by which mirrors recognize a promotion. */
    private static final int LEADER_EPOCHS = 1_000;

    private static final int CONTROLLER_EPOCHS = 10_000;
    private static final long BROKER_EPOCHS = 1_000_000;
    private static final int RANDOM_MULTIPLES = 64;

    private RollbackGaps() {}

    /**
     * Returns whether a starting broker must skip. If a registered broker is running, then either the metadata has
     * survived on that broker, or that broker has already skipped. Of brokers that start together, only one skips.
     *
     * @param copied whether this broker's metadata log is a copy, which may be old
     * @param members the incarnations of the running brokers of a cluster, by node ID
     */
    public static boolean areNeeded(ClusterState state, boolean copied, Map<Integer, UUID> members) {
        Collection<BrokerRegistration> brokers = state.image().brokers().values();
        boolean restored =
                brokers.stream().allMatch(broker -> broker.incarnation().equals(BrokerRegistration.RESTORED));
        // Unless another broker may just have committed it, an unused gap in a copy is as old as that copy.
        boolean alreadySkipped = isUnusedSinceGap(state) && (!copied || members.size() > 1);
        return !brokers.isEmpty()
                && (copied || restored)
                && !alreadySkipped
                && brokers.stream().noneMatch(broker -> broker.incarnation().equals(members.get(broker.nodeId())));
    }

    /** Returns a random number that each gap of a standalone broker changes, or 0 if there has been none. */
    public static int lastGap(ClusterState state) {
        return state.highestSchemaIds().getOrDefault(ALL_SCHEMA_CONTEXTS, 0);
    }

    private static boolean isUnusedSinceGap(ClusterState state) {
        return state.controllerEpoch() > 0
                && state.controllerEpoch() % CONTROLLER_EPOCHS == 0
                && state.image().brokers().values().stream()
                        .allMatch(broker -> broker.brokerEpoch() <= brokerEpochFloor(state));
    }

    /** Returns the changes that move every counter past the values that it may have had. */
    public static List<MetadataChange> skip(ClusterState state, RandomGenerator random) {
        ClusterImage image = state.image();
        List<MetadataChange> changes = new ArrayList<>();
        changes.add(new ProducerIdsAllocated(
                ProducerIdRanges.afterRollback(state.nextProducerId(), random.nextInt(RANDOM_MULTIPLES))));
        int leaderGap = LEADER_EPOCHS + random.nextInt(LEADER_EPOCHS);
        for (TopicRegistration topic : image.topicsByName().values()) {
            skip(topic, leaderGap).forEach(partition -> changes.add(new PartitionChanged(topic.id(), partition)));
        }
        state.softDeleted().forEach((id, deleted) -> {
            TopicRegistration topic = deleted.topic().withReplaced(skip(deleted.topic(), leaderGap));
            changes.add(new TopicSoftDeleted(id, Optional.of(deleted.withTopic(topic))));
        });
        if (state.controllerEpoch() > 0) {
            int multiple = state.controllerEpoch() / CONTROLLER_EPOCHS + 2 + random.nextInt(RANDOM_MULTIPLES);
            changes.add(new ControllerElected(image.controllerId(), multiple * CONTROLLER_EPOCHS));
        }
        changes.add(new SchemaIdsAssigned(ALL_SCHEMA_CONTEXTS, schemaIdFloor(state, random)));
        return changes;
    }

    /**
     * Returns the broker epoch above which brokers register. It is derived from the controller epoch, so that it also
     * applies to forgotten brokers, and a gap leaves the registration of a running broker valid.
     */
    public static long brokerEpochFloor(ClusterState state) {
        return state.controllerEpoch() / CONTROLLER_EPOCHS * BROKER_EPOCHS;
    }

    /**
     * Returns the first leader epoch of an added partition. A forgotten partition may have had the same index, and so may
     * one in the other cluster after a mirror failover. Their epochs must differ as those of the older partitions do, or
     * the two logs would be mistaken for the same one.
     */
    public static int leaderEpochFloor(TopicRegistration topic) {
        int highest = topic.partitions().stream()
                .mapToInt(PartitionRegistration::leaderEpoch)
                .max()
                .orElse(0);
        return highest - highest % LEADER_EPOCHS;
    }

    private static List<PartitionRegistration> skip(TopicRegistration topic, int gap) {
        return topic.partitions().stream()
                .map(partition -> skip(partition, gap))
                .toList();
    }

    /** A partition that awaits its first leader after an accepted loss still does so in the new epoch. */
    private static PartitionRegistration skip(PartitionRegistration partition, int gap) {
        PartitionRegistration later = partition.withEpochAfter(partition.leaderEpoch() + gap - 1);
        ElectionState election = later.election();
        return !partition.hasLeader() && partition.uncleanEpoch() == partition.leaderEpoch()
                ? later.withElection(
                        new ElectionState(election.elr(), later.leaderEpoch(), election.lostLogs(), election.logEnds()))
                : later;
    }

    private static int schemaIdFloor(ClusterState state, RandomGenerator random) {
        long highest = state.highestSchemaIds().values().stream()
                .mapToInt(Integer::intValue)
                .max()
                .orElse(0);
        long floor = highest + SCHEMA_IDS_PER_CONTEXT + random.nextInt(SCHEMA_IDS_PER_CONTEXT);
        return (int) Math.min(floor, Integer.MAX_VALUE - SCHEMA_IDS_PER_CONTEXT);
    }
}
