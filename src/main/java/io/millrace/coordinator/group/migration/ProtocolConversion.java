package io.millrace.coordinator.group.migration;

import io.millrace.common.Refusal;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.classic.ClassicGroup;
import io.millrace.coordinator.group.command.JoinGroup;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.shared.Group;
import io.millrace.coordinator.group.shared.GroupRefusals;
import io.millrace.coordinator.group.streams.StreamsGroup;
import java.util.Optional;

/**
 * A group that nobody is in takes the protocol of whoever joins it; a classic one that is in use may become a consumer
 * group. Offsets stay. Stateless but for the groups it is given.
 */
public final class ProtocolConversion {
    /** How instances of Kafka Streams name what hands out their tasks. */
    private static final String CLASSIC_ASSIGNOR = "stream";

    private final Groups groups;
    private final OnlineUpgrade upgrade;

    public ProtocolConversion(Groups groups, OnlineUpgrade upgrade) {
        this.groups = groups;
        this.upgrade = upgrade;
    }

    /** Makes way for a group of the consumer protocol, or says why not. */
    public Optional<Refusal> toConsumer(String groupId, Turn<GroupEvent> turn) {
        Optional<ClassicGroup> group = groups.classic(groupId);
        if (group.map(Group::isAbandoned).orElse(true)) {
            group.ifPresent(abandoned -> abandoned.forgetting().forEach(turn::emit));
            return Optional.empty();
        }
        return upgrade.upgrade(group.get(), turn);
    }

    /** Makes way for a streams group in the place of a classic one that nobody is in, or says why not. */
    public Optional<Refusal> toStreams(String groupId, Turn<GroupEvent> turn) {
        Optional<Group> group = groups.byId(groupId).filter(known -> !(known instanceof StreamsGroup));
        if (group.isPresent()
                && !(group.get() instanceof ClassicGroup && group.get().isAbandoned())) {
            return group.map(ProtocolConversion::inTheWay);
        }
        group.ifPresent(abandoned -> abandoned.forgetting().forEach(turn::emit));
        return Optional.empty();
    }

    /** Classic instances do not say when they leave: whoever has just stopped them is told how long to wait. */
    private static Refusal inTheWay(Group group) {
        Refusal otherType = StreamsGroup.otherType(group);
        return group instanceof ClassicGroup classic && isApplication(classic)
                ? new Refusal(
                        otherType.reason(),
                        otherType.message()
                                + " The application still has instances that use the classic protocol. Stop all of them. This"
                                + " instance can start when their session.timeout.ms (45 s by default) has expired.")
                : otherType;
    }

    private static boolean isApplication(ClassicGroup group) {
        return group.members().all().stream()
                .flatMap(member -> member.protocols().stream())
                .anyMatch(protocol -> protocol.name().equals(CLASSIC_ASSIGNOR));
    }

    /** Makes way for a classic group in the place of one that nobody is in; whoever says that it is a member of it is not. */
    Optional<Refusal> toClassic(JoinGroup join, Turn<GroupEvent> turn) {
        Optional<? extends Group> abandoned =
                groups.consumer(join.groupId()).<Group>map(group -> group).or(() -> groups.streams(join.groupId()));
        if (abandoned.isPresent() && !join.memberId().isEmpty()) {
            return Optional.of(GroupRefusals.stranger(join.groupId(), join.memberId()));
        }
        abandoned.ifPresent(group -> group.forgetting().forEach(turn::emit));
        return Optional.empty();
    }
}
