package io.millrace.coordinator.group.service;

import io.millrace.common.InternalGroups;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.ReaderId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.GroupCommand;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.command.ListGroups.ListedGroup;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.SkipRecords;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.coordinator.runtime.CoordinatorShard;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.service.ReaderPositions;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Routes requests to the local shard that coordinates a group. Thread-safe because it has no mutable state. */
public final class HostedGroupService implements GroupService {
    private final CoordinatorDirectory<GroupEvent> shards;
    private final ClusterView cluster;
    private final ReaderPositions positions;
    private final boolean internal;

    public HostedGroupService(CoordinatorDirectory<GroupEvent> shards, ClusterView cluster, ReaderPositions positions) {
        this(shards, cluster, positions, false);
    }

    private HostedGroupService(
            CoordinatorDirectory<GroupEvent> shards, ClusterView cluster, ReaderPositions positions, boolean internal) {
        this.shards = shards;
        this.cluster = cluster;
        this.positions = positions;
        this.internal = internal;
    }

    @Override
    public GroupService internal() {
        return new HostedGroupService(shards, cluster, positions, true);
    }

    @Override
    public <R> Future<Outcome<R>> submit(String groupId, GroupCommand<R> command) {
        Optional<OperationError> error =
                internal || command.isQuery() ? Optional.empty() : InternalGroups.changeError(groupId);
        if (error.isPresent()) {
            return Future.succeededFuture(new Outcome.Refused<>(error.get()));
        }
        Optional<CoordinatorShard<GroupEvent>> shard = shardOf(groupId);
        return shard.isPresent()
                ? shard.get().submit(command).map(outcome -> reportOffsets(command, outcome))
                : Future.succeededFuture(Outcome.refused(
                        Reason.NOT_COORDINATOR,
                        "This broker is not the coordinator of group '" + groupId
                                + "'. Rediscover the coordinator and retry."));
    }

    /** Makes retention wait for the offsets that a command has stored. */
    private <R> Outcome<R> reportOffsets(GroupCommand<R> command, Outcome<R> outcome) {
        Object reply = outcome instanceof Outcome.Done<R> done ? done.value() : outcome;
        if (command instanceof OffsetCommit commit && reply instanceof OffsetCommit.Reply stored) {
            // A transaction may abort, so its offsets must not replace the earlier ones.
            ReaderId group = commit.transaction().isPresent() ? ReaderId.ANONYMOUS : ReaderId.of(commit.groupId());
            for (int index = 0; index < commit.offsets().size(); index++) {
                OffsetCommit.PartitionOffset offset = commit.offsets().get(index);
                if (stored.partitions().get(index).error().isEmpty()) {
                    positions.addCommitted(group, offset.partition(), offset.offset());
                }
            }
            if (commit.generationId() < 0 && commit.transaction().isEmpty()) {
                positions.sendNow();
            }
        } else if (command instanceof SkipRecords skip && reply instanceof SkipRecords.Reply stored) {
            positions.addCommitted(ReaderId.of(skip.groupId()), skip.partition(), stored.offset());
        }
        return outcome;
    }

    @Override
    public void onShareOffsetReset(String groupId, TopicPartition partition, long offset) {
        positions.addCommitted(ReaderId.of(groupId), partition, offset);
        positions.sendNow();
    }

    private Optional<CoordinatorShard<GroupEvent>> shardOf(String groupId) {
        Optional<TopicRegistration> topic = cluster.image().topic(InternalTopics.CONSUMER_OFFSETS);
        return topic.flatMap(registration -> shards.find(
                ShardHash.partitionOf(groupId, registration.partitions().size())));
    }

    @Override
    public Future<Outcome<ListGroups.Reply>> list(ListGroups command) {
        List<Future<Outcome<ListGroups.Reply>>> asked =
                shards.all().stream().map(shard -> shard.submit(command)).toList();
        return Future.all(asked).map(answers -> merge(answers.list()));
    }

    private static Outcome<ListGroups.Reply> merge(List<Outcome<ListGroups.Reply>> answers) {
        List<ListedGroup> groups = new ArrayList<>();
        for (Outcome<ListGroups.Reply> answer : answers) {
            if (answer instanceof Outcome.Done<ListGroups.Reply> done) {
                groups.addAll(done.value().groups());
            } else if (answer.error().reason() != Reason.NOT_COORDINATOR) {
                return answer;
            }
        }
        return Outcome.done(new ListGroups.Reply(groups));
    }
}
