package io.millrace.coordinator.group.assignor;

import io.millrace.common.TopicId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Balances partition counts across members as evenly as the subscriptions allow, moving as few partitions as possible.
 *
 * <p>There are four steps. Members keep their current partitions that are still valid. Unowned partitions go to members
 * in the rack of a replica, up to an equal share. The rest go to the least loaded subscriber. Finally, partitions move
 * from the most loaded members to members with at least two fewer, until no move improves the balance.
 */
public final class UniformAssignor implements PartitionAssignor {
    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public Map<String, PartitionSet> assign(
            Collection<Assignee> members, Map<TopicId, Integer> partitionCounts, PartitionRacks racks) {
        List<MemberLoad> loads =
                members.stream().sorted(Assignee.ORDER).map(MemberLoad::new).toList();
        Map<TopicId, List<MemberLoad>> subscribers = new HashMap<>();
        partitionCounts
                .keySet()
                .forEach(topic -> subscribers.put(
                        topic,
                        loads.stream()
                                .filter(memberLoad -> memberLoad.isSubscribedTo(topic))
                                .toList()));
        Ownership ownership = new Ownership(partitionCounts);
        loads.forEach(ownership::retainCurrent);
        ownership.assignRackAware(subscribers, racks, loads.size());
        ownership.assignUnowned(subscribers);
        ownership.balance(loads, subscribers);
        Map<String, PartitionSet> targets = new HashMap<>();
        loads.forEach(memberLoad -> targets.put(memberLoad.memberId(), memberLoad.target()));
        return targets;
    }
}
