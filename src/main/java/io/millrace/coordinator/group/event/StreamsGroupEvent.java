package io.millrace.coordinator.group.event;

import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.SortedMap;
import java.util.TreeMap;

/** A change to a streams group. Each event is one record of {@code __consumer_offsets}. Immutable. */
public sealed interface StreamsGroupEvent extends GroupEvent {
    /** Returns the ID of the affected group. */
    String groupId();

    /**
     * The group epoch was bumped because members, topics or configs changed.
     *
     * @param metadataHash the hash of the topics' metadata, used to detect the next change
     * @param readyTopologyEpoch the topology epoch if all of its topics exist and are valid, otherwise -1
     * @param configs the assignment configs
     * @param storedDescription what Kafka's topology description plugin has stored; used only by Kafka
     * @param failedDescription what that plugin has rejected; used only by Kafka
     */
    record GroupEpoch(
            String groupId,
            int epoch,
            long metadataHash,
            int readyTopologyEpoch,
            SortedMap<String, String> configs,
            int storedDescription,
            int failedDescription)
            implements StreamsGroupEvent {
        public GroupEpoch {
            configs = new TreeMap<>(configs);
        }

        public GroupEpoch(
                String groupId,
                int epoch,
                long metadataHash,
                int readyTopologyEpoch,
                SortedMap<String, String> configs) {
            this(groupId, epoch, metadataHash, readyTopologyEpoch, configs, -1, -1);
        }
    }

    record GroupForgotten(String groupId) implements StreamsGroupEvent {}

    /** The application's topology was set. */
    record TopologyStored(String groupId, StreamsTopology topology) implements StreamsGroupEvent {}

    record TopologyForgotten(String groupId) implements StreamsGroupEvent {}

    /** A member joined or updated its metadata. */
    record MemberSpecified(String groupId, String memberId, StreamsMemberSpec spec) implements StreamsGroupEvent {}

    record MemberForgotten(String groupId, String memberId) implements StreamsGroupEvent {}

    /** A new target assignment was computed for the group. */
    record TargetEpoch(String groupId, int epoch, long assignedMs) implements StreamsGroupEvent {}

    record TargetForgotten(String groupId) implements StreamsGroupEvent {}

    /** A member's part of the target assignment. */
    record TargetAssigned(String groupId, String memberId, Tasks target) implements StreamsGroupEvent {}

    record MemberTargetForgotten(String groupId, String memberId) implements StreamsGroupEvent {}

    /** A member's current assignment moved toward its target. */
    record MemberProgressed(String groupId, String memberId, CurrentTaskAssignment progress)
            implements StreamsGroupEvent {}

    record MemberProgressForgotten(String groupId, String memberId) implements StreamsGroupEvent {}
}
