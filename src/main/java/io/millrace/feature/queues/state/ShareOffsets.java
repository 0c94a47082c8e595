package io.millrace.feature.queues.state;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.AlterSharedTopics;
import io.millrace.coordinator.group.command.ShareGroupDescribe;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.coordinator.group.service.ShareStartOffsets;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes, alters and deletes share group offsets. Thread-safe because it has no mutable state. */
public final class ShareOffsets implements ShareStartOffsets {
    private final GroupService groups;
    private final ClusterView cluster;
    private final ShareStateStore states;
    private final LogViews logs;

    public ShareOffsets(GroupService groups, ClusterView cluster, ShareStateStore states, LogViews logs) {
        this.groups = groups;
        this.cluster = cluster;
        this.states = states;
        this.logs = logs;
    }

    /**
     * A share group's progress in a partition.
     *
     * @param startOffset the share-partition start offset; {@link ShareState#UNSET} if the group has not started
     *     consuming the partition
     * @param lag the number of records whose delivery is not complete; -1 if unknown
     */
    public record PartitionOffset(
            TopicPartition partition, TopicId topicId, long startOffset, int leaderEpoch, long lag) {}

    /** Returns the group's progress in every partition for which it has state. */
    public Future<Outcome<List<PartitionOffset>>> all(String groupId) {
        return groups.submit(groupId, new ShareGroupDescribe(groupId)).compose(outcome -> {
            if (outcome instanceof Outcome.Refused<ShareGroupDescribe.Reply> refused) {
                return Future.succeededFuture(new Outcome.Refused<>(refused.error()));
            }
            List<TopicPartition> partitions = new ArrayList<>();
            outcome.orElseThrow()
                    .initialized()
                    .forEach(topic -> cluster.image()
                            .topic(topic.topicId())
                            .ifPresent(known -> topic.partitions()
                                    .forEach(
                                            partition -> partitions.add(new TopicPartition(known.name(), partition)))));
            return of(groupId, partitions).map(Outcome::done);
        });
    }

    /**
     * Returns the group's progress in the given partitions, in the same order. A partition without state has an unset
     * start offset.
     */
    public Future<List<PartitionOffset>> of(String groupId, List<TopicPartition> partitions) {
        List<Future<PartitionOffset>> found =
                partitions.stream().map(partition -> read(groupId, partition)).toList();
        return Future.join(found)
                .compose(done -> logs.endOffsets(partitions))
                .map(ends -> found.stream()
                        .map(Future::result)
                        .map(position -> withLag(position, Optional.ofNullable(ends.get(position.partition()))))
                        .toList());
    }

    /** Computes the lag. On input, the lag field holds the number of completed records after the start offset. */
    private static PartitionOffset withLag(PartitionOffset position, Optional<Long> end) {
        long settled = position.lag();
        long lag = end.isEmpty() || settled < 0 || position.startOffset() == ShareState.UNSET
                ? -1
                : Math.max(0, end.get() - position.startOffset() - settled);
        return new PartitionOffset(
                position.partition(), position.topicId(), position.startOffset(), position.leaderEpoch(), lag);
    }

    private Future<PartitionOffset> read(String groupId, TopicPartition partition) {
        Optional<TopicRegistration> topic = cluster.image().topic(partition.topic());
        if (topic.isEmpty()) {
            return Future.succeededFuture(new PartitionOffset(partition, TopicId.ZERO, ShareState.UNSET, 0, -1));
        }
        TopicId topicId = topic.get().id();
        ShareKey key = new ShareKey(groupId, topicId, partition.partition());
        return states.send(new ShareCommand.Read(key, ShareCommand.ANY_EPOCH))
                .map(outcome -> outcome instanceof Outcome.Done<ShareState> done
                        ? new PartitionOffset(
                                partition,
                                topicId,
                                done.value().startOffset(),
                                Math.max(0, done.value().leaderEpoch()),
                                done.value().settledCount())
                        : new PartitionOffset(partition, topicId, ShareState.UNSET, 0, -1));
    }

    /** Returns a page of the group's record states, for a mirror. */
    public Future<Outcome<ByteBuffer>> page(String groupId, TopicId topicId, int partition, long fromOffset) {
        ShareKey key = new ShareKey(groupId, topicId, partition);
        return SharePage.read(states, key, fromOffset).map(read -> read.map(page -> page.encode(key)));
    }

    @Override
    public Future<Outcome<Map<TopicPartition, Long>>> startOffsets(String groupId) {
        return all(groupId)
                .map(outcome -> outcome.map(offsets -> offsets.stream()
                        .filter(offset -> offset.startOffset() >= 0)
                        .collect(Collectors.toMap(PartitionOffset::partition, PartitionOffset::startOffset))));
    }

