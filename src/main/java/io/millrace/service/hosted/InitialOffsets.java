package io.millrace.service.hosted;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.OffsetFetch.FetchedOffset;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.millrace.service.hosted.ConsumerSettings.OffsetReset;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Determines a consumer's initial position in each partition, from the committed offset or the reset policy. Owned by
 * the hub's context.
 *
 * <p>The {@code latest} policy means the end offset at the time of assignment, so records produced before the first
 * poll are consumed.
 */
final class InitialOffsets {
    private final String groupId;
    private final ConsumerSettings settings;
    private final GroupService groups;
    private final BiFunction<PartitionRef, OffsetQuery, Future<Outcome<Long>>> offsets;
    /**
     * For the {@code latest} policy: the end offsets of partitions that had no committed offset when they were
     * assigned.
     */
    private final Map<TopicIdPartition, Long> endOffsets = new HashMap<>();
    /**
     * Partitions whose position is out of range. The reset policy applies to them regardless of the committed offset.
     */
    private final Set<TopicIdPartition> outOfRange = new HashSet<>();

    private Future<Void> pendingLookups = Future.succeededFuture();

    InitialOffsets(
            String groupId,
            ConsumerSettings settings,
            GroupService groups,
            BiFunction<PartitionRef, OffsetQuery, Future<Outcome<Long>>> offsets) {
        this.groupId = groupId;
        this.settings = settings;
        this.groups = groups;
        this.offsets = offsets;
    }

    /** Looks up the end offsets of newly assigned partitions. Returns true if it found any new ones. */
    Future<Boolean> resolveEndOffsets(Collection<TopicIdPartition> got) {
        List<TopicIdPartition> unknown =
                got.stream().filter(place -> !endOffsets.containsKey(place)).toList();
        if (settings.reset() != OffsetReset.LATEST || unknown.isEmpty()) {
            return Future.succeededFuture(false);
        }
        int before = endOffsets.size();
        Future<Void> looked = pendingLookups
                .transform(earlier -> fetch(unknown))
                .compose(committed -> {
                    List<Future<?>> found = new ArrayList<>();
                    for (int index = 0; index < unknown.size(); index++) {
                        TopicIdPartition place = unknown.get(index);
                        FetchedOffset position = committed.get(index);
                        if (position.offset() < 0 && position.error().isEmpty()) {
                            found.add(find(place, false).onSuccess(end -> endOffsets.put(place, end)));
                        }
                    }
                    return Future.join(found).mapEmpty();
                });
        pendingLookups = looked;
        return looked.map(done -> endOffsets.size() > before);
    }

    /** Completes when all lookups have finished, successfully or not. */
    Future<Void> awaitLookups() {
        return pendingLookups.otherwiseEmpty();
    }

    /** Returns the end offsets found for partitions without a committed offset. */
    Map<TopicIdPartition, Long> endOffsets() {
        return Map.copyOf(endOffsets);
    }

    /** Returns the initial offset of each partition, omitting those with a pending transactional offset commit. */
    Future<Map<TopicIdPartition, Long>> find(List<TopicIdPartition> places) {
        return pendingLookups.transform(looked -> fetch(places)).compose(committed -> {
            Map<TopicIdPartition, Long> found = new HashMap<>();
            List<Future<?>> asked = new ArrayList<>();
            for (int index = 0; index < places.size(); index++) {
                TopicIdPartition place = places.get(index);
                FetchedOffset position = committed.get(index);
                if (position.error().isEmpty()) {
                    asked.add(begin(place, position.offset()).onSuccess(offset -> found.put(place, offset)));
                } else if (position.error().get().reason() != OperationError.Reason.UNSTABLE_OFFSET_COMMIT) {
                    throw new ConsumerException(position.error().get());
                }
            }
            return Future.join(asked).map(found);
        });
    }

    private Future<List<FetchedOffset>> fetch(List<TopicIdPartition> places) {
        List<TopicPartition> wanted =
                places.stream().map(TopicIdPartition::name).toList();
        return groups.submit(groupId, new OffsetFetch(groupId, Optional.empty(), -1, true, Optional.of(wanted)))
                .map(outcome -> ConsumerException.valueOf(outcome).offsets());
    }

    private Future<Long> begin(TopicIdPartition place, long committed) {
        if (committed >= 0 && !outOfRange.contains(place)) {
            return Future.succeededFuture(committed);
        }
        if (settings.reset() == OffsetReset.NONE) {
            throw new ConsumerException(
                    Reason.NO_OFFSET_FOR_PARTITION,
                    "Undefined offset with no reset policy for partition " + place.topic() + "-" + place.partition()
                            + ": "
                            + (committed < 0
                                    ? "the group has no committed offset"
                                    : "the committed offset is out of range")
                            + ". Seek to an offset, or create a consumer with auto.offset.reset set to earliest or latest.");
        }
        Long end = endOffsets.get(place);
        return end != null ? Future.succeededFuture(end) : find(place, settings.reset() == OffsetReset.EARLIEST);
    }

    /** Returns a partition's earliest or latest offset. */
    Future<Long> find(TopicIdPartition place, boolean beginning) {
        OffsetQuery query = beginning ? new OffsetQuery.Earliest() : new OffsetQuery.Latest(settings.isolation());
        return offsets.apply(new PartitionRef(place.topicId(), place.topic(), place.partition(), -1), query)
                .map((Outcome<Long> outcome) -> ConsumerException.valueOf(outcome));
    }

    /** Records that the position in this partition is out of range. */
    void markOutOfRange(TopicIdPartition place) {
        endOffsets.remove(place);
        outOfRange.add(place);
    }

    /** Records that the consumer has a position in this partition. */
    void markPositioned(TopicIdPartition place) {
        outOfRange.remove(place);
    }

    /** Records committed offsets, which take precedence over the stored end offsets. */
    void committed(List<OffsetCommit.PartitionOffset> positions) {
        positions.forEach(position -> endOffsets.remove(new TopicIdPartition(
                position.topicId(),
                position.partition().topic(),
                position.partition().partition())));
    }

    /** Drops the partitions that are no longer assigned. */
    void retain(Set<TopicIdPartition> assigned) {
        endOffsets.keySet().retainAll(assigned);
        outOfRange.retainAll(assigned);
    }

    /** Returns the state that another broker needs to start at the same offsets. */
    JsonArray snapshot() {
        JsonArray note = new JsonArray();
        endOffsets.forEach((place, end) -> note.add(new JsonObject()
                .put("id", place.topicId().toString())
                .put("topic", place.topic())
                .put("partition", place.partition())
                .put("end", end)));
        return note;
    }

    /** Restores the state from a snapshot. */
    void restore(JsonArray snapshot) {
        snapshot.forEach(each -> {
            JsonObject place = (JsonObject) each;
            TopicId.parse(place.getString("id"))
                    .ifPresent(id -> endOffsets.put(
                            new TopicIdPartition(id, place.getString("topic"), place.getInteger("partition")),
                            place.getLong("end")));
        });
    }
}
