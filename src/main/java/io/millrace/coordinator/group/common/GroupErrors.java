package io.millrace.coordinator.group.common;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import java.util.Optional;

/** Errors that are common to all group protocols. */
public final class GroupErrors {
    private GroupErrors() {}

    /** Returns the error for an unknown member. */
    public static OperationError unknownMember(String groupId, String memberId) {
        return new OperationError(
                Reason.UNKNOWN_MEMBER_ID,
                "Member '" + memberId + "' is not a member of group " + groupId
                        + ". It left, timed out or never joined.");
    }

    /** Rejects an empty group ID. */
    public static Optional<OperationError> validateGroupId(String groupId) {
        return groupId.isEmpty()
                ? Optional.of(new OperationError(Reason.INVALID_GROUP_ID, "GroupId can't be empty."))
                : Optional.empty();
    }

    public static OperationError groupNotFound(String groupId) {
        return new OperationError(Reason.GROUP_ID_NOT_FOUND, "Group " + groupId + " not found.");
    }

    public static OperationError notForStreams(String groupId) {
        return new OperationError(
                Reason.INVALID_REQUEST,
                "Group '" + groupId
                        + "' is used by Kafka consumers or REST proxy consumers, so a stream cannot move its offsets. Give the stream a group of its own.");
    }
}
