package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.OfflinePartitions;
import io.millrace.cli.client.OutageWatch;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.NameSuggestions;
import io.millrace.service.reset.ResetPlan;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** The admin client operations on groups that commands share. Owns its connection; confined to its command. */
final class Groups implements AutoCloseable {
    private final Admin admin;
    private final String bootstrap;
    private final OutageWatch outages;
    private final ShareGroupAdmin shareGroups;

    /** Partitions that are not queried again, because each group that reads one would wait for the whole timeout. */
    private final Set<TopicPartition> unavailable = new HashSet<>();

    private Groups(Admin admin, String bootstrap, OutageWatch outages) {
        this.outages = outages;
        this.admin = admin;
        this.bootstrap = bootstrap;
        this.shareGroups = new ShareGroupAdmin(admin);
    }

    static Groups connect(ClientOptions client) {
        return new Groups(client.admin(), client.bootstrap(), client.outages());
    }

    Admin admin() {
        return admin;
    }

    /** Descriptions by group id, sorted; fails with the first group that does not exist. */
    SortedMap<String, ConsumerGroupDescription> describe(Collection<String> groupIds)
            throws InterruptedException, ExecutionException {
        SortedMap<String, ConsumerGroupDescription> found = new TreeMap<>();
        for (String groupId : groupIds) {
            Optional<ConsumerGroupDescription> group = find(groupId);
            if (group.isEmpty()) {
                throw unknownGroupError(groupId);
            }
            found.put(groupId, group.get());
        }
        return found;
    }

