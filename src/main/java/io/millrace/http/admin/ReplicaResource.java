package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.OperationError;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ReportedState;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.proxy.TopicViews;
import io.millrace.http.records.RecordKeyJson;
import io.millrace.http.spec.Param;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.BrokerDiagnostics;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves a topic's replicas: their offsets, sizes, segments and hot keys. Each broker reports its own replicas.
 * Thread-safe because it has no mutable state.
 */
public final class ReplicaResource {
    private static final int TIMEOUT_MS = 10_000;
    private static final int MAX_KEY_BYTES = 64 << 20;

    record LogSegment(
            long baseOffset,
            long endOffset,
            long sizeBytes,
            @Nullable Long largestTimestampMs,
            boolean active) {}

    record SegmentList(String topic, int partition, int broker, List<LogSegment> segments) {}

    record KeyCount(
            @JsonUnwrapped RecordKeyJson shown,
            long records,
            @Doc("Maximum overcount") long error) {}

    record KeyRanking(
            String topic,
            int partition,
            long fromOffset,
            long toOffset,
            long records,
            long recordsWithoutKey,
            long bytes,
            List<KeyCount> keys) {}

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
        routes.get(
                        "/admin/topics/{topic}/replicas",
                        onTopic(DESCRIBE),
                        "Returns the offsets and size of each replica of a topic")
                .query(ReportedState.MAX_AGE)
                .handle(TopicReplicas.ReplicaList.class, replicas::describe);
        routes.get(
                        "/admin/topics/{topic}/partitions/{partition}/segments",
                        onTopic(DESCRIBE),
                        "Lists the log segments of a partition")
                .query(Param.number("broker", "Broker whose replica to use. Defaults to the leader"))
                .via(local -> forwarded.byOwner("segments", this::chosenReplica, TIMEOUT_MS, local))
                .handle(SegmentList.class, this::segments);
        routes.get(
                        "/admin/topics/{topic}/partitions/{partition}/keys",
                        onTopic(READ),
                        "Counts the most frequent keys among the latest records of a partition")
                .query(
                        Param.number("limit", "Maximum number of results"),
                        Param.number(
                                "max_bytes",
                                "Maximum number of bytes to read. The first record is returned even if it is larger"))
                .via(forwarded.toOwner("keys", this::leader, TIMEOUT_MS))
                .handle(KeyRanking.class, this::keys);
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

    private Future<SegmentList> segments(ApiRequest request) {
        int partition = views.partition(request).partition();
        return diagnostics.replicas().segments(views.topic(request), partition).map(outcome -> {
            List<LogSegment> segments = Problems.valueOf(outcome).stream()
                    .map(segment -> new LogSegment(
                            segment.baseOffset(),
                            segment.endOffset(),
                            segment.sizeBytes(),
                            segment.largestTimestampMs() < 0 ? null : segment.largestTimestampMs(),
                            segment.active()))
                    .toList();
            return new SegmentList(request.pathParameter("topic"), partition, nodeId, segments);
        });
    }

    private Future<KeyRanking> keys(ApiRequest request) {
        Problems.throwIfPresent(staleAclError.get());
        int partition = views.partition(request).partition();
        int maxBytes = (int) request.queryNumber("max_bytes", 8 << 20, 1, MAX_KEY_BYTES);
        int limit = (int) request.queryNumber("limit", 20, 1, 100);
        return diagnostics
                .keys()
                .of(views.topic(request), partition, maxBytes, limit)
                .map(Problems::valueOf)
                .map(ranking -> new KeyRanking(
                        request.pathParameter("topic"),
                        partition,
                        ranking.fromOffset(),
                        ranking.toOffset(),
                        ranking.records(),
                        ranking.withoutKey(),
                        ranking.bytes(),
                        ranking.keys().stream()
                                .map(key -> new KeyCount(RecordKeyJson.of(key.item()), key.count(), key.error()))
                                .toList()));
    }
}
