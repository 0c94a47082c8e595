package io.millrace.service.consume;

import io.millrace.common.InternalGroups;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.SkipRecords;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.service.Permissions;
import io.millrace.service.Steps;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Admits readers to topics and groups, and keeps the committed offsets of the groups whose clients acknowledge a stream.
 * Offsets can only be used on the group's coordinator. Thread-safe because it has no mutable state.
 */
public record ConsumeService(ClusterView cluster, GroupService groups, OffsetFinder offsets, Resets resets) {
    private static final int MAX_CONCURRENT_COMMITS = 64;

    /** Finds an offset in each of a topic's partitions, on whichever broker leads it. */
    @FunctionalInterface
    public interface OffsetFinder {
        Future<Map<Integer, Long>> find(TopicRegistration topic, Collection<Integer> partitions, OffsetQuery query);
    }

    /** Returns a topic that the caller may read now. Long reads repeat the call, because ACLs and topics change. */
    public Outcome<TopicRegistration> admit(Permissions caller, String topic) {
        Optional<OperationError> denial = caller.denial(Operation.READ, ResourceKind.TOPIC, topic);
        if (denial.isPresent()) {
            return new Outcome.Refused<>(denial.get());
        }
        if (resets.isInProgress()) {
            return Outcome.refused(Reason.NODE_NOT_AVAILABLE, "The test broker is being reset. Retry shortly.");
        }
        return cluster.image()
                .topic(topic)
                .map(Outcome::done)
                .orElseGet(() -> Outcome.refused(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION,
                        "Topic '" + topic + "' does not exist. Check the name against the list of topics."));
    }

    /** Like {@link #admit(Permissions, String)}, for a reader that changes the state of a group. */
    public Outcome<TopicRegistration> admit(Permissions caller, String topic, String groupId) {
        return caller.denial(Operation.READ, ResourceKind.GROUP, groupId)
                .or(() -> InternalGroups.changeError(groupId))
                .<Outcome<TopicRegistration>>map(Outcome.Refused::new)
                .orElseGet(() -> admit(caller, topic));
    }

    /** Returns a group's committed offsets by partition. */
    private Future<Outcome<Map<Integer, Long>>> committed(String groupId, TopicRegistration topic) {
        return fetch(groupId, topic).map(outcome -> outcome.flatMap(ConsumeService::byPartition));
    }

    private Future<Outcome<OffsetFetch.Reply>> fetch(String groupId, TopicRegistration topic) {
        List<TopicPartition> partitions = topic.partitions().stream()
                .map(each -> new TopicPartition(topic.name(), each.partition()))
                .toList();
        return groups.submit(groupId, new OffsetFetch(groupId, Optional.empty(), -1, false, Optional.of(partitions)));
    }

    private static Outcome<Map<Integer, Long>> byPartition(OffsetFetch.Reply reply) {
        Map<Integer, Long> committed = new TreeMap<>();
        for (OffsetFetch.FetchedOffset each : reply.offsets()) {
            if (each.error().isPresent()) {
                return new Outcome.Refused<>(each.error().get());
            }
            if (each.offset() >= 0) {
                committed.put(each.partition().partition(), each.offset());
            }
        }
        return Outcome.done(committed);
    }

    /**
     * Returns the offsets at which a group's streams start in all partitions. Missing ones are committed first, so that no later
     * member starts after unacknowledged records. Those of other consumers are claimed.
     *
     * @param fromLatest applies only if the group has no offset in the topic, and therefore not to added partitions
     * @param takeOver whether to claim a group whose offsets other consumers have committed
     */
    public Future<Outcome<Map<Integer, Long>>> start(
            String groupId, TopicRegistration topic, boolean fromLatest, boolean takeOver) {
        return groups.submit(groupId, new ViewGroups(List.of(groupId))).compose(found -> {
            if (found instanceof Outcome.Refused<?> refused && refused.error().reason() != Reason.GROUP_ID_NOT_FOUND) {
                return Future.succeededFuture(found.propagate());
            }
            if (!takeOver
                    && found instanceof Outcome.Done<ViewGroups.Reply> done
                    && belongsToOthers(done.value().groups().get(0), topic)) {
                return Future.succeededFuture(Outcome.refused(
                        Reason.INVALID_REQUEST,
                        "Group '" + groupId + "' has offsets that other consumers or a reset have committed. Those"
                                + " consumers would miss the records that the stream commits. Give the stream a group"
                                + " of its own, or add take_over=true."));
            }
            return claim(groupId, topic, fromLatest);
        });
    }

