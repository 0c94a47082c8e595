package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;

import io.millrace.common.OperationError;
import io.millrace.common.SegmentDescription;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.proxy.TopicViews;
import io.millrace.http.records.RecordKeyJson;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.KeyRanking.Ranking;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Serves a topic's replicas: their offsets, sizes, segments and hot keys. Each broker reports its own replicas.
 * Thread-safe because it has no mutable state.
 */
public final class ReplicaResource {
    private static final int TIMEOUT_MS = 10_000;
    private static final int MAX_KEY_BYTES = 64 << 20;

    private final TopicViews views;
    private final BrokerDiagnostics diagnostics;
    private final ForwardedRequests forwarded;
    private final ScatterGather nodes;
    private final Supplier<Optional<OperationError>> staleAclError;
    private final int nodeId;

    /** @param staleAclError the reason why this broker's credentials and ACLs may be stale; normally empty */
    public ReplicaResource(
            TopicViews views,
            BrokerDiagnostics diagnostics,
            ForwardedRequests forwarded,
            ScatterGather nodes,
            Supplier<Optional<OperationError>> staleAclError,
            int nodeId) {
        this.views = views;
        this.diagnostics = diagnostics;
        this.forwarded = forwarded;
        this.nodes = nodes;
        this.staleAclError = staleAclError;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        TopicReplicas replicas = new TopicReplicas(views, diagnostics, nodes, nodeId);
        routes.get("/admin/topics/{topic}/replicas", onTopic(DESCRIBE), replicas::describe, ReportedState.MAX_AGE)
                .get(
                        "/admin/topics/{topic}/partitions/{partition}/segments",
                        onTopic(DESCRIBE),
                        forwarded.byOwner("segments", this::chosenReplica, TIMEOUT_MS, this::segments),
                        "broker")
                .get(
                        "/admin/topics/{topic}/partitions/{partition}/keys",
                        onTopic(READ),
                        forwarded.byOwner("keys", this::leader, TIMEOUT_MS, this::keys),
                        "limit",
                        "max_bytes");
    }

    private PartitionRegistration partitionWithLog(ApiRequest request) {
        TopicRegistration topic = views.topic(request);
        if (topic.isView()) {
            throw new RequestRejectedException(ProblemCode.NOT_ALLOWED, topic.viewMessage("inspect the log of"));
        }
        return views.partition(request);
    }

    private Future<Integer> leader(ApiRequest request) {
        PartitionRegistration partition = partitionWithLog(request);
        if (!partition.hasLeader()) {
            throw new RequestRejectedException(
                    ProblemCode.NO_LEADER,
                    request.pathParameter("topic") + "-" + partition.partition()
                            + " currently has no leader. Retry shortly.");
        }
        return Future.succeededFuture(partition.leader());
    }

    private Future<Integer> chosenReplica(ApiRequest request) {
        PartitionRegistration partition = partitionWithLog(request);
        if (request.queryParameter("broker").isEmpty()) {
            return leader(request);
        }
        int broker = (int) request.queryNumber("broker", -1, 0, Integer.MAX_VALUE);
        if (!partition.replicas().contains(broker)) {
            throw new RequestRejectedException(
                    ProblemCode.BROKER_NOT_FOUND,
                    "Broker " + broker + " does not host a replica of this partition. Replicas: " + partition.replicas()
                            + ".");
        }
        return Future.succeededFuture(broker);
    }

    private Future<ApiReply> segments(ApiRequest request) {
        int partition = views.partition(request).partition();
        return diagnostics.replicas().segments(views.topic(request), partition).map(outcome -> {
            JsonArray segments = new JsonArray();
            for (SegmentDescription segment : Problems.valueOf(outcome)) {
                segments.add(new JsonObject()
                        .put("base_offset", segment.baseOffset())
                        .put("end_offset", segment.endOffset())
                        .put("size_bytes", segment.sizeBytes())
                        .put(
                                "largest_timestamp_ms",
                                segment.largestTimestampMs() < 0 ? null : segment.largestTimestampMs())
                        .put("active", segment.active()));
            }
            return ApiReply.json(new JsonObject()
                    .put("topic", request.pathParameter("topic"))
                    .put("partition", partition)
                    .put("broker", nodeId)
                    .put("segments", segments));
        });
    }

    private Future<ApiReply> keys(ApiRequest request) {
        Problems.throwIfPresent(staleAclError.get());
        int partition = views.partition(request).partition();
        int maxBytes = (int) request.queryNumber("max_bytes", 8 << 20, 1, MAX_KEY_BYTES);
        int limit = (int) request.queryNumber("limit", 20, 1, 100);
        return diagnostics
                .keys()
                .of(views.topic(request), partition, maxBytes, limit)
                .map(outcome -> ApiReply.json(toJson(Problems.valueOf(outcome))
                        .put("topic", request.pathParameter("topic"))
                        .put("partition", partition)));
    }

    private static JsonObject toJson(Ranking ranking) {
        JsonArray keys = new JsonArray();
        ranking.keys()
                .forEach(counted -> keys.add(RecordKeyJson.of(counted.item())
                        .put("records", counted.count())
                        .put("error", counted.error())));
        return new JsonObject()
                .put("from_offset", ranking.fromOffset())
                .put("to_offset", ranking.toOffset())
                .put("records", ranking.records())
                .put("records_without_key", ranking.withoutKey())
                .put("bytes", ranking.bytes())
                .put("keys", keys);
    }
}
