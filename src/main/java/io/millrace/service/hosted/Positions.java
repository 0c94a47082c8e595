package io.millrace.service.hosted;

import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.service.GroupService;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A consumer's position in each partition, and the commits of those positions. Owned by the hub's context. Invariant: a
 * position is the offset of the next record to deliver.
 *
 * <p>As in Kafka, auto-commit commits every position, including those set by a seek or by the reset policy, so that the
 * partition's next owner resumes there.
 */
public final class Positions {
    private final String groupId;
    private final ConsumerSettings settings;
    private final GroupMembership membership;
    private final GroupService groups;
    private final InitialOffsets initialOffsets;
    private final Map<TopicIdPartition, Long> next = new LinkedHashMap<>();

    /** The positions before the last response. Only the client's next request shows that it has processed that response. */
    private final Map<TopicIdPartition, Long> beforeResponse = new HashMap<>();

    private boolean uncommitted;

    Positions(
            String groupId,
            ConsumerSettings settings,
            GroupMembership membership,
            GroupService groups,
            InitialOffsets initialOffsets) {
        this.groupId = groupId;
        this.settings = settings;
        this.membership = membership;
        this.groups = groups;
        this.initialOffsets = initialOffsets;
    }

    public boolean isEmpty() {
        return next.isEmpty();
    }

    /** Returns a copy of the current positions. */
    public Map<TopicIdPartition, Long> copy() {
        return new LinkedHashMap<>(next);
    }

    /** Drops the positions of partitions that are no longer assigned. */
    void retain(Set<TopicIdPartition> assigned) {
        next.keySet().retainAll(assigned);
        beforeResponse.keySet().retainAll(assigned);
        initialOffsets.retain(assigned);
    }

    /**
     * Drops an out-of-range position. The reset policy then applies, even if the group has committed the same offset.
     */
    public void forget(TopicIdPartition place) {
        next.remove(place);
        beforeResponse.remove(place);
        initialOffsets.markOutOfRange(place);
    }

    /** Returns whether the position is still at this offset, and was neither dropped nor moved. */
    public boolean isAt(TopicIdPartition place, long offset) {
        Long position = next.get(place);
        return position != null && position == offset;
    }

    /** Moves the position past the records of a response. They are not committed until {@link #confirmResponse}. */
    public void deliver(TopicIdPartition place, long fromOffset, long nextOffset) {
        long first = beforeResponse.getOrDefault(place, fromOffset);
        move(place, nextOffset);
        beforeResponse.put(place, first);
    }

    /** Records that the client has processed the last response. */
    void confirmResponse() {
        uncommitted |= !beforeResponse.isEmpty();
        beforeResponse.clear();
    }

    /** Sets the position after a seek. */
    public void move(TopicIdPartition place, long offset) {
        beforeResponse.remove(place);
        next.put(place, offset);
        initialOffsets.markPositioned(place);
        uncommitted = true;
    }

    Future<Void> moveTo(TopicIdPartition place, boolean beginning) {
        return initialOffsets.find(place, beginning).map(offset -> {
            move(place, offset);
            return null;
        });
    }

    /** Initializes the positions of partitions that have none. */
    Future<Void> initializeMissing(Set<TopicIdPartition> assigned) {
        List<TopicIdPartition> missing =
                assigned.stream().filter(place -> !next.containsKey(place)).toList();
        if (missing.isEmpty()) {
            return Future.succeededFuture();
        }
        return initialOffsets.find(missing).map(found -> {
            found.forEach((place, offset) -> {
                if (!next.containsKey(place)) { // The client may have called seek in the meantime.
                    move(place, offset);
                }
            });
            return null;
        });
    }

    /**
     * If the consumer starts at the end of newly assigned partitions, looks up their end offsets and, with auto-commit, commits them. Returns true if any were found.
     */
    Future<Boolean> resolveEndOffsets(Set<TopicIdPartition> assigned) {
        List<TopicIdPartition> got =
                assigned.stream().filter(place -> !next.containsKey(place)).toList();
        return initialOffsets.resolveEndOffsets(got).compose(found -> {
            if (!found || !settings.autoCommit()) {
                return Future.succeededFuture(found);
            }
            uncommitted = true;
            return maybeAutoCommit().map(true);
        });
    }

    /** Returns the offsets to commit: all positions, and the initial offsets of partitions not read yet. */
    List<OffsetCommit.PartitionOffset> offsetsToCommit() {
        Map<TopicIdPartition, Long> all = new LinkedHashMap<>(initialOffsets.endOffsets());
        all.putAll(next);
        all.putAll(beforeResponse);
        return all.entrySet().stream()
                .map(entry -> toCommit(entry.getKey(), entry.getValue(), ""))
                .toList();
    }

    static OffsetCommit.PartitionOffset toCommit(TopicIdPartition place, long offset, String metadata) {
        return new OffsetCommit.PartitionOffset(place.topicId(), place.name(), offset, -1, metadata);
    }

    /** Commits the progress since the last commit, if auto-commit is enabled. */
    Future<Void> maybeAutoCommit() {
        return settings.autoCommit() && uncommitted ? commitAll() : Future.succeededFuture();
    }

    Future<Void> commitAll() {
        uncommitted = false;
        return commit(offsetsToCommit())
                .onFailure(lost ->
                        uncommitted = true); // A coordinator change must not make the consumer lose its position.
    }

    /** Commits client-specified offsets without changing the consumer's positions. */
    Future<Void> commit(List<OffsetCommit.PartitionOffset> what) {
        if (what.isEmpty()) {
            return Future.succeededFuture();
        }
        what.forEach(each -> beforeResponse.replace(
                new TopicIdPartition(
                        each.topicId(),
                        each.partition().topic(),
                        each.partition().partition()),
                each.offset()));
        boolean member = membership.joined();
        OffsetCommit command = new OffsetCommit(
                groupId,
                member ? membership.memberId() : "",
                Optional.empty(),
                member ? membership.epoch() : -1,
                Optional.empty(),
                true,
                what);
        return groups.submit(groupId, command).map(outcome -> {
            ConsumerException.valueOf(outcome).partitions().stream()
                    .flatMap(stored -> stored.error().stream())
                    .findFirst()
                    .ifPresent(operationError -> {
                        throw new ConsumerException(operationError);
                    });
            initialOffsets.committed(what);
            return null;
        });
    }
}
