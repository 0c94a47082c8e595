package io.millrace.coordinator.group;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.classic.ClassicGroup;
import io.millrace.coordinator.group.classic.ConsumerProtocol;
import io.millrace.coordinator.group.classic.ConsumerSubscription;
import io.millrace.coordinator.group.classic.GroupState;
import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.common.TopicNames;
import io.millrace.coordinator.group.consumer.ConsumerGroup;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.migration.Groups;
import io.millrace.coordinator.group.offset.ParkedOffsets;
import io.millrace.coordinator.group.share.ShareGroup;
import io.millrace.coordinator.group.streams.StreamsGroup;
import io.millrace.coordinator.group.streams.StreamsMember;
import io.millrace.coordinator.group.streams.task.TaskId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Builds protocol-independent views of groups for monitoring. Has no state of its own. */
final class GroupViews {
    private static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private final Groups groups;
    private final TopicCatalog catalog;
    private final TopicNames names;

    GroupViews(Groups groups, TopicCatalog catalog) {
        this.groups = groups;
        this.catalog = catalog;
        this.names = new TopicNames(catalog);
    }

    void view(ViewGroups view, ReplyToken<ViewGroups.Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        List<GroupView> views = new ArrayList<>();
        for (String groupId : view.groupIds()) {
            Optional<Group> group = groups.byId(groupId);
            if (group.isEmpty()) {
                decisionBuilder.reject(replyTo, GroupErrors.groupNotFound(groupId));
                return;
            }
            views.add(view(group.get()));
        }
        decisionBuilder.respond(replyTo, new ViewGroups.Reply(views));
    }

    GroupView view(Group group) {
        RebalanceHistory.Reply history = group.history().history();
        return new GroupView(
                group.groupId(),
                group.stateLabel(),
                group.typeLabel(),
                group.protocolType(),
                members(group),
                partitionViews(group),
                history.count(),
                history.rebalances());
    }

    static List<MemberView> members(Group group) {
        if (group instanceof ConsumerGroup consumer) {
            return consumer.members().stream()
                    .map(member -> new MemberView(
                            member.memberId(),
                            member.spec().instanceId(),
                            member.spec().client(),
                            consumer.lastSeenMs(member.memberId())))
                    .toList();
        }
        if (group instanceof ShareGroup share) {
            return share.members().stream()
                    .map(member -> new MemberView(
                            member.memberId(),
                            Optional.empty(),
                            member.spec().client(),
                            share.lastSeenMs(member.memberId())))
                    .toList();
        }
        if (group instanceof StreamsGroup streams) {
            return streams.members().stream()
                    .map(member -> new MemberView(
                            member.memberId(),
                            member.spec().instanceId(),
                            member.spec().client(),
                            streams.lastSeenMs(member.memberId())))
                    .toList();
        }
        return group instanceof ClassicGroup classic ? members(classic) : List.of();
    }

    private static List<MemberView> members(ClassicGroup group) {
        boolean isGathering = group.state() == GroupState.PREPARING_REBALANCE;
        return group.members().all().stream()
                .map(member -> new MemberView(
                        member.id(),
                        member.instanceId(),
                        member.client(),
                        Optional.of(member.lastSeenMs()),
                        isGathering && !member.hasJoined()))
                .toList();
    }

