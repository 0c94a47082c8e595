package io.millrace.service;

import static io.millrace.service.Steps.ifDone;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.text.StreamsInternalTopics;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.service.reset.ResetPlan;
import io.millrace.service.reset.ResetPlan.Bounds;
import io.millrace.service.reset.ResetTarget;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Resets the committed offsets of a group without members, and creates the group if it does not exist. It runs on the
 * group's coordinator. Immutable.
 *
 * @param offsets looks up an offset on the partition's leader
 */
public record OffsetResetService(
        GroupService groups,
        BiFunction<PartitionRef, OffsetQuery, Future<Outcome<Long>>> offsets,
        ClusterView cluster) {
    /** Keeps the lookups of a large topic below the limit of calls in flight to one broker. */
    private static final int PARTITIONS_AT_ONCE = 200;

    /** An empty list of partitions selects all. */
    public record Reset(String groupId, String topic, List<Integer> partitions, ResetTarget target, boolean dryRun) {}

    /** The state topics are those of a Kafka Streams application, which a reset does not change. */
    public record Result(ResetPlan plan, List<String> stateTopics) {}

    public Future<Outcome<Result>> reset(Permissions caller, Reset reset) {
        return Future.succeededFuture(validate(caller, reset))
                .compose(ifDone(topic -> committed(reset, partitions(topic, reset))
                        .compose(ifDone(committed -> bounds(topic, reset, committed, new ArrayList<>())))
                        .map(found -> found.flatMap(bounds -> ResetPlan.of(reset.groupId(), reset.target(), bounds)))
                        .compose(ifDone(plan -> reset.dryRun()
                                ? Future.succeededFuture(Outcome.done(plan))
                                : commit(reset.groupId(), topic, plan)))))
                .map(outcome -> outcome.map(plan -> new Result(plan, stateTopics(reset.groupId(), caller))));
    }

    /** Returns false for a dry run in a cluster that has never had a group, because a dry run must create nothing. */
    public boolean needsCoordinator(boolean dryRun) {
        return !dryRun || cluster.image().topic(InternalTopics.CONSUMER_OFFSETS).isPresent();
    }

    private Outcome<TopicRegistration> validate(Permissions caller, Reset reset) {
        Optional<OperationError> denial = caller.denial(Operation.READ, ResourceKind.GROUP, reset.groupId())
                .or(() -> caller.denial(Operation.READ, ResourceKind.TOPIC, reset.topic()));
        if (denial.isPresent()) {
            return new Outcome.Refused<>(denial.get());
        }
        Optional<TopicRegistration> topic = cluster.image().topic(reset.topic());
        if (topic.isEmpty()) {
            return Outcome.refused(Reason.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + reset.topic() + "' does not exist.");
        }
        int count = topic.get().partitions().size();
        for (int partition : reset.partitions()) {
            if (partition < 0 || partition >= count) {
                return Outcome.refused(
                        Reason.UNKNOWN_PARTITION,
                        "Partition " + partition + " of topic '" + reset.topic()
                                + "' does not exist. The partition count is " + count + ".");
            }
        }
        return Outcome.done(topic.get());
    }

    private static List<TopicPartition> partitions(TopicRegistration topic, Reset reset) {
        IntStream numbers = reset.partitions().isEmpty()
                ? IntStream.range(0, topic.partitions().size())
                : reset.partitions().stream().mapToInt(Integer::intValue).distinct();
        return numbers.mapToObj(number -> new TopicPartition(topic.name(), number))
                .toList();
    }

    private record Committed(TopicPartition partition, long offset) {}

    private Future<Outcome<List<Committed>>> committed(Reset reset, List<TopicPartition> partitions) {
        String groupId = reset.groupId();
        if (!needsCoordinator(reset.dryRun())) {
            return Future.succeededFuture(Outcome.done(partitions.stream()
                    .map(partition -> new Committed(partition, ResetPlan.NONE))
                    .toList()));
        }
        return new GroupLookup(groups).requireEmpty(groupId).compose(group -> {
            if (group instanceof Outcome.Refused<?> refused && refused.error().reason() != Reason.GROUP_ID_NOT_FOUND) {
                return Steps.rejected(refused.error());
            }
            if (group.fold(GroupLookup.EmptyGroup::isShareGroup, absent -> false)) {
                return Steps.rejected(new OperationError(
                        Reason.GROUP_ID_NOT_FOUND,
                        "Group '" + groupId + "' is a share group. Reset it with: millrace group reset-offsets"));
            }
            return groups.submit(
                            groupId, new OffsetFetch(groupId, Optional.empty(), -1, false, Optional.of(partitions)))
                    .map(outcome -> outcome.map(fetched -> fetched.offsets().stream()
                            .map(each -> new Committed(each.partition(), each.offset()))
                            .toList()));
        });
    }

    /** Adds the bounds of the remaining partitions to those that were found. */
    private Future<Outcome<List<Bounds>>> bounds(
            TopicRegistration topic, Reset reset, List<Committed> partitions, List<Bounds> found) {
        if (found.size() == partitions.size()) {
            return Future.succeededFuture(Outcome.done(found));
        }
        List<Future<Outcome<Bounds>>> lookups = partitions.stream()
                .skip(found.size())
                .limit(PARTITIONS_AT_ONCE)
                .map(partition -> bounds(topic, reset.target(), partition))
                .toList();
        return Future.all(lookups).compose(all -> {
            for (Outcome<Bounds> outcome : all.<Outcome<Bounds>>list()) {
                if (outcome instanceof Outcome.Refused<Bounds> refused) {
                    return Steps.rejected(refused.error());
                }
                found.add(outcome.orElseThrow());
            }
            return bounds(topic, reset, partitions, found);
        });
    }

    private Future<Outcome<Bounds>> bounds(TopicRegistration topic, ResetTarget target, Committed committed) {
        PartitionRef partition =
                new PartitionRef(topic.id(), topic.name(), committed.partition().partition(), -1);
        Future<Outcome<Long>> atTimestamp = target instanceof ResetTarget.Timestamp time
                ? offsets.apply(
                        partition, new OffsetQuery.AtTimestamp(time.timestampMs(), FetchIsolation.HIGH_WATERMARK))
                : Future.succeededFuture(Outcome.done(ResetPlan.NONE));
        return atTimestamp.compose(ifDone(at -> offsets.apply(partition, new OffsetQuery.Earliest())
                .compose(ifDone(start -> offsets.apply(partition, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                        .map(found -> found.map(
                                end -> new Bounds(committed.partition(), start, end, committed.offset(), at)))))));
    }

    private Future<Outcome<ResetPlan>> commit(String groupId, TopicRegistration topic, ResetPlan plan) {
        List<OffsetCommit.PartitionOffset> committed = plan.changes().stream()
                .map(change -> new OffsetCommit.PartitionOffset(
                        topic.id(), new TopicPartition(change.topic(), change.partition()), change.offset(), -1, ""))
                .toList();
        OffsetCommit command = new OffsetCommit(groupId, "", Optional.empty(), -1, Optional.empty(), true, committed);
        return groups.submit(groupId, command).map(outcome -> {
            if (outcome instanceof Outcome.Refused<?> refused && refused.error().reason() == Reason.UNKNOWN_MEMBER_ID) {
                return GroupLookup.notEmpty(groupId); // A member has joined in the meantime.
            }
            return outcome.flatMap(reply -> reply.partitions().stream()
                    .flatMap(stored -> stored.error().stream())
                    .findFirst()
                    .<Outcome<ResetPlan>>map(Outcome.Refused::new)
                    .orElse(Outcome.done(plan)));
        });
    }

    private List<String> stateTopics(String groupId, Permissions caller) {
        return StreamsInternalTopics.of(
                groupId,
                cluster.image().topicsByName().keySet().stream()
                        .filter(caller::canSeeTopic)
                        .toList());
    }
}