    /** Returns the group if it exists. */
    Optional<ConsumerGroupDescription> find(String groupId) throws InterruptedException, ExecutionException {
        outages.requireCoordinator(Topic.GROUP_METADATA_TOPIC_NAME, groupId);
        try {
            return Optional.ofNullable(
                    admin.describeConsumerGroups(List.of(groupId)).all().get().get(groupId));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                Optional<ConsumerGroupDescription> streams = new StreamsGroupAdmin(admin).find(groupId);
                return streams.isPresent() ? streams : shareGroups.find(groupId);
            }
            throw e;
        }
    }

    /** Sets the committed offsets of a group. The group must have been looked up first. */
    void alterOffsets(String groupId, ResetPlan plan) throws InterruptedException, ExecutionException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        plan.changes()
                .forEach(
                        change -> offsets.put(new TopicPartition(change.topic(), change.partition()), change.offset()));
        if (shareGroups.isKnown(groupId)) {
            shareGroups.alterOffsets(groupId, offsets);
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        offsets.forEach((partition, offset) -> committed.put(partition, new OffsetAndMetadata(offset)));
        admin.alterConsumerGroupOffsets(groupId, committed).all().get();
    }

    /** Deletes a group. The group must have been looked up first. */
    void delete(String groupId) throws InterruptedException, ExecutionException {
        if (shareGroups.isKnown(groupId)) {
            shareGroups.delete(groupId);
        } else {
            admin.deleteConsumerGroups(List.of(groupId)).all().get();
        }
    }

    private CommandFailure unknownGroupError(String groupId) throws InterruptedException, ExecutionException {
        List<String> known = admin.listGroups().all().get().stream()
                .map(GroupListing::groupId)
                .toList();
        return CommandFailure.failed("Group " + groupId + " does not exist at " + bootstrap + "."
                + NameSuggestions.hint(groupId, known) + " Run 'millrace group list' to list groups.");
    }

    /** Returns the committed offsets of a group, sorted by partition. The group must have been looked up first. */
    SortedMap<TopicPartition, OffsetAndMetadata> committedOffsets(String groupId)
            throws InterruptedException, ExecutionException {
        if (shareGroups.isKnown(groupId)) {
            return shareGroups.startOffsets(groupId);
        }
        Map<TopicPartition, @Nullable OffsetAndMetadata> answer =
                new HashMap<>(admin.listConsumerGroupOffsets(Map.of(groupId, new ListConsumerGroupOffsetsSpec()))
                        .partitionsToOffsetAndMetadata(groupId)
                        .get());
        SortedMap<TopicPartition, OffsetAndMetadata> committed = byName();
        answer.forEach((partition, offset) -> {
            if (offset != null) {
                committed.put(partition, offset);
            }
        });
        return committed;
    }

    /** Returns the lag that came with a share group's offsets. It excludes records that were completed out of order. */
    Optional<Long> shareLag(String groupId, TopicPartition partition) {
        return shareGroups.lag(groupId, partition);
    }

    static <V extends @Nullable Object> SortedMap<TopicPartition, V> byName() {
        return new TreeMap<>((one, other) -> {
            int byTopic = one.topic().compareTo(other.topic());
            return byTopic != 0 ? byTopic : Integer.compare(one.partition(), other.partition());
        });
    }

    /** Returns the offsets of partitions, with -1 where no offset matches the spec. */
    Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec spec)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        for (TopicPartition partition : partitions) {
            outages.requireAnyLeader(List.of(partition), "Cannot look up the offsets.");
            wanted.put(partition, spec);
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (Map.Entry<TopicPartition, ListOffsetsResultInfo> entry :
                admin.listOffsets(wanted).all().get().entrySet()) {
            offsets.put(entry.getKey(), entry.getValue().offset());
        }
        return offsets;
    }

    /**
     * Returns the last stable offsets, which are the end offsets for read-committed consumers. A partition whose leader
     * does not respond is omitted.
     */
    Map<TopicPartition, Long> lastStableOffsets(Collection<TopicPartition> partitions)
            throws InterruptedException, ExecutionException {
        return availableOffsets(partitions, OffsetSpec.latest());
    }

    /** Looks up offsets as a read-committed consumer does. A partition whose leader does not respond is omitted. */
    Map<TopicPartition, Long> availableOffsets(Collection<TopicPartition> partitions, OffsetSpec spec)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(partition, spec));
        wanted.keySet().removeIf(unavailable::contains);
        wanted.keySet().removeIf(outages.partitionsToSkip()::contains);
        Map<TopicPartition, Long> ends = new HashMap<>();
        ListOffsetsOptions committedOnly = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
        ListOffsetsResult result = admin.listOffsets(wanted, committedOnly);
        boolean allAvailable = unavailable.isEmpty();
        for (TopicPartition partition : wanted.keySet()) {
            Topics.offsetIfKnown(result, partition)
                    .ifPresentOrElse(end -> ends.put(partition, end), () -> unavailable.add(partition));
        }
        if (allAvailable && !unavailable.isEmpty()) {
            skipOfflinePartitions();
        }
        return ends;
    }

    private void skipOfflinePartitions() throws InterruptedException, ExecutionException {
        try {
            unavailable.addAll(OfflinePartitions.inCluster(admin));
        } catch (ExecutionException failed) {
            // The metadata request may have gone to the broker that does not respond. Each partition then times out
            // once.
            if (!(failed.getCause() instanceof TimeoutException)) {
                throw failed;
            }
        }
    }

    /**
     * Returns whether some groups have no coordinator, so that no broker lists them. False if the user is not
     * authorized to check.
     */
    boolean hasOfflineCoordinators() throws InterruptedException, ExecutionException {
        try {
            return admin
                    .describeTopics(List.of(Topic.GROUP_METADATA_TOPIC_NAME))
                    .allTopicNames()
                    .get()
                    .values()
                    .stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .anyMatch(partition -> partition.leader() == null);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException
                    || e.getCause() instanceof AuthorizationException) {
                return false;
            }
            throw e;
        }
    }

    /** Returns a topic's partition count. Fails if the topic does not exist. */
    int partitionCount(String topic) throws InterruptedException, ExecutionException {
        try {
            return Objects.requireNonNull(
                            admin.describeTopics(List.of(topic))
                                    .allTopicNames()
                                    .get()
                                    .get(topic),
                            "the response includes every requested topic")
                    .partitions()
                    .size();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                throw Topics.unknownTopicError(admin, topic, bootstrap);
            }
            throw e;
        }
    }

    /** Returns the members assigned to each partition. In a share group, a partition may have several. */
    static Map<TopicPartition, String> owners(ConsumerGroupDescription group) {
        Map<TopicPartition, String> owners = new HashMap<>();
        for (MemberDescription member : group.members()) {
            member.assignment()
                    .topicPartitions()
                    .forEach(partition ->
                            owners.merge(partition, member.consumerId(), (one, other) -> one + "," + other));
        }
        return owners;
    }

    static <V> V known(Map<TopicPartition, V> values, TopicPartition partition) {
        return Objects.requireNonNull(values.get(partition), "the response includes every requested partition");
    }

    @Override
    public void close() {
        admin.close();
    }
}
