package io.millrace.feature.schedules.http;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.Operation.WRITE;

import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.feature.schedules.runtime.ScheduleQueries.Position;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Lists schedule topics, and lists and cancels their pending records. Any broker accepts a request, and combines the
 * responses that {@link LeaderRequests} gives on the leaders. Thread-safe because it has no mutable state.
 */
public final class ScheduleResource {
    private static final long TIMEOUT_MS = 12_000;
    private static final int OK = 200;

    private final ClusterView cluster;
    private final ForwardedRequests forwarded;
    private final ScatterGather brokers;

    public ScheduleResource(ClusterView cluster, ForwardedRequests forwarded, ScatterGather brokers) {
        this.cluster = cluster;
        this.forwarded = forwarded;
        this.brokers = brokers;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get("/admin/schedules", CHECKED_BY_RESOURCE, this::topics)
                .get("/admin/schedules/{topic}", onTopic(READ), this::records, "from", "to", "id", "cursor", "limit")
                .delete("/admin/schedules/{topic}", onTopic(WRITE), this::cancelId, "id")
                .delete("/admin/schedules/{topic}/{partition}/{offset}", onTopic(WRITE), this::cancelOffset);
    }

    private Future<ApiReply> topics(ApiRequest request) {
        List<TopicRegistration> topics = cluster.image().topicsByName().values().stream()
                .filter(topic -> ScheduleSettings.isEnabled(topic.overrides())
                        && request.permissions().canSeeTopic(topic.name()))
                .sorted(Comparator.comparing(TopicRegistration::name))
                .toList();
        List<Integer> leaders = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(PartitionRegistration::hasLeader)
                .map(PartitionRegistration::leader)
                .distinct()
                .sorted()
                .toList();
        return brokers.query(LeaderRequests.STATUS, request, leaders).map(responses -> {
            Map<String, List<JsonObject>> byTopic =
                    responses.results().stream().collect(Collectors.groupingBy(status -> status.getString("topic")));
            List<JsonObject> summaries = topics.stream()
                    .map(topic -> summary(topic, byTopic.getOrDefault(topic.name(), List.of()), request))
                    .toList();
            return ApiReply.json(new JsonObject()
                    .put("schedules", new JsonArray(summaries))
                    .put("unanswered", responses.unresponsive()));
        });
    }

    /** Errors can name the target and the DLQ, which the caller must be allowed to see. */
    private static JsonObject summary(TopicRegistration topic, List<JsonObject> partitions, ApiRequest request) {
        String target = ScheduleSettings.targetOf(topic.overrides());
        boolean seesTarget = request.permissions().canSeeTopic(target);
        long loaded = partitions.stream()
                .filter(status -> !status.getBoolean("loading"))
                .map(status -> status.getInteger("partition"))
                .distinct()
                .count();
        return new JsonObject()
                .put("topic", topic.name())
                .put("target", seesTarget ? target : null)
                .put("partitions", topic.partitions().size())
                .put("complete", loaded == topic.partitions().size())
                .put(
                        "pending",
                        partitions.stream()
                                .mapToLong(status -> status.getLong("pending"))
                                .sum())
                .put(
                        "next_due_ms",
                        partitions.stream()
                                .map(status -> status.getLong("next_due_ms"))
                                .filter(Objects::nonNull)
                                .min(Long::compare)
                                .orElse(null))
                .put(
                        "overdue_ms",
                        partitions.stream()
                                .mapToLong(status -> status.getLong("overdue_ms"))
                                .max()
                                .orElse(0))
                .put(
                        "error",
                        partitions.stream()
                                .map(status -> status.getString("error"))
                                .filter(Objects::nonNull)
                                .findFirst()
                                .map(error -> seesTarget ? error : "Records cannot be delivered to the target topic.")
                                .orElse(null));
    }

    private Future<ApiReply> records(ApiRequest request) {
        int limit = LeaderRequests.selection(request).limit() - 1;
        TopicRegistration topic = LeaderRequests.topic(cluster, request);
        return fromLeaders(topic, topic.partitions(), LeaderRequests.LIST, request, records -> {
            records.sort(Comparator.comparing(ScheduleResource::position, Position.ORDER));
            Position next = records.size() > limit ? position(records.get(limit)) : null;
            return ApiReply.json(new JsonObject()
                    .put("records", new JsonArray(records.subList(0, Math.min(limit, records.size()))))
                    .put("cursor", next == null ? null : next.dueMs() + ":" + next.partition() + ":" + next.offset()));
        });
    }

    private static Position position(JsonObject record) {
        return new Position(record.getLong("due_ms"), record.getInteger("partition"), record.getLong("offset"));
    }

    private Future<ApiReply> cancelId(ApiRequest request) {
        String id = request.queryParameter("id")
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER, "Specify the schedule-id to cancel with ?id=."));
        TopicRegistration topic = LeaderRequests.topic(cluster, request);
        return fromLeaders(
                topic,
                topic.partitions(),
                LeaderRequests.CANCEL,
                request,
                canceled -> canceled(canceled, "with ID '" + id + "' in " + topic.name()));
    }

    private Future<ApiReply> cancelOffset(ApiRequest request) {
        long offset = LeaderRequests.offset(request);
        int number = request.pathNumber("partition", ProblemCode.PARTITION_NOT_FOUND);
        TopicRegistration topic = LeaderRequests.topic(cluster, request);
        PartitionRegistration partition = topic.partition(number)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.PARTITION_NOT_FOUND,
                        "Partition " + number + " of topic '" + topic.name() + "' does not exist."));
        return fromLeaders(
                topic,
                List.of(partition),
                LeaderRequests.CANCEL,
                request,
                canceled -> canceled(canceled, "at offset " + offset + " of " + topic.name() + "-" + number));
    }

    private static ApiReply canceled(List<JsonObject> records, String place) {
        if (records.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.SCHEDULED_RECORD_NOT_FOUND,
                    "No record is pending " + place + ". It may have been delivered, canceled or replaced.");
        }
        return ApiReply.json(new JsonObject().put("canceled", new JsonArray(records)));
    }

    /** Fails unless every leader responds, because a partial result would look like a complete one. */
    private Future<ApiReply> fromLeaders(
            TopicRegistration topic,
            List<PartitionRegistration> partitions,
            String handler,
            ApiRequest request,
            Function<List<JsonObject>, ApiReply> combine) {
        partitions.forEach(partition -> Problems.throwIfPresent(partition.noLeaderError(topic.name())));
        Map<Integer, String> byLeader = partitions.stream()
                .collect(Collectors.groupingBy(
                        PartitionRegistration::leader,
                        Collectors.mapping(
                                partition -> Integer.toString(partition.partition()), Collectors.joining(","))));
        List<Future<ApiReply>> replies = byLeader.entrySet().stream()
                .map(leader -> forwarded.onNode(
                        leader.getKey(),
                        handler,
                        request.withQuery(LeaderRequests.PARTITIONS, leader.getValue()),
                        TIMEOUT_MS))
                .toList();
        return Future.all(replies).map(all -> {
            List<JsonObject> records = new ArrayList<>();
            for (Future<ApiReply> reply : replies) {
                if (reply.result().status() != OK) {
                    return reply.result();
                }
                reply.result().body().toJsonArray().forEach(record -> records.add((JsonObject) record));
            }
            return combine.apply(records);
        });
    }
}
