package io.millrace.coordinator.group.command;

import io.millrace.common.ClientKeys;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.StreamsMemberSpec.Endpoint;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A heartbeat with which a streams group member (KIP-1071) joins, stays alive, reports its tasks, or leaves. Empty
 * fields mean "unchanged". Immutable.
 *
 * @param memberEpoch 0 to join, -1 to leave, -2 for a static member that leaves temporarily
 * @param rebalanceTimeoutMs -1 if unchanged
 * @param topology sent when joining
 * @param owned the tasks that the member runs
 * @param knownEndpoints the member's endpoint information epoch
 * @param progress the member's task offsets
 * @param shutdown whether the whole application must shut down
 * @param topicsFirst whether missing internal topics are reported without changing any state, so that the caller can
 *     create them and resubmit the heartbeat
 */
public record StreamsGroupHeartbeat(
        String groupId,
        String memberId,
        int memberEpoch,
        Optional<String> instanceId,
        Optional<String> rackId,
        int rebalanceTimeoutMs,
        ClientIdentity client,
        Optional<StreamsTopology> topology,
        Optional<Tasks> owned,
        Optional<String> processId,
        Optional<Endpoint> endpoint,
        Optional<SortedMap<String, String>> tags,
        int knownEndpoints,
        TaskOffsets progress,
        boolean shutdown,
        boolean topicsFirst)
        implements GroupCommand<StreamsGroupHeartbeat.Reply> {
    /** Returns this heartbeat for resubmission after the attempt to create the missing topics. */
    public StreamsGroupHeartbeat afterTopicCreation() {
        return new StreamsGroupHeartbeat(
                groupId,
                memberId,
                memberEpoch,
                instanceId,
                rackId,
                rebalanceTimeoutMs,
                client,
                topology,
                owned,
                processId,
                endpoint,
                tags,
                knownEndpoints,
                progress,
                shutdown,
                false);
    }

    /** The member epoch of a join request. */
    public static final int JOIN_EPOCH = 0;

    /** The member epoch of a leave request. */
    public static final int LEAVE_EPOCH = -1;

    /**
     * Offsets summed over the changelogs of each task.
     *
     * @param offsets how far the member has restored each task's state
     * @param endOffsets the changelog end offsets
     */
    public record TaskOffsets(Optional<Map<TaskId, Long>> offsets, Optional<Map<TaskId, Long>> endOffsets) {
        public static final TaskOffsets UNCHANGED = new TaskOffsets(Optional.empty(), Optional.empty());

        public TaskOffsets {
            offsets = offsets.map(ClientKeys::copyOf);
            endOffsets = endOffsets.map(ClientKeys::copyOf);
        }
    }

    /** A condition that keeps a group from working normally. */
    public enum StatusCode {
        STALE_TOPOLOGY,
        MISSING_SOURCE_TOPICS,
        INCORRECTLY_PARTITIONED_TOPICS,
        MISSING_INTERNAL_TOPICS,
        SHUTDOWN_APPLICATION,
        ASSIGNMENT_DELAYED,
        MISSING_CLIENT_TAGS
    }

    /** A status code with a human-readable detail. */
    public record Status(StatusCode code, String detail) {}

    /** The partitions that can be queried at an endpoint, by topic. */
    public record EndpointPartitions(
            Endpoint endpoint, SortedMap<String, List<Integer>> active, SortedMap<String, List<Integer>> standby) {}

    /**
     * The heartbeat response.
     *
     * @param tasks the member's new tasks, or empty if unchanged
     * @param endpoints the interactive query endpoints of all members, or empty if the member is up to date
     * @param missingTopics the internal topics to create, with their partition counts
     */
    public record Reply(
            String memberId,
            int memberEpoch,
            int heartbeatIntervalMs,
            int taskOffsetIntervalMs,
            long acceptableRecoveryLag,
            List<Status> statuses,
            Optional<Tasks> tasks,
            int endpointEpoch,
            Optional<List<EndpointPartitions>> endpoints,
            List<InternalTopic> missingTopics) {
        public Reply {
            statuses = List.copyOf(statuses);
            missingTopics = List.copyOf(missingTopics);
        }

        /** Returns a response that only reports the topics to create first. */
        public static Reply forMissingTopics(String memberId, List<InternalTopic> topics) {
            return new Reply(memberId, 0, 0, 0, 0, List.of(), Optional.empty(), 0, Optional.empty(), topics);
        }

        /** Returns the response for a leaving member. */
        public static Reply forLeavingMember(String memberId, int memberEpoch) {
            return new Reply(
                    memberId, memberEpoch, 0, 0, 0, List.of(), Optional.empty(), 0, Optional.empty(), List.of());
        }
    }

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.streamsHeartbeat(this, replyTo, decisionBuilder);
    }
}
