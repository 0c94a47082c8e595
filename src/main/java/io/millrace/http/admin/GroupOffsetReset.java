package io.millrace.http.admin;

import static io.millrace.http.BodySchema.listOf;
import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.oneOf;
import static io.millrace.http.BodySchema.text;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.text.StreamsInternalTopics;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.command.OffsetFetch.FetchedOffset;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.BodySchema;
import io.millrace.http.CallerPermissions;
import io.millrace.http.JsonFields;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Resets a group's committed offsets: to the earliest or latest offset, to an offset or a timestamp, or by a relative
 * shift. The plan is shown first. A group with members is rejected, because they would continue from their current
 * positions. Thread-safe because it has no mutable state.
 */
public final class GroupOffsetReset {
    static final BodySchema BODY = object().withRequired("topic", text())
            .with("partitions", listOf(number()))
            .withRequired("to", oneOf("earliest", "latest", "offset", "timestamp", "shift"))
            .with("offset", number())
            .with("by", number())
            .with("timestamp", number());

    private final GroupService groups;
    private final GroupDescriptions descriptions;
    private final RoutedOffsets offsets;
    private final ClusterView cluster;

    /**
     * Creates the handler.
     *
     * @param groups rejects commits if the broker's HTTP API is read-only
     */
    public GroupOffsetReset(
            GroupService groups, GroupDescriptions descriptions, RoutedOffsets offsets, ClusterView cluster) {
        this.groups = groups;
        this.descriptions = descriptions;
        this.offsets = offsets;
        this.cluster = cluster;
    }

    private record OffsetChange(TopicRegistration topic, int partition, long offset) {
        TopicPartition topicPartition() {
            return new TopicPartition(topic.name(), partition);
        }
    }

    /**
     * Expects a body such as {@code {"topic": "t", "partitions": [0], "to": "earliest"}}. Omitting the partitions
     * selects all.
     */
    Future<ApiReply> reset(ApiRequest request) {
        String groupId = request.pathParameter("group");
        boolean dryRun = request.queryFlag("dry_run");
        JsonFields body = request.json();
        TopicRegistration topic = topic(body.requiredText("topic"), request.permissions());
        List<Integer> partitions = partitions(topic, body.numbers("partitions"));
        String to = body.requiredText("to");
        Optional<Long> offset = body.number("offset", 0, Long.MAX_VALUE);
        Optional<Long> timestamp = body.number("timestamp", 0, Long.MAX_VALUE);
        Optional<Long> by = body.number("by", -Long.MAX_VALUE, Long.MAX_VALUE);
        body.rejectUnknownFields();
        List<Future<OffsetChange>> found = new ArrayList<>();
        for (int partition : partitions) {
            PartitionRef place = new PartitionRef(topic.id(), topic.name(), partition, -1);
            Future<Long> target = to.equals("shift")
                    ? shifted(groupId, place, required(by, "by"))
                    : target(place, to, offset, timestamp);
            found.add(target.map(there -> new OffsetChange(topic, partition, there)));
        }
        boolean first = isDryRunWithoutCoordinator(request);
        Future<Void> idle = first ? Future.succeededFuture() : requireNoMembers(groupId, request.permissions());
        return idle.compose(none -> Future.all(found)).compose(all -> {
            List<OffsetChange> moves = all.list();
            Future<List<Long>> present = first
                    ? Future.succeededFuture(Collections.nCopies(moves.size(), OffsetFetch.NO_OFFSET))
                    : committed(groupId, moves);
            return present.compose(before -> (dryRun ? Future.<Void>succeededFuture() : commit(groupId, moves))
                    .map(done -> ApiReply.json(new JsonObject()
                            .put("dry_run", dryRun)
                            .put("group_id", groupId)
                            .put("positions", offsetsJson(before, moves))
                            .put("states", new JsonArray(stateTopics(groupId, request.permissions()))))));
        });
    }

    /**
     * Returns whether this is a dry run in a cluster that has never had a group and therefore has no group coordinator.
     */
    boolean isDryRunWithoutCoordinator(ApiRequest request) {
        return request.queryFlag("dry_run")
                && cluster.image().topic(InternalTopics.CONSUMER_OFFSETS).isEmpty();
    }

    /** A group that does not exist has no members, and is created with these offsets. */
    private Future<Void> requireNoMembers(String groupId, CallerPermissions callerPermissions) {
        return descriptions
                .requireEmpty(groupId, callerPermissions)
                .<Void>mapEmpty()
                .recover(failure -> {
                    boolean absent = failure instanceof RequestRejectedException refused
                            && refused.problem().code() == ProblemCode.GROUP_NOT_FOUND;
                    return absent ? Future.succeededFuture() : Future.failedFuture(failure);
                });
    }

    /** Returns the group's current committed offsets. */
    private Future<List<Long>> committed(String groupId, List<OffsetChange> moves) {
        return committedAt(
                groupId, moves.stream().map(OffsetChange::topicPartition).toList());
    }

    private Future<List<Long>> committedAt(String groupId, List<TopicPartition> places) {
        return groups.submit(groupId, new OffsetFetch(groupId, Optional.empty(), -1, false, Optional.of(places)))
                .map(outcome -> Problems.valueOf(outcome).offsets().stream()
                        .map(FetchedOffset::offset)
                        .toList());
    }

