package io.millrace.coordinator.group.migration;

import io.millrace.common.OperationError;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.group.classic.ClassicGroup;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.streams.StreamsGroup;
import java.util.Optional;

/**
 * Converts a group between protocols, keeping its offsets. An empty group adopts the protocol of the first member to
 * join, and a live classic group may be upgraded to a consumer group. Has no state of its own.
 */
public final class ProtocolConversion {
    /** The name of the client-side assignor of Kafka Streams. */
    private static final String CLASSIC_ASSIGNOR = "stream";

    private final Groups groups;
    private final OnlineUpgrade upgrade;

    public ProtocolConversion(Groups groups, OnlineUpgrade upgrade) {
        this.groups = groups;
        this.upgrade = upgrade;
    }

    /** Prepares the group for use as a consumer group, or returns an error. */
    public Optional<OperationError> toConsumer(String groupId, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<ClassicGroup> group = groups.classic(groupId);
        if (group.map(Group::isAbandoned).orElse(true)) {
            group.ifPresent(abandoned -> abandoned.tombstones().forEach(decisionBuilder::emit));
            return Optional.empty();
        }
        return upgrade.upgrade(group.get(), decisionBuilder);
    }

    /** Prepares to replace an empty classic group with a streams group, or returns an error. */
    public Optional<OperationError> toStreams(String groupId, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<Group> group = groups.byId(groupId).filter(known -> !(known instanceof StreamsGroup));
        if (group.isPresent()
                && !(group.get() instanceof ClassicGroup && group.get().isAbandoned())) {
            return group.map(ProtocolConversion::conflictingGroupError);
        }
        group.ifPresent(abandoned -> abandoned.tombstones().forEach(decisionBuilder::emit));
        return Optional.empty();
    }

    /**
     * Classic Streams instances do not send LeaveGroup, so the error tells the user how long to wait after stopping
     * them.
     */
    private static OperationError conflictingGroupError(Group group) {
        OperationError otherType = StreamsGroup.wrongTypeError(group);
        return group instanceof ClassicGroup classic && isStreamsApplication(classic)
                ? new OperationError(
                        otherType.reason(),
                        otherType.message()
                                + " The application still has instances that use the classic protocol. Stop all of them. This"
                                + " instance can start when their session.timeout.ms (45 s by default) has expired.")
                : otherType;
    }

    private static boolean isStreamsApplication(ClassicGroup group) {
        return group.members().all().stream()
                .flatMap(member -> member.protocols().stream())
                .anyMatch(protocol -> protocol.name().equals(CLASSIC_ASSIGNOR));
    }

    /** Prepares to replace an empty group with a classic group. Rejects a join that claims an existing member ID. */
    Optional<OperationError> toClassic(JoinGroup join, DecisionBuilder<GroupEvent> decisionBuilder) {
        Optional<? extends Group> abandoned =
                groups.consumer(join.groupId()).<Group>map(group -> group).or(() -> groups.streams(join.groupId()));
        if (abandoned.isPresent() && !join.memberId().isEmpty()) {
            return Optional.of(GroupErrors.unknownMember(join.groupId(), join.memberId()));
        }
        abandoned.ifPresent(group -> group.tombstones().forEach(decisionBuilder::emit));
        return Optional.empty();
    }
}
