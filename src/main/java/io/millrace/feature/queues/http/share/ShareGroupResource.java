package io.millrace.feature.queues.http.share;

import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.text;
import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;

import io.millrace.common.PartitionId;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.feature.queues.coordinator.SharePartitionStats;
import io.millrace.feature.queues.partition.SessionlessShareService;
import io.millrace.feature.queues.partition.ShareOffsets;
import io.millrace.feature.queues.partition.SharePartitionStatus;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves {@code GET /admin/groups/{group}/shares}: a share group's offsets in each partition, the records that each
 * member has acquired, and delivery counts. In-memory state comes from the partition leaders, and is absent for
 * partitions without consumers. Thread-safe because it has no state of its own.
 */
public final class ShareGroupResource {
    private static final String HERE = "share-partitions";
    private static final String RELEASE_HERE = "share-release";

    /** Longer than the coordinator waits for the partition leaders. */
    private static final int TIMEOUT_MS = 15_000;

    private final SessionlessShareService shares;
    private final ShareOffsets offsets;
    private final ClusterView cluster;
    private final CoordinatorLookup coordinators;
    private final ForwardedRequests forwarded;
    private final ScatterGather nodes;
    private final Optional<String> readOnly;

    /**
     * Creates the resource.
     *
     * @param readOnly the reason why changes over HTTP are rejected, or empty if they are allowed
     */
    public ShareGroupResource(
            SessionlessShareService shares,
            ShareOffsets offsets,
            ClusterView cluster,
            CoordinatorLookup coordinators,
            ForwardedRequests forwarded,
            ScatterGather nodes,
            Optional<String> readOnly) {
        this.readOnly = readOnly;
        this.shares = shares;
        this.offsets = offsets;
        this.cluster = cluster;
        this.coordinators = coordinators;
        this.forwarded = forwarded;
        this.nodes = nodes;
    }

    public void addTo(RouteTable.Builder routes) {
        nodes.register(HERE, this::here);
        nodes.register(RELEASE_HERE, this::releaseHere);
        routes.get(
                        "/admin/groups/{group}/shares",
                        onGroup(DESCRIBE),
                        forwarded.byOwner("group-shares", this::coordinator, TIMEOUT_MS, this::describe))
                .post("/admin/groups/{group}/shares/release", onGroup(READ), this::release)
                .body(object().withRequired("topic", text()).withRequired("partition", number()));
    }

    private Future<Integer> coordinator(ApiRequest request) {
        return Future.succeededFuture(Problems.valueOf(coordinators.ofKnownGroup(request.pathParameter("group")))
                .nodeId());
    }

    /** Immediately releases a partition's acquired records, as if their locks had expired. */
    private Future<ApiReply> release(ApiRequest request) {
        readOnly.ifPresent(why -> {
            throw new RequestRejectedException(ProblemCode.READ_ONLY, why);
        });
        partitionId(request); // Rejects an unknown target before querying any broker.
        return nodes.query(RELEASE_HERE, request).map(answers -> {
            long released = answers.results().stream()
                    .mapToLong(found -> found.getLong("released"))
                    .sum();
            return ApiReply.json(new JsonObject()
                    .put("group_id", request.pathParameter("group"))
                    .put("released", released)
                    .put("unanswered", answers.unresponsive()));
        });
    }

    private Future<ApiReply> releaseHere(ApiRequest request) {
        return shares.releaseAll(request.pathParameter("group"), partitionId(request))
                .map(released -> ApiReply.json(new JsonArray().add(new JsonObject().put("released", released))));
    }

    private PartitionId partitionId(ApiRequest request) {
        JsonFields body = request.json();
        String name = body.requiredText("topic");
        request.permissions().require(RoutePermission.onTopic(Operation.READ, name));
        TopicRegistration topic = cluster.image()
                .topic(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist."));
        int partition =
                (int) body.requiredNumber("partition", 0, topic.partitions().size() - 1L);
        body.rejectUnknownFields();
        return new PartitionId(topic.id(), partition);
    }

    private Future<ApiReply> here(ApiRequest request) {
        return shares.report(request.pathParameter("group")).map(reports -> {
            JsonArray partitions = new JsonArray();
            for (SharePartitionStatus report : reports) {
                cluster.image()
                        .topic(report.partitionId().topicId())
                        .ifPresent(topic -> partitions.add(json(topic, report)));
            }
            return ApiReply.json(partitions);
        });
    }

    private static JsonObject json(TopicRegistration topic, SharePartitionStatus report) {
        SharePartitionStats census = report.stats();
        JsonArray consumers = new JsonArray();
        long inFlight = 0;
        for (Map.Entry<String, Long> has : census.inFlight().entrySet()) {
            inFlight += has.getValue();
            consumers.add(new JsonObject()
                    .put("member", has.getKey())
                    .put("client", report.clients().getOrDefault(has.getKey(), ""))
                    .put("records", has.getValue()));
        }
        JsonArray attempts = new JsonArray();
        census.attempts()
                .forEach((deliveries, records) -> attempts.add(
                        new JsonObject().put("deliveries", deliveries).put("records", records)));
        return new JsonObject()
                .put("topic", topic.name())
                .put("partition", report.partitionId().partition())
                .put("start_offset", census.startOffset())
                .put("end_offset", census.endOffset())
                .put("in_flight", inFlight)
                .put("released", census.available())
                .put("resting", census.inBackoff())
                .put("awaiting_dead_letter", census.archiving())
                .put("oldest_lock_left_ms", inFlight == 0 ? null : report.lockLeftMs())
                .put("consumers", consumers)
                .put("attempts", attempts);
    }

    private Future<ApiReply> describe(ApiRequest request) {
        String groupId = request.pathParameter("group");
        return offsets.all(groupId)
                .map(Problems::valueOf)
                .compose(positions -> nodes.query(HERE, request)
                        .map(answers -> reply(
                                groupId,
                                positions.stream()
                                        .filter(position -> request.permissions()
                                                .canSeeTopic(
                                                        position.partition().topic()))
                                        .toList(),
                                answers)));
    }

    private static ApiReply reply(
            String groupId, List<ShareOffsets.PartitionOffset> positions, ScatterGather.Responses answers) {
        Map<String, JsonObject> atWork = new HashMap<>();
        answers.results()
                .forEach(found -> atWork.put(found.getString("topic") + "-" + found.getInteger("partition"), found));
        JsonArray partitions = new JsonArray();
        positions.stream()
                .sorted(Comparator.comparing((ShareOffsets.PartitionOffset position) ->
                                position.partition().topic())
                        .thenComparingInt(position -> position.partition().partition()))
                .forEach(position -> partitions.add(new JsonObject()
                        .put("topic", position.partition().topic())
                        .put("partition", position.partition().partition())
                        .put("start_offset", position.startOffset() < 0 ? null : position.startOffset())
                        .mergeIn(atWork.getOrDefault(position.partition().toString(), new JsonObject()))
                        .put("lag", position.lag() < 0 ? null : position.lag())));
        return ApiReply.json(new JsonObject()
                .put("group_id", groupId)
                .put("partitions", partitions)
                .put("unanswered", answers.unresponsive()));
    }
}
