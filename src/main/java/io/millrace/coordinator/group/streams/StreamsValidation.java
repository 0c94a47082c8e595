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

    public static Optional<OperationError> validate(StreamsGroupHeartbeat heartbeat) {
        String wrong = findProblem(heartbeat);
        if (!wrong.isEmpty()) {
            return Optional.of(new OperationError(Reason.INVALID_REQUEST, wrong));
        }
        return heartbeat.topology().flatMap(StreamsValidation::validate);
    }

    private static String findProblem(StreamsGroupHeartbeat heartbeat) {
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
        if (heartbeat.memberEpoch() != StreamsGroupHeartbeat.JOIN_EPOCH) {
            return heartbeat.topology().isPresent() ? "Topology can only be provided when (re-)joining." : "";
        }
        return findJoinProblem(heartbeat);
    }

    private static String findJoinProblem(StreamsGroupHeartbeat join) {
        if (join.rebalanceTimeoutMs() < 0) {
            return "RebalanceTimeoutMs must be provided in first request.";
        }
        if (join.owned().isPresent() && !join.owned().get().isEmpty()) {
            return "ActiveTasks, StandbyTasks and WarmupTasks must be empty when (re-)joining.";
        }
        return join.topology().isEmpty() ? "Topology must be non-null when (re-)joining." : "";
    }

    private static Optional<OperationError> validate(StreamsTopology topology) {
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
                    : findProblem(part);
            if (!wrong.isEmpty()) {
                return Optional.of(new OperationError(Reason.STREAMS_INVALID_TOPOLOGY, wrong));
            }
        }
        return topology.epoch() < 0
                ? Optional.of(
                        new OperationError(Reason.STREAMS_INVALID_TOPOLOGY, "Topology epoch must be non-negative."))
                : Optional.empty();
    }

    private static String findProblem(Subtopology part) {
        if (part.reads().isEmpty()) {
            return "No source topics found for subtopology " + part.id() + ".";
        }
        for (InternalTopic topic : part.changelogs()) {
            if (topic.partitions() != 0) {
                return "Changelog topic " + topic.name() + " must have an undefined partition count, but it is set to "
                        + topic.partitions() + ".";
            }
        }
        boolean known = part.copartitioned().stream().allMatch(places -> areValidIndexes(part, places));
        return known
                ? ""
                : "A copartition group of subtopology " + part.id()
                        + " refers to a topic that is not one of its sources.";
    }

    private static boolean areValidIndexes(Subtopology part, Copartitioned places) {
        return areValidIndexes(part.sourceTopics(), places.sourceTopics())
                && areValidIndexes(part.sourcePatterns(), places.sourcePatterns())
                && areValidIndexes(part.repartitionSources(), places.repartitionSources());
    }

    private static boolean areValidIndexes(List<?> topics, List<Integer> places) {
        return places.stream().allMatch(place -> place >= 0 && place < topics.size());
    }
}
