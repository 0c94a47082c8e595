package io.millrace.coordinator.group.consumer;

import io.millrace.common.TopicId;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.group.assignor.Assignee;
import io.millrace.coordinator.group.assignor.PartitionAssignor;
import io.millrace.coordinator.group.assignor.PartitionRacks;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.assignor.RangeAssignor;
import io.millrace.coordinator.group.assignor.UniformAssignor;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.ConsumerGroupEvent;
import io.millrace.coordinator.group.event.ConsumerMemberSpec;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Computes a consumer group's target assignment with the assignor that most members request. Stateless. */
public final class TargetAssignments {
    private static final PartitionAssignor UNIFORM = new UniformAssignor();
    private static final List<PartitionAssignor> ASSIGNORS = List.of(UNIFORM, new RangeAssignor());

    private final TopicCatalog catalog;

    TargetAssignments(TopicCatalog catalog) {
        this.catalog = catalog;
    }

    static List<String> assignorNames() {
        return ASSIGNORS.stream().map(PartitionAssignor::name).toList();
    }

    /** Returns the assignor that most members request, or the uniform assignor by default. */
    public static PartitionAssignor assignorOf(ConsumerGroup group) {
        Map<String, Integer> votes = new LinkedHashMap<>();
        group.members()
                .forEach(
                        member -> member.spec().serverAssignor().ifPresent(name -> votes.merge(name, 1, Integer::sum)));
        Optional<String> winner =
                votes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
        return ASSIGNORS.stream()
                .filter(assignor -> winner.isPresent() && assignor.name().equals(winner.get()))
                .findFirst()
                .orElse(UNIFORM);
    }

    /** Skips rack lookups if no member reports a rack. */
    private PartitionRacks racks(List<Assignee> assignees) {
        boolean anybodySaysIts =
                assignees.stream().anyMatch(assignee -> assignee.rackId().isPresent());
        return anybodySaysIts ? catalog::racksOf : PartitionRacks.UNKNOWN;
    }

    /** Computes the target assignment for the group epoch and persists the changes. */
    void compute(ConsumerGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        Map<TopicId, Integer> partitionCounts = new LinkedHashMap<>();
        List<Assignee> assignees = new ArrayList<>(group.members().size());
        // Members usually have the same subscription, which is resolved once.
        Map<Subscription, Set<TopicId>> resolved = new HashMap<>();
        for (ConsumerMember member : group.members()) {
            ConsumerMemberSpec spec = member.spec();
            Set<TopicId> topics = resolved.computeIfAbsent(
                    new Subscription(spec.topicNames(), spec.topicRegex()),
                    first -> resolve(group.topics().of(spec), partitionCounts));
            assignees.add(new Assignee(member.memberId(), spec.instanceId(), spec.rackId(), topics, member.target()));
        }
        Map<String, PartitionSet> targets = assignorOf(group).assign(assignees, partitionCounts, racks(assignees));
        for (Assignee assignee : assignees) {
            PartitionSet target = targets.getOrDefault(assignee.memberId(), PartitionSet.EMPTY);
            if (!target.equals(assignee.current())) {
                decisionBuilder.emit(
                        new ConsumerGroupEvent.TargetAssigned(group.groupId(), assignee.memberId(), target));
            }
        }
        decisionBuilder.emit(
                new ConsumerGroupEvent.TargetEpoch(group.groupId(), group.groupEpoch(), decisionBuilder.nowMs()));
    }

    /** Returns the IDs of the named topics that exist, and adds them to {@code partitionCounts}. */
    private Set<TopicId> resolve(Set<String> names, Map<TopicId, Integer> partitionCounts) {
        Set<TopicId> topics = new HashSet<>();
        for (String name : names) {
            catalog.byName(name).ifPresent(topic -> {
                topics.add(topic.id());
                partitionCounts.put(topic.id(), topic.partitionCount());
            });
        }
        return Set.copyOf(topics);
    }

    private record Subscription(List<String> topicNames, Optional<String> topicRegex) {}
}