    /** Members are either streams, or make the claim fail. Other topics count only until the group has offsets in this one. */
    private static boolean belongsToOthers(ViewGroups.GroupView group, TopicRegistration topic) {
        List<ViewGroups.PartitionView> committed = group.partitions().stream()
                .filter(each -> each.committed().isPresent())
                .toList();
        List<ViewGroups.PartitionView> here = committed.stream()
                .filter(each -> each.partition().topic().equals(topic.name()))
                .toList();
        return group.members().isEmpty()
                && (here.isEmpty() ? committed : here)
                        .stream()
                                .flatMap(each -> each.committed().stream())
                                .anyMatch(offset -> !offset.metadata().equals(SkipRecords.STREAM_METADATA));
    }

    private Future<Outcome<Map<Integer, Long>>> claim(String groupId, TopicRegistration topic, boolean fromLatest) {
        return fetch(groupId, topic)
                .compose(Steps.ifDone(stored -> byPartition(stored)
                        .fold(
                                committed -> {
                                    OffsetQuery query = fromLatest && committed.isEmpty()
                                            ? new OffsetQuery.Latest(FetchIsolation.LAST_STABLE_OFFSET)
                                            : new OffsetQuery.Earliest();
                                    List<Integer> missing = IntStream.range(
                                                    0, topic.partitions().size())
                                            .filter(partition -> !committed.containsKey(partition))
                                            .boxed()
                                            .toList();
                                    return offsets.find(topic, missing, query).compose(found -> {
                                        Map<Integer, Long> claims = new TreeMap<>(found);
                                        // One offset is always claimed, because that fails if the group has other kinds
                                        // of members.
                                        stored.offsets().stream()
                                                .filter(each -> each.partition().partition() == 0
                                                        || !each.metadata().equals(SkipRecords.STREAM_METADATA))
                                                .forEach(each -> claims.putIfAbsent(
                                                        each.partition().partition(), each.offset()));
                                        return store(
                                                groupId,
                                                topic,
                                                claims.entrySet().iterator(),
                                                SkipRecords.Cause.STREAM_START);
                                    });
                                },
                                error -> Future.succeededFuture(new Outcome.Refused<>(error)))));
    }

    /** Moves a group's offsets forward to the positions of an event, and returns all of them. */
    public Future<Outcome<Map<Integer, Long>>> commit(
            String groupId, TopicRegistration topic, Map<Integer, Long> positions) {
        return committed(groupId, topic).compose(Steps.ifDone(committed -> {
            if (!committed.keySet().containsAll(positions.keySet())) {
                return conflict("Group '" + groupId + "' has not streamed these partitions of topic '" + topic.name()
                        + "'. Open the stream with the group parameter.");
            }
            Map<Integer, Long> advanced = new TreeMap<>(positions);
            advanced.entrySet()
                    .removeIf(position -> position.getValue() <= committed.getOrDefault(position.getKey(), 0L));
            return offsets.find(topic, advanced.keySet(), new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                    .compose(ends -> {
                        for (Map.Entry<Integer, Long> position : advanced.entrySet()) {
                            if (position.getValue() > ends.getOrDefault(position.getKey(), 0L)) {
                                return conflict("Offset " + position.getValue() + " is beyond the end of "
                                        + topic.name() + "-" + position.getKey() + ".");
                            }
                        }
                        return store(groupId, topic, advanced.entrySet().iterator(), SkipRecords.Cause.STREAM_COMMIT);
                    });
        }));
    }

    private static Future<Outcome<Map<Integer, Long>>> conflict(String cause) {
        return Future.succeededFuture(Outcome.refused(Reason.ILLEGAL_GENERATION, cause + " Nothing was committed."));
    }

    private Future<Outcome<Map<Integer, Long>>> store(
            String groupId,
            TopicRegistration topic,
            Iterator<Map.Entry<Integer, Long>> positions,
            SkipRecords.Cause cause) {
        if (!positions.hasNext()) {
            return committed(groupId, topic);
        }
        List<Future<Outcome<SkipRecords.Reply>>> sent = new ArrayList<>();
        while (positions.hasNext() && sent.size() < MAX_CONCURRENT_COMMITS) {
            Map.Entry<Integer, Long> position = positions.next();
            TopicPartition partition = new TopicPartition(topic.name(), position.getKey());
            sent.add(groups.submit(
                    groupId, new SkipRecords(groupId, topic.id(), partition, position.getValue(), cause)));
        }
        return Future.join(sent)
                .compose(done -> sent.stream()
                        .map(Future::result)
                        .filter(Outcome.Refused.class::isInstance)
                        .findFirst()
                        .map(failed -> Future.succeededFuture(failed.<Map<Integer, Long>>propagate()))
                        .orElseGet(() -> store(groupId, topic, positions, cause)));
    }
}
