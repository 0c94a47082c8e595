package io.millrace.coordinator.group.shared;

import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import java.util.Optional;

/** Errors that are common to all group protocols. */
public final class GroupRefusals {
    private GroupRefusals() {}

    /** Returns the error for an unknown member. */
    public static Refusal stranger(String groupId, String memberId) {
        return new Refusal(
                Reason.UNKNOWN_MEMBER_ID,
                "Member '" + memberId + "' is not a member of group " + groupId
                        + ". It left, timed out or never joined.");
    }

    /** Rejects an empty group ID. */
    public static Optional<Refusal> ofEmptyId(String groupId) {
        return groupId.isEmpty()
                ? Optional.of(new Refusal(Reason.INVALID_GROUP_ID, "GroupId can't be empty."))
                : Optional.empty();
    }

    public static Refusal noGroup(String groupId) {
        return new Refusal(Reason.GROUP_ID_NOT_FOUND, "Group " + groupId + " not found.");
    }
}