    private List<PartitionView> partitionViews(Group group) {
        Map<TopicPartition, CommittedOffset> committed =
                ParkedOffsets.visible(groups.offsets(), catalog, group.groupId());
        Map<TopicPartition, String> owners = owners(group);
        SortedSet<TopicPartition> partitions = new TreeSet<>(BY_NAME);
        partitions.addAll(committed.keySet());
        partitions.addAll(owners.keySet());
        subscription(group).forEach(topic -> catalog.byName(topic).ifPresent(known -> addAll(known, partitions)));
        if (group instanceof ShareGroup share) {
            share.initialized()
                    .values()
                    .forEach(topic -> catalog.byId(topic.topicId()).ifPresent(known -> addAll(known, partitions)));
        } else if (!group.hasMembers() && !group.protocolType().isEmpty()) {
            // Its members subscribed to whole topics, and may have left before they reached every partition.
            committed.keySet().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .forEach(topic -> catalog.byName(topic).ifPresent(known -> addAll(known, partitions)));
        }
        List<PartitionView> positions = new ArrayList<>(partitions.size());
        for (TopicPartition partition : partitions) {
            Optional<CommittedOffset> position = Optional.ofNullable(committed.get(partition));
            positions.add(new PartitionView(
                    topicId(partition, position), partition, position, Optional.ofNullable(owners.get(partition))));
        }
        return positions;
    }

    private static void addAll(TopicCatalog.Topic topic, Set<TopicPartition> partitions) {
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            partitions.add(new TopicPartition(topic.name(), partition));
        }
    }

    private TopicId topicId(TopicPartition partition, Optional<CommittedOffset> committed) {
        return committed
                .map(CommittedOffset::topicId)
                .filter(id -> !id.equals(TopicId.ZERO))
                .or(() -> catalog.byName(partition.topic()).map(TopicCatalog.Topic::id))
                .orElse(TopicId.ZERO);
    }

    private Map<TopicPartition, String> owners(Group group) {
        Map<TopicPartition, String> owners = new HashMap<>();
        if (group instanceof ConsumerGroup consumer) {
            consumer.members()
                    .forEach(member -> addOwner(names.byName(member.assignment().held()), member.memberId(), owners));
        } else if (group instanceof ShareGroup share) {
            share.members().forEach(member -> addOwner(names.byName(member.assigned()), member.memberId(), owners));
        } else if (group instanceof StreamsGroup streams) {
            streams.members().forEach(member -> addOwner(inputPartitions(streams, member), member.memberId(), owners));
        } else if (group instanceof ClassicGroup classic
                && classic.protocolType().equals(ConsumerSubscription.PROTOCOL_TYPE)) {
            classic.members()
                    .all()
                    .forEach(member -> ConsumerProtocol.assignment(member.assignment())
                            .ifPresent(given -> addOwner(given.partitions(), member.id(), owners)));
        }
        return owners;
    }

    /** Returns the input partitions of a member's active tasks. */
    private Map<String, List<Integer>> inputPartitions(StreamsGroup group, StreamsMember member) {
        Map<String, List<Integer>> partitions = new HashMap<>();
        for (TaskId task : member.running().active()) {
            List<String> topics = group.topology()
                    .flatMap(topology -> topology.part(task.subtopology()))
                    .map(StreamsTopology.Subtopology::reads)
                    .orElse(List.of());
            topics.stream()
                    .filter(topic -> catalog.byName(topic)
                            .filter(known -> task.partition() < known.partitionCount())
                            .isPresent())
                    .forEach(topic -> partitions
                            .computeIfAbsent(topic, _ -> new ArrayList<>())
                            .add(task.partition()));
        }
        return partitions;
    }

    private static void addOwner(
            Map<String, List<Integer>> byTopic, String memberId, Map<TopicPartition, String> owners) {
        byTopic.forEach((topic, partitions) ->
                partitions.forEach(partition -> owners.put(new TopicPartition(topic, partition), memberId)));
    }

    private static Set<String> subscription(Group group) {
        Set<String> topics = new TreeSet<>();
        if (group instanceof ConsumerGroup consumer) {
            topics.addAll(consumer.topics().all());
        } else if (group instanceof StreamsGroup streams && !streams.isAbandoned()) {
            streams.topology()
                    .ifPresent(topology -> topics.addAll(topology.readers().keySet()));
        } else if (group instanceof ClassicGroup classic) {
            topics.addAll(classic.subscribedTopics());
        }
        return topics;
    }
}
