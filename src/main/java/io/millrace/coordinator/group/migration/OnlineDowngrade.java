package io.millrace.coordinator.group.migration;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.group.classic.ClassicGroup;
import io.millrace.coordinator.group.classic.ClassicMember;
import io.millrace.coordinator.group.classic.ClassicRebalance;
import io.millrace.coordinator.group.classic.ConsumerProtocol;
import io.millrace.coordinator.group.classic.ConsumerSubscription;
import io.millrace.coordinator.group.classic.ProtocolVotes;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.common.TopicNames;
import io.millrace.coordinator.group.consumer.ConsumerGroup;
import io.millrace.coordinator.group.consumer.ConsumerMember;
import io.millrace.coordinator.group.consumer.ConsumerMembership;
import io.millrace.coordinator.group.consumer.Downgrade;
import io.millrace.coordinator.group.event.ClassicGroupSnapshot;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts a consumer group back to a classic group when only classic members remain. They are asked to rejoin and keep
 * their partitions until they do. Has no state of its own.
 */
public final class OnlineDowngrade implements Downgrade {
    private final GroupSettings settings;
    private final Groups groups;
    private final ClassicRebalance rebalance;
    private final TopicNames names;

    public OnlineDowngrade(GroupSettings settings, Groups groups, ClassicRebalance rebalance, TopicNames names) {
        this.settings = settings;
        this.groups = groups;
        this.rebalance = rebalance;
        this.names = names;
    }

    @Override
    public boolean isDue(ConsumerGroup group) {
        int count = group.members().size();
        return settings.consumer().migration().allowsDowngrade()
                && count > 0
                && count <= settings.classic().maxSize()
                && group.members().stream()
                        .allMatch(member -> member.spec().classic().isPresent());
    }

    @Override
    public void downgrade(ConsumerGroup group, String reason, DecisionBuilder<GroupEvent> decisionBuilder) {
        List<ClassicMember> members = new ArrayList<>();
        for (ConsumerMember member : List.copyOf(group.members())) {
            members.add(converted(member));
            ConsumerMembership.drop(group, member.memberId(), decisionBuilder);
        }
        group.tombstones().forEach(decisionBuilder::emit);
        ClassicGroup classic = groups.classicToJoin(group.groupId());
        members.forEach(member -> classic.add(member, ConsumerSubscription.PROTOCOL_TYPE));
        decisionBuilder.emit(new GroupEvent.ClassicGroupStored(
                group.groupId(), snapshot(members, group.groupEpoch(), decisionBuilder.nowMs())));
        classic.history().continueFrom(group.history());
        members.forEach(member -> ClassicRebalance.startSession(classic, member, decisionBuilder));
        rebalance.membershipChanged(classic, RebalanceCause.requested(reason), decisionBuilder);
    }

    private ClassicMember converted(ConsumerMember member) {
        ClassicMember classic = ClassicMember.converted(
                member.memberId(), member.spec(), member.spec().classic().orElseThrow());
        classic.assign(
                ConsumerProtocol.assignment(names.byName(member.assignment().assigned())));
        return classic;
    }

    private static ClassicGroupSnapshot snapshot(List<ClassicMember> members, int generationId, long nowMs) {
        String protocolName = ProtocolVotes.selectProtocol(members);
        return new ClassicGroupSnapshot(
                ConsumerSubscription.PROTOCOL_TYPE,
                generationId,
                Optional.of(protocolName),
                Optional.of(members.get(0).id()),
                nowMs,
                members.stream()
                        .map(member -> member.snapshot(protocolName, member.assignment()))
                        .toList());
    }
}
