package io.millrace.coordinator.group.classic;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.common.GroupErrors;
import java.util.Optional;

/**
 * Validates that a request comes from a member of the group, and returns the member or an error. Stateless.
 *
 * <p>A static member is identified by its instance ID. A different member ID with that instance ID is an older
 * incarnation and is fenced.
 */
public final class ClassicMemberValidator {
    private ClassicMemberValidator() {}

    static Outcome<ClassicMember> validateMember(ClassicGroup group, String memberId, Optional<String> instanceId) {
        if (instanceId.isPresent()) {
            Optional<ClassicMember> holder = group.members().byInstance(instanceId.get());
            if (holder.isPresent() && !holder.get().id().equals(memberId)) {
                return Outcome.refused(
                        Reason.FENCED_INSTANCE_ID,
                        "Static member " + instanceId.get() + " of group " + group.groupId() + " now has member ID "
                                + holder.get().id() + ", not " + memberId
                                + ". Two consumers use the same group.instance.id, or the consumer was restarted.");
            }
            if (holder.isEmpty()) {
                return new Outcome.Refused<>(GroupErrors.unknownMember(group.groupId(), memberId));
            }
        }
        return group.members()
                .byId(memberId)
                .map(Outcome::done)
                .orElseGet(() -> new Outcome.Refused<>(GroupErrors.unknownMember(group.groupId(), memberId)));
    }

    /** Validates the member and also its generation. */
    static Outcome<ClassicMember> validateMember(
            ClassicGroup group, String memberId, Optional<String> instanceId, int generationId) {
        Outcome<ClassicMember> admission = validateMember(group, memberId, instanceId);
        if (admission instanceof Outcome.Done && generationId != group.generationId()) {
            return Outcome.refused(
                    Reason.ILLEGAL_GENERATION,
                    "Member " + memberId + " of group " + group.groupId() + " sent generation " + generationId
                            + ", but the current generation is " + group.generationId()
                            + ". The member must rejoin the group.");
        }
        return admission;
    }
}
