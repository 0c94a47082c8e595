package io.millrace.cli.group;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment.TaskIds;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Adapts the admin client's separate streams group API to the consumer group types. Confined to its command. */
final class StreamsGroupAdmin {
    private final Admin admin;

    StreamsGroupAdmin(Admin admin) {
        this.admin = admin;
    }

    /** Returns Kafka's description of the streams group with this ID, if it exists. */
    Optional<StreamsGroupDescription> describe(String groupId) throws InterruptedException, ExecutionException {
        try {
            return Optional.ofNullable(
                    admin.describeStreamsGroups(List.of(groupId)).all().get().get(groupId));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException
                    || e.getCause() instanceof UnsupportedVersionException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The changelog and repartition topics of a streams group; empty if there is no such group or it has no topology. */
    Optional<Set<String>> internalTopics(String groupId) throws InterruptedException, ExecutionException {
        return describe(groupId)
                .filter(group -> !group.subtopologies().isEmpty())
                .map(group -> {
                    Set<String> topics = new HashSet<>();
                    for (StreamsGroupSubtopologyDescription part : group.subtopologies()) {
                        topics.addAll(part.stateChangelogTopics().keySet());
                        topics.addAll(part.repartitionSourceTopics().keySet());
                    }
                    return topics;
                });
    }

    /**
     * Describes the streams group as a consumer group whose members are assigned the partitions of their active tasks.
     */
    Optional<ConsumerGroupDescription> find(String groupId) throws InterruptedException, ExecutionException {
        Optional<StreamsGroupDescription> found = describe(groupId);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        StreamsGroupDescription group = found.get();
        Map<String, Set<String>> sources = sources(group);
        Map<String, Integer> counts = counts(sources);
        return Optional.of(new ConsumerGroupDescription(
                group.groupId(),
                false,
                group.members().stream()
                        .map(member -> toConsumerView(member, sources, counts))
                        .toList(),
                "",
                GroupType.STREAMS,
                group.groupState(),
                group.coordinator(),
                Set.of(),
                Optional.of(group.groupEpoch()),
                Optional.of(group.targetAssignmentEpoch())));
    }

    private static Map<String, Set<String>> sources(StreamsGroupDescription group) {
        Map<String, Set<String>> sources = new HashMap<>();
        for (StreamsGroupSubtopologyDescription part : group.subtopologies()) {
            Set<String> topics = new HashSet<>(part.sourceTopics());
            topics.addAll(part.repartitionSourceTopics().keySet());
            sources.put(part.subtopologyId(), topics);
        }
        return sources;
    }

    private Map<String, Integer> counts(Map<String, Set<String>> sources)
            throws InterruptedException, ExecutionException {
        Set<String> existing = admin.listTopics().names().get();
        Set<String> topics = new HashSet<>();
        sources.values().forEach(topics::addAll);
        topics.retainAll(existing);
        Map<String, Integer> counts = new HashMap<>();
        admin.describeTopics(topics)
                .allTopicNames()
                .get()
                .forEach((name, topic) -> counts.put(name, topic.partitions().size()));
        return counts;
    }

    private static MemberDescription toConsumerView(
            StreamsGroupMemberDescription member, Map<String, Set<String>> sources, Map<String, Integer> counts) {
        Set<TopicPartition> partitions = new HashSet<>();
        for (TaskIds tasks : member.assignment().activeTasks()) {
            for (String topic : sources.getOrDefault(tasks.subtopologyId(), Set.of())) {
                tasks.partitions().stream()
                        .filter(partition -> partition < counts.getOrDefault(topic, 0))
                        .forEach(partition -> partitions.add(new TopicPartition(topic, partition)));
            }
        }
        return new MemberDescription(
                member.memberId(),
                member.instanceId(),
                member.rackId(),
                member.clientId(),
                member.clientHost(),
                new MemberAssignment(partitions),
                Optional.empty(),
                Optional.of(member.memberEpoch()),
                Optional.empty());
    }
}