    private TopicRegistration topic(String name, CallerPermissions callerPermissions) {
        callerPermissions.require(RoutePermission.onTopic(Operation.READ, name));
        return cluster.image()
                .topic(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist."));
    }

    private static List<Integer> partitions(TopicRegistration topic, List<Integer> chosen) {
        int count = topic.partitions().size();
        for (int partition : chosen) {
            if (partition < 0 || partition >= count) {
                throw new RequestRejectedException(
                        ProblemCode.PARTITION_NOT_FOUND,
                        "Partition " + partition + " of topic '" + topic.name()
                                + "' does not exist. The partition count is " + count + ".");
            }
        }
        return chosen.isEmpty()
                ? topic.partitions().stream().map(each -> each.partition()).toList()
                : chosen;
    }

    private Future<Long> target(PartitionRef place, String to, Optional<Long> offset, Optional<Long> timestamp) {
        OffsetQuery latest = new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK);
        return switch (to) {
            case "earliest" -> offsets.find(place, new OffsetQuery.Earliest()).map(Problems::valueOf);
            case "latest" -> offsets.find(place, latest).map(Problems::valueOf);
            case "offset" -> clamp(place, latest, required(offset, "offset"));
            case "timestamp" ->
                offsets.find(
                                place,
                                new OffsetQuery.AtTimestamp(
                                        required(timestamp, "timestamp"), FetchIsolation.HIGH_WATERMARK))
                        .compose(at ->
                                Problems.valueOf(at) >= 0 ? Future.succeededFuture(at) : offsets.find(place, latest))
                        .map(Problems::valueOf);
            default ->
                throw new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE,
                        "Invalid value '" + to
                                + "' for the field 'to'. Valid values: earliest, latest, offset, timestamp, shift.");
        };
    }

    /** Returns the committed offset shifted by {@code by}, which may be negative. */
    private Future<Long> shifted(String groupId, PartitionRef place, long by) {
        TopicPartition partition = new TopicPartition(place.topic(), place.partition());
        return committedAt(groupId, List.of(partition)).compose(found -> {
            long now = found.get(0);
            if (now == OffsetFetch.NO_OFFSET) {
                throw new RequestRejectedException(
                        ProblemCode.ILLEGAL_STATE,
                        "Group " + groupId + " has no committed offset to shift for " + partition + ".");
            }
            long wanted = by > 0 && now > Long.MAX_VALUE - by ? Long.MAX_VALUE : Math.max(0, now + by);
            return clamp(place, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK), wanted);
        });
    }

    private static long required(Optional<Long> value, String name) {
        return value.orElseThrow(() -> new RequestRejectedException(
                ProblemCode.UNPROCESSABLE, "The field '" + name + "' is missing from the request body."));
    }

    /** Clamps an offset to the readable range of the log. */
    private Future<Long> clamp(PartitionRef place, OffsetQuery latest, long wanted) {
        return offsets.find(place, new OffsetQuery.Earliest())
                .compose(first -> offsets.find(place, latest)
                        .map(end -> Math.max(Problems.valueOf(first), Math.min(Problems.valueOf(end), wanted))));
    }

    private Future<Void> commit(String groupId, List<OffsetChange> moves) {
        List<OffsetCommit.PartitionOffset> positions = moves.stream()
                .map(move -> new OffsetCommit.PartitionOffset(
                        move.topic().id(), move.topicPartition(), move.offset(), -1, ""))
                .toList();
        OffsetCommit command = new OffsetCommit(groupId, "", Optional.empty(), -1, Optional.empty(), true, positions);
        return groups.submit(groupId, command).map(outcome -> {
            if (outcome instanceof Outcome.Refused<OffsetCommit.Reply> refused
                    && refused.error().reason() == OperationError.Reason.UNKNOWN_MEMBER_ID) {
                throw new RequestRejectedException(
                        GroupDescriptions.notEmptyError(groupId)); // A member has joined in the meantime.
            }
            Problems.valueOf(outcome).partitions().stream()
                    .flatMap(stored -> stored.error().stream())
                    .findFirst()
                    .ifPresent(operationError -> {
                        Problem problem = Problems.of(operationError);
                        throw new RequestRejectedException(problem);
                    });
            return null;
        });
    }

    /** Renders each new offset with the previous one, which is null if there was none. */
    private static JsonArray offsetsJson(List<Long> before, List<OffsetChange> moves) {
        JsonArray positions = new JsonArray();
        for (int index = 0; index < moves.size(); index++) {
            OffsetChange move = moves.get(index);
            long now = before.get(index);
            positions.add(new JsonObject()
                    .put("topic", move.topic().name())
                    .put("partition", move.partition())
                    .put("before", now == OffsetFetch.NO_OFFSET ? null : now)
                    .put("offset", move.offset()));
        }
        return positions;
    }

    /** Returns the topics that hold a Kafka Streams application's state, which a reset does not change. */
    private List<String> stateTopics(String groupId, CallerPermissions callerPermissions) {
        return StreamsInternalTopics.of(
                groupId,
                cluster.image().topicsByName().keySet().stream()
                        .filter(callerPermissions::canSeeTopic)
                        .toList());
    }
}
