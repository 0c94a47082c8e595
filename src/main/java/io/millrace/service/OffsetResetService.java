package io.millrace.service;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.rejectIf;
import static io.millrace.common.concurrent.UseCases.require;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.UseCases;
import io.millrace.common.concurrent.UseCases.Rejection;
import io.millrace.common.text.StreamsInternalTopics;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.service.GroupAdminService.EmptyGroup;
import io.millrace.service.reset.ResetPlan;
import io.millrace.service.reset.ResetPlan.Bounds;
import io.millrace.service.reset.ResetTarget;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Resets the committed offsets of a group without members, and creates the group if it does not exist. It runs on the
 * group's coordinator. Immutable.
 *
 * @param offsets looks up an offset on the partition's leader
 */
public record OffsetResetService(
        Vertx vertx,
        GroupAdminService admin,
        BiFunction<PartitionRef, OffsetQuery, Future<Outcome<Long>>> offsets,
        ClusterView cluster) {
    /** Keeps the lookups of a large topic below the limit of calls in flight to one broker. */
    private static final int PARTITIONS_AT_ONCE = 200;

    /** An empty list of partitions selects all. */
    public record Reset(String groupId, String topic, List<Integer> partitions, ResetTarget target, boolean dryRun) {}

    /** The state topics are those of a Kafka Streams application, which a reset does not change. */
    public record Result(ResetPlan plan, List<String> stateTopics) {}

    public Future<Outcome<Result>> reset(Permissions caller, Reset reset) {
        return UseCases.attempt(vertx, () -> {
            rejectIf(caller.denial(Operation.READ, ResourceKind.GROUP, reset.groupId()));
            rejectIf(caller.denial(Operation.READ, ResourceKind.TOPIC, reset.topic()));
            TopicRegistration topic = cluster.image()
                    .topic(reset.topic())
                    .orElseThrow(() -> new Rejection(
                            Reason.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + reset.topic() + "' does not exist."));
            List<Bounds> bounds = new ArrayList<>();
            for (List<Committed> batch : committed(reset, partitions(topic, reset)).stream()
                    .gather(Gatherers.windowFixed(PARTITIONS_AT_ONCE))
                    .toList()) {
                List<Future<Outcome<Bounds>>> lookups = batch.stream()
                        .map(each -> UseCases.attempt(vertx, () -> bounds(topic, reset.target(), each)))
                        .toList();
                await(Future.all(lookups));
                lookups.forEach(lookup -> bounds.add(require(lookup.result())));
            }
            ResetPlan plan = require(ResetPlan.of(reset.groupId(), reset.target(), bounds));
            if (!reset.dryRun()) {
                commit(reset.groupId(), topic, plan);
            }
            return new Result(plan, stateTopics(reset.groupId(), caller));
        });
    }

    /** Returns false for a dry run in a cluster that has never had a group, because a dry run must create nothing. */
    public boolean needsCoordinator(boolean dryRun) {
        return !dryRun || cluster.image().topic(InternalTopics.CONSUMER_OFFSETS).isPresent();
    }

    private static List<TopicPartition> partitions(TopicRegistration topic, Reset reset) {
        int count = topic.partitions().size();
        for (int partition : reset.partitions()) {
            if (partition < 0 || partition >= count) {
                throw new Rejection(
                        Reason.UNKNOWN_PARTITION,
                        "Partition " + partition + " of topic '" + reset.topic()
                                + "' does not exist. The partition count is " + count + ".");
            }
        }
        IntStream numbers = reset.partitions().isEmpty()
                ? IntStream.range(0, count)
                : reset.partitions().stream().mapToInt(Integer::intValue).distinct();
        return numbers.mapToObj(number -> new TopicPartition(topic.name(), number))
                .toList();
    }

    private record Committed(TopicPartition partition, long offset) {}

    private List<Committed> committed(Reset reset, List<TopicPartition> partitions) {
        String groupId = reset.groupId();
        if (!needsCoordinator(reset.dryRun())) {
            return partitions.stream()
                    .map(partition -> new Committed(partition, ResetPlan.NONE))
                    .toList();
        }
        Outcome<EmptyGroup> group = admin.findEmpty(groupId);
        boolean exists = group.fold(_ -> true, error -> error.reason() != Reason.GROUP_ID_NOT_FOUND);
        if (exists && require(group).isShareGroup()) {
            throw new Rejection(
                    Reason.GROUP_ID_NOT_FOUND,
                    "Group '" + groupId + "' is a share group. Reset it with: millrace group reset-offsets");
        }
        return admin.committedOffsets(groupId, Optional.of(partitions)).stream()
                .map(each -> new Committed(each.partition(), each.offset()))
                .toList();
    }

    private Bounds bounds(TopicRegistration topic, ResetTarget target, Committed committed) {
        PartitionRef partition =
                new PartitionRef(topic.id(), topic.name(), committed.partition().partition(), -1);
        long atTimestamp = target instanceof ResetTarget.Timestamp time
                ? require(offsets.apply(
                        partition, new OffsetQuery.AtTimestamp(time.timestampMs(), FetchIsolation.HIGH_WATERMARK)))
                : ResetPlan.NONE;
        long start = require(offsets.apply(partition, new OffsetQuery.Earliest()));
        long end = require(offsets.apply(partition, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK)));
        return new Bounds(committed.partition(), start, end, committed.offset(), atTimestamp);
    }

    private void commit(String groupId, TopicRegistration topic, ResetPlan plan) {
        List<OffsetCommit.PartitionOffset> committed = plan.changes().stream()
                .map(change -> new OffsetCommit.PartitionOffset(
                        topic.id(), new TopicPartition(change.topic(), change.partition()), change.offset(), -1, ""))
                .toList();
        OffsetCommit command = new OffsetCommit(groupId, "", Optional.empty(), -1, Optional.empty(), true, committed);
        Outcome<OffsetCommit.Reply> reply = await(admin.groups().submit(groupId, command));
        if (reply instanceof Outcome.Refused<?> refused && refused.error().reason() == Reason.UNKNOWN_MEMBER_ID) {
            throw new Rejection(GroupAdminService.notEmptyError(groupId)); // A member has joined in the meantime.
        }
        require(reply).partitions().forEach(stored -> rejectIf(stored.error()));
    }

    private List<String> stateTopics(String groupId, Permissions caller) {
        return StreamsInternalTopics.of(
                groupId,
                cluster.image().topicsByName().keySet().stream()
                        .filter(caller::canSeeTopic)
                        .toList());
    }
}