    @Override
    public Future<Outcome<Map<TopicPartition, Optional<OperationError>>>> alter(
            String groupId, Map<TopicPartition, Long> offsets) {
        return groups.submit(groupId, new AlterSharedTopics(groupId, List.of(), List.of()))
                .compose(admitted -> {
                    if (admitted instanceof Outcome.Refused<AlterSharedTopics.Reply> refused) {
                        return Future.succeededFuture(new Outcome.Refused<>(refused.error()));
                    }
                    Map<TopicPartition, Optional<OperationError>> answers = new LinkedHashMap<>();
                    List<SharedTopic> moved = new ArrayList<>();
                    List<Future<?>> all = new ArrayList<>();
                    offsets.forEach((partition, offset) -> {
                        answers.put(partition, unknown(partition));
                        if (answers.getOrDefault(partition, Optional.empty()).isEmpty()) {
                            TopicId topicId = cluster.image()
                                    .topic(partition.topic())
                                    .orElseThrow()
                                    .id();
                            all.add(move(new ShareKey(groupId, topicId, partition.partition()), offset)
                                    .onSuccess(refusal -> {
                                        answers.put(partition, refusal);
                                        if (refusal.isEmpty()) {
                                            groups.onShareOffsetReset(groupId, partition, offset);
                                            moved.add(new SharedTopic(
                                                    topicId, partition.topic(), List.of(partition.partition())));
                                        }
                                    }));
                        }
                    });
                    return Future.join(all)
                            .compose(done -> groups.submit(groupId, new AlterSharedTopics(groupId, moved, List.of())))
                            .map(kept -> kept.map(reply -> answers));
                });
    }

    private Optional<OperationError> unknown(TopicPartition partition) {
        boolean there = cluster.image()
                .topic(partition.topic())
                .filter(topic -> topic.partition(partition.partition()).isPresent())
                .isPresent();
        return there
                ? Optional.empty()
                : Optional.of(new OperationError(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION, "Partition " + partition + " does not exist."));
    }

    private Future<Optional<OperationError>> move(ShareKey key, long offset) {
        return states.send(new ShareCommand.Read(key, ShareCommand.ANY_EPOCH))
                .compose(known -> {
                    int next = known instanceof Outcome.Done<ShareState> done
                            ? done.value().stateEpoch() + 1
                            : 0;
                    return states.send(new ShareCommand.Initialize(key, next, offset));
                })
                .map(ShareOffsets::errorOf);
    }

    private static Optional<OperationError> errorOf(Outcome<?> outcome) {
        return outcome instanceof Outcome.Refused<?> refused ? Optional.of(refused.error()) : Optional.empty();
    }

    /** Deletes an empty group's offsets for the given topics. */
    public Future<Outcome<Map<String, Optional<OperationError>>>> delete(String groupId, List<String> topics) {
        return groups.submit(groupId, new ShareGroupDescribe(groupId))
                .compose(there -> there instanceof Outcome.Refused<ShareGroupDescribe.Reply> refused
                        ? Future.succeededFuture(new Outcome.Refused<AlterSharedTopics.Reply>(refused.error()))
                        : groups.submit(groupId, new AlterSharedTopics(groupId, List.of(), List.of())))
                .compose(admitted -> {
                    if (admitted instanceof Outcome.Refused<AlterSharedTopics.Reply> refused) {
                        return Future.succeededFuture(new Outcome.Refused<>(refused.error()));
                    }
                    return forget(groupId, topics, admitted.orElseThrow().initialized());
                });
    }

    private Future<Outcome<Map<String, Optional<OperationError>>>> forget(
            String groupId, List<String> topics, List<SharedTopic> initialized) {
        Map<String, Optional<OperationError>> answers = new LinkedHashMap<>();
        List<TopicId> removed = new ArrayList<>();
        List<Future<?>> all = new ArrayList<>();
        for (String name : topics) {
            Optional<SharedTopic> known = cluster.image()
                    .topic(name)
                    .flatMap(topic -> initialized.stream()
                            .filter(shared -> shared.topicId().equals(topic.id()))
                            .findFirst());
            answers.put(
                    name,
                    known.isPresent()
                            ? Optional.empty()
                            : Optional.of(new OperationError(
                                    Reason.UNKNOWN_TOPIC_OR_PARTITION, "There is no offset information to delete.")));
            known.ifPresent(topic -> {
                removed.add(topic.topicId());
                topic.partitions()
                        .forEach(partition -> all.add(states.send(
                                        new ShareCommand.Delete(new ShareKey(groupId, topic.topicId(), partition)))
                                .onSuccess(outcome -> errorOf(outcome).ifPresent(operationError -> {
                                    answers.put(name, Optional.of(operationError));
                                    removed.remove(topic.topicId());
                                }))));
            });
        }
        return Future.join(all)
                .compose(done -> groups.submit(groupId, new AlterSharedTopics(groupId, List.of(), removed)))
                .map(kept -> kept.map(reply -> answers));
    }
}
