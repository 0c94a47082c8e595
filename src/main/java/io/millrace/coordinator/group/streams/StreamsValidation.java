package io.millrace.coordinator.group.streams;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.event.CurrentAssignment;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.Copartitioned;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.event.StreamsTopology.Subtopology;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Rejects invalid streams protocol heartbeats before any group is looked up. Stateless. */
public final class StreamsValidation {
    private StreamsValidation() {}

    public static Optional<OperationError> refusalOf(StreamsGroupHeartbeat heartbeat) {
        String wrong = contradiction(heartbeat);
        if (!wrong.isEmpty()) {
            return Optional.of(new OperationError(Reason.INVALID_REQUEST, wrong));
        }
        return heartbeat.topology().flatMap(StreamsValidation::refusalOf);
    }

    private static String contradiction(StreamsGroupHeartbeat heartbeat) {
        if (heartbeat.memberId().isBlank()) {
            return "MemberId can't be empty.";
        }
        if (heartbeat.groupId().isBlank()) {
            return "GroupId can't be empty.";
        }
        if (heartbeat.instanceId().map(String::isBlank).orElse(false)) {
            return "InstanceId can't be empty.";
        }
        if (heartbeat.rackId().map(String::isBlank).orElse(false)) {
            return "RackId can't be empty.";
        }
        if (heartbeat.memberEpoch() < CurrentAssignment.AWAY) {
            return "MemberEpoch is " + heartbeat.memberEpoch() + ", but must be greater than or equal to -2.";
        }
        if (heartbeat.memberEpoch() == CurrentAssignment.AWAY
                && heartbeat.instanceId().isEmpty()) {
            return "InstanceId can't be null. Only a static member can leave temporarily.";
        }
        if (heartbeat.memberEpoch() != StreamsGroupHeartbeat.JOINS) {
            return heartbeat.topology().isPresent() ? "Topology can only be provided when (re-)joining." : "";
        }
        return contradictionOfJoin(heartbeat);
    }

    private static String contradictionOfJoin(StreamsGroupHeartbeat join) {
        if (join.rebalanceTimeoutMs() < 0) {
            return "RebalanceTimeoutMs must be provided in first request.";
        }
        if (join.owned().isPresent() && !join.owned().get().isEmpty()) {
            return "ActiveTasks, StandbyTasks and WarmupTasks must be empty when (re-)joining.";
        }
        return join.topology().isEmpty() ? "Topology must be non-null when (re-)joining." : "";
    }

    private static Optional<OperationError> refusalOf(StreamsTopology topology) {
        Set<String> ids = new HashSet<>();
        for (Subtopology part : topology.subtopologies()) {
            if (!part.sourcePatterns().isEmpty()) {
                return Optional.of(new OperationError(
                        Reason.INVALID_REQUEST,
                        "Regular expressions for source topics are not supported yet. List the topics by name, or run"
                                + " the application with group.protocol=classic."));
            }
            String wrong = !ids.add(part.id())
                    ? "Subtopology " + part.id() + " is defined more than once."
                    : contradiction(part);
            if (!wrong.isEmpty()) {
                return Optional.of(new OperationError(Reason.STREAMS_INVALID_TOPOLOGY, wrong));
            }
        }
        return topology.epoch() < 0
                ? Optional.of(
                        new OperationError(Reason.STREAMS_INVALID_TOPOLOGY, "Topology epoch must be non-negative."))
                : Optional.empty();
    }

    private static String contradiction(Subtopology part) {
        if (part.reads().isEmpty()) {
            return "No source topics found for subtopology " + part.id() + ".";
        }
        for (InternalTopic topic : part.changelogs()) {
            if (topic.partitions() != 0) {
                return "Changelog topic " + topic.name() + " must have an undefined partition count, but it is set to "
                        + topic.partitions() + ".";
            }
        }
        boolean known = part.copartitioned().stream().allMatch(places -> areIn(part, places));
        return known
                ? ""
                : "A copartition group of subtopology " + part.id()
                        + " refers to a topic that is not one of its sources.";
    }

    private static boolean areIn(Subtopology part, Copartitioned places) {
        return areIn(part.sourceTopics(), places.sourceTopics())
                && areIn(part.sourcePatterns(), places.sourcePatterns())
                && areIn(part.repartitionSources(), places.repartitionSources());
    }

    private static boolean areIn(List<?> topics, List<Integer> places) {
        return places.stream().allMatch(place -> place >= 0 && place < topics.size());
    }
}
