package io.millrace.feature.mirror.runtime;

import io.millrace.common.InternalGroups;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.service.ShareStartOffsets;
import io.millrace.coordinator.group.service.ShareStateCopy;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteOffset;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.mirror.MirrorLink;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the committed offsets of the groups that this broker coordinates, whatever their type. Thread-safe because it has no state. */
final class LocalGroups {
    private static final int PARTITIONS_PER_COMMIT = 1_000;

    private static final Set<String> TYPES = Set.of("classic", "consumer", "share", "streams");

    /** The errors with which a group that has members rejects a commit from outside. */
    private static final Set<OperationError.Reason> HAS_MEMBERS = Set.of(
            OperationError.Reason.UNKNOWN_MEMBER_ID,
            OperationError.Reason.NON_EMPTY_GROUP,
            OperationError.Reason.ILLEGAL_GENERATION,
            OperationError.Reason.STALE_MEMBER_EPOCH,
            OperationError.Reason.REBALANCE_IN_PROGRESS);

    private final int nodeId;
    private final ClusterView cluster;
    private final GroupService groups;
    private final ShareStartOffsets shares;
    private final Optional<ShareStateCopy.Factory> shareStates;

    LocalGroups(
            int nodeId,
            ClusterView cluster,
            GroupService groups,
            ShareStartOffsets shares,
            Optional<ShareStateCopy.Factory> shareStates) {
        this.nodeId = nodeId;
        this.cluster = cluster;
        this.groups = groups.internal();
        this.shares = shares;
        this.shareStates = shareStates;
    }

    /** Empty unless it is a share group, and this build serves those. */
    Optional<ShareStateSync> statesOf(RemoteGroup group) {
        return shareStates
                .filter(copies -> group.isShare())
                .map(copies -> new ShareStateSync(group.id(), copies.of(group.id())));
    }

    private List<PartitionRegistration> offsetsPartitions() {
        return cluster.image()
                .topic(InternalTopics.CONSUMER_OFFSETS)
                .map(TopicRegistration::partitions)
                .orElse(List.of());
    }

    /** How many partitions of the offsets topic this broker leads. */
    int ledPartitions() {
        return (int) offsetsPartitions().stream()
                .filter(partition -> partition.leader() == nodeId)
                .count();
    }

    /** A DLQ's resolved records belong to that topic, whatever the filter. A running redrive must not also run on the mirror. */
    static boolean isMirrored(MirrorLink link, RemoteGroup group) {
        if (InternalGroups.contains(group.id())) {
            return group.id().equals(InternalGroups.RESOLVED_DEAD_LETTERS);
        }
        return TYPES.contains(group.kind()) && link.groups().matches(group.id());
    }

    /** The groups of a source that the link mirrors and that this broker coordinates. */
    List<RemoteGroup> mirroredHere(MirrorLink link, List<RemoteGroup> found) {
        List<PartitionRegistration> partitions = offsetsPartitions();
        return found.stream()
                .filter(group -> isMirrored(link, group))
                .filter(group -> !partitions.isEmpty()
                        && partitions
                                        .get(ShardHash.partitionOf(group.id(), partitions.size()))
                                        .leader()
                                == nodeId)
                .toList();
    }

    /** The groups that exist on this broker. */
    Future<List<RemoteGroup>> list() {
        return groups.list(new ListGroups(Set.of(), Set.of()))
                .compose(LocalGroups::require)
                .map(reply -> reply.groups().stream()
                        .map(group -> new RemoteGroup(
                                group.groupId(),
                                group.type().toLowerCase(Locale.ROOT),
                                Optional.of(!Set.of("Empty", "Dead").contains(group.state()))))
                        .toList());
    }

