package io.millrace.coordinator.group.consumer;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.coordinator.group.command.ConsumerGroupHeartbeat;
import io.millrace.coordinator.group.event.CurrentAssignment;
import java.util.Optional;

/** Rejects invalid consumer protocol heartbeats before any group is looked up. Stateless. */
public final class ConsumerValidation {
    public static final int JOIN_EPOCH = 0;
    static final int LEAVE_EPOCH = -1;

    private ConsumerValidation() {}

    public static Optional<OperationError> validate(ConsumerGroupHeartbeat heartbeat) {
        String wrong = findProblem(heartbeat);
        if (!wrong.isEmpty()) {
            return Optional.of(new OperationError(Reason.INVALID_REQUEST, wrong));
        }
        Optional<String> assignor = heartbeat
                .serverAssignor()
                .filter(name -> !TargetAssignments.assignorNames().contains(name));
        if (assignor.isPresent()) {
            return Optional.of(new OperationError(
                    Reason.UNSUPPORTED_ASSIGNOR,
                    "Assignor '" + assignor.get() + "' is not supported. Supported assignors: "
                            + String.join(", ", TargetAssignments.assignorNames()) + "."));
        }
        return heartbeat
                .subscribedTopicRegex()
                .filter(regex -> !regex.isEmpty())
                .flatMap(ConsumerValidation::validateRegex);
    }

    private static String findProblem(ConsumerGroupHeartbeat heartbeat) {
        if (heartbeat.groupId().isBlank()) {
            return "GroupId can't be empty.";
        }
        if (heartbeat.memberId().isBlank()) {
            return "MemberId can't be empty.";
        }
        if (heartbeat.groupInstanceId().map(String::isEmpty).orElse(false)) {
            return "InstanceId can't be empty.";
        }
        if (heartbeat.rackId().map(String::isEmpty).orElse(false)) {
            return "RackId can't be empty.";
        }
        if (heartbeat.memberEpoch() < CurrentAssignment.AWAY) {
            return "MemberEpoch " + heartbeat.memberEpoch() + " is invalid.";
        }
        if (heartbeat.memberEpoch() == CurrentAssignment.AWAY
                && heartbeat.groupInstanceId().isEmpty()) {
            return "InstanceId can't be null when MemberEpoch is -2. Only a static member can leave temporarily.";
        }
        return heartbeat.memberEpoch() == JOIN_EPOCH ? findJoinProblem(heartbeat) : "";
    }

    private static String findJoinProblem(ConsumerGroupHeartbeat join) {
        if (join.rebalanceTimeoutMs() < 0) {
            return "RebalanceTimeoutMs must be provided in the first request.";
        }
        if (join.ownedPartitions().isEmpty() || !join.ownedPartitions().get().isEmpty()) {
            return "TopicPartitions must be an empty list when (re-)joining.";
        }
        if (join.subscribedTopicNames().isEmpty() && join.subscribedTopicRegex().isEmpty()) {
            return "SubscribedTopicNames or SubscribedTopicRegex must be set in the first request.";
        }
        return "";
    }

    private static Optional<OperationError> validateRegex(String regex) {
        try {
            Pattern.compile(regex);
            return Optional.empty();
        } catch (PatternSyntaxException e) {
            return Optional.of(new OperationError(
                    Reason.INVALID_REGULAR_EXPRESSION,
                    "'" + regex + "' is not a valid RE2 regular expression: " + e.getDescription() + "."));
        }
    }
}
