package io.millrace.coordinator.group.streams;

import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupDescribe.DescribedMember;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.streams.task.StreamsTaskAssignor;
import java.util.List;
import java.util.Optional;

/** Builds the descriptions of streams groups. Stateless. */
public final class StreamsDescriptions {
    private StreamsDescriptions() {}

    public static StreamsGroupDescribe.Reply of(StreamsGroup group, TopicCatalog catalog) {
        Optional<TopologyPlan> plan = group.topology().flatMap(topology -> planOf(group, topology, catalog));
        return new StreamsGroupDescribe.Reply(
                group.groupId(),
                group.stateLabel(),
                group.groupEpoch(),
                group.targetEpoch(),
                StreamsTaskAssignor.NAME,
                plan.filter(TopologyPlan::isReady).map(TopologyPlan::topology).or(group::topology),
                plan.flatMap(TopologyPlan::problem).stream().toList(),
                members(group),
                group.softState().moves());
    }

    private static Optional<TopologyPlan> planOf(StreamsGroup group, StreamsTopology topology, TopicCatalog catalog) {
        return group.softState().planOf(topology, catalog.hashOf(topology.topics()), catalog)
                        instanceof Outcome.Done<TopologyPlan> done
                ? Optional.of(done.value())
                : Optional.empty();
    }

    private static List<DescribedMember> members(StreamsGroup group) {
        return group.members().stream()
                .map(member -> new DescribedMember(
                        member.memberId(),
                        member.assignment().memberEpoch(),
                        member.spec(),
                        member.running(),
                        member.target(),
                        group.softState().offsets(member.memberId()),
                        group.softState().endOffsets(member.memberId())))
                .toList();
    }
}