    /** The committed offsets of a group; none if it does not exist. Fails if they cannot be read. */
    Future<Map<TopicPartition, Long>> read(RemoteGroup group) {
        Future<Outcome<Map<TopicPartition, Long>>> read = group.isShare()
                ? shares.startOffsets(group.id())
                : groups.submit(group.id(), new OffsetFetch(group.id(), Optional.empty(), -1, false, Optional.empty()))
                        .map(outcome -> outcome.map(reply -> reply.offsets().stream()
                                .filter(committed -> committed.offset() >= 0)
                                .collect(Collectors.toMap(
                                        OffsetFetch.FetchedOffset::partition, OffsetFetch.FetchedOffset::offset))));
        return read.compose(outcome -> errorOf(outcome)
                        .filter(operationError -> operationError.reason() == OperationError.Reason.GROUP_ID_NOT_FOUND)
                        .isPresent()
                ? Future.succeededFuture(Map.of())
                : require(outcome));
    }

    /** Commits offsets. The result is false if the group has members, which own its offsets; any other error fails the future. */
    Future<Boolean> write(RemoteGroup group, Map<TopicPartition, RemoteOffset> offsets) {
        if (offsets.isEmpty()) {
            return Future.succeededFuture(true);
        }
        return (group.isShare() ? alterShareOffsets(group.id(), offsets) : commit(group.id(), offsets))
                .compose(error ->
                        error.isEmpty() || HAS_MEMBERS.contains(error.get().reason())
                                ? Future.succeededFuture(error.isEmpty())
                                : Future.failedFuture(new MirrorSourceException(
                                        EmbeddedMessage.asSentence(error.get().message()))));
    }

    private Future<Optional<OperationError>> alterShareOffsets(
            String group, Map<TopicPartition, RemoteOffset> offsets) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        offsets.forEach((partition, position) -> starts.put(partition, position.offset()));
        return shares.alter(group, starts).map(outcome -> firstError(outcome, errors -> errors.values().stream()));
    }

    private Future<Optional<OperationError>> commit(String group, Map<TopicPartition, RemoteOffset> offsets) {
        List<OffsetCommit.PartitionOffset> all = new ArrayList<>();
        offsets.forEach((partition, position) -> cluster.image()
                .topic(partition.topic())
                .ifPresent(topic -> all.add(new OffsetCommit.PartitionOffset(
                        topic.id(), partition, position.offset(), position.leaderEpoch(), position.metadata()))));
        Future<Optional<OperationError>> committed = Future.succeededFuture(Optional.empty());
        for (int from = 0; from < all.size(); from += PARTITIONS_PER_COMMIT) {
            List<OffsetCommit.PartitionOffset> some =
                    all.subList(from, Math.min(all.size(), from + PARTITIONS_PER_COMMIT));
            OffsetCommit commit = new OffsetCommit(group, "", Optional.empty(), -1, Optional.empty(), true, some);
            committed = committed.compose(before -> groups.submit(group, commit)
                    .map(outcome -> before.or(() -> firstError(
                            outcome, reply -> reply.partitions().stream().map(OffsetCommit.PartitionResult::error)))));
        }
        return committed;
    }

    private static <T> Optional<OperationError> firstError(
            Outcome<T> outcome, Function<T, Stream<Optional<OperationError>>> ofPartitions) {
        return outcome instanceof Outcome.Done<T> done
                ? ofPartitions.apply(done.value()).flatMap(Optional::stream).findFirst()
                : errorOf(outcome);
    }

    private static Optional<OperationError> errorOf(Outcome<?> outcome) {
        return outcome instanceof Outcome.Refused<?> refused ? Optional.of(refused.error()) : Optional.empty();
    }

    /** The value of an outcome, or a failure with its error message. */
    static <T> Future<T> require(Outcome<T> outcome) {
        return outcome instanceof Outcome.Done<T> done
                ? Future.succeededFuture(done.value())
                : Future.failedFuture(new MirrorSourceException(EmbeddedMessage.asSentence(
                        errorOf(outcome).orElseThrow().message())));
    }
}
