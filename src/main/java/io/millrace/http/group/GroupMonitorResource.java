package io.millrace.http.group;

import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.coordinator.group.command.Rebalance;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import io.millrace.coordinator.group.monitor.GroupLag;
import io.millrace.coordinator.group.monitor.LagSeries;
import io.millrace.coordinator.group.monitor.LogView;
import io.millrace.coordinator.group.monitor.PartitionLag;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.Problems;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * Serves group monitoring data: the current state at {@code GET /admin/groups/{group}/watch} and the history at {@code
 * lag-history}. Requests are forwarded to the group coordinator. Times are in milliseconds, and unknown values are
 * null. Thread-safe because it has no state of its own.
 */
public final class GroupMonitorResource {
    private static final int TIMEOUT_MS = 10_000;
    private static final int DRAWN_PARTITIONS = 10;
    private static final int MAX_PARTITIONS = 1_000;

    private final GroupDiagnostics diagnostics;
    private final CoordinatorLookup coordinators;
    private final ForwardedRequests forwarded;

    public GroupMonitorResource(
            GroupDiagnostics diagnostics, CoordinatorLookup coordinators, ForwardedRequests forwarded) {
        this.diagnostics = diagnostics;
        this.coordinators = coordinators;
        this.forwarded = forwarded;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get("/admin/groups/{group}/watch", onGroup(DESCRIBE), byCoordinator("group-watch", this::lag))
                .get(
                        "/admin/groups/{group}/lag-history",
                        onGroup(DESCRIBE),
                        byCoordinator("group-lag-history", this::lagHistory),
                        "partitions");
    }

    private ApiHandler byCoordinator(String kind, ApiHandler handler) {
        return forwarded.byOwner(
                kind,
                request -> Future.succeededFuture(
                        Problems.valueOf(coordinators.ofKnownGroup(request.pathParameter("group")))
                                .nodeId()),
                TIMEOUT_MS,
                handler);
    }

    private Future<ApiReply> lag(ApiRequest request) {
        return diagnostics
                .lag(request.pathParameter("group"))
                .map(outcome -> ApiReply.json(
                        json(Problems.valueOf(outcome).filterTopics(request.permissions()::canSeeTopic))));
    }

    private Future<ApiReply> lagHistory(ApiRequest request) {
        String group = request.pathParameter("group");
        int most = (int) request.queryNumber("partitions", DRAWN_PARTITIONS, 0, MAX_PARTITIONS);
        return diagnostics
                .lagHistory(group, most, request.permissions()::canSeeTopic)
                .compose(course ->
                        course.timesMs().isEmpty() ? requireGroup(group).map(course) : Future.succeededFuture(course))
                .map(course -> ApiReply.json(json(course).put("group", group)));
    }

    /**
     * Fails if the group does not exist. An existing group also has no history until its first check.
     */
    private Future<Void> requireGroup(String group) {
        return diagnostics.lag(group).map(Problems::valueOf).mapEmpty();
    }

    private static JsonObject json(LagSeries lagHistory) {
        JsonArray partitions = new JsonArray();
        lagHistory.partitions().forEach((partition, lags) -> {
            JsonArray column = new JsonArray();
            lags.forEach(lag -> column.add(lag.orElse(null)));
            partitions.add(new JsonObject()
                    .put("topic", partition.topic())
                    .put("partition", partition.partition())
                    .put("lag", column));
        });
        return new JsonObject()
                .put("time_ms", new JsonArray(lagHistory.timesMs()))
                .put("lag", new JsonArray(lagHistory.lags()))
                .put("partitions", partitions);
    }

    private static JsonObject json(GroupLag look) {
        JsonArray partitions = new JsonArray();
        look.partitions().forEach(partition -> partitions.add(json(partition)));
        JsonArray members = new JsonArray();
        look.view().members().forEach(member -> members.add(json(member, look.checkedMs())));
        return new JsonObject()
                .put("group", look.groupId())
                .put("state", look.view().state())
                .put("type", look.view().type())
                .put("lag", look.isLagKnown() ? look.lag() : null)
                .put("lag_ms", look.isLagKnown() ? look.lagMs() : null)
                .put("since_commit_ms", look.sinceCommitMs().orElse(null))
                .put("since_heard_ms", look.sinceLastSeenMs().orElse(null))
                .put("rebalance_count", look.view().rebalanceCount())
                .put("last_trouble", lastFailureCause(look.view().rebalances()).orElse(null))
                .put("members", members)
                .put("partitions", partitions);
    }

    /** Returns the cause of the group's current state, if that state was not intended. */
    private static Optional<String> lastFailureCause(List<Rebalance> rebalances) {
        return rebalances.isEmpty()
                ? Optional.empty()
                : rebalances.get(rebalances.size() - 1).failureReason();
    }

    private static JsonObject json(MemberView member, long nowMs) {
        return new JsonObject()
                .put("member", member.memberId())
                .put("instance", member.instanceId().orElse(null))
                .put("client", member.client().clientId())
                .put("host", member.client().clientHost())
                .put("awaited", member.blocksRebalance())
                .put(
                        "since_heard_ms",
                        member.lastSeenMs()
                                .map(heardMs -> Math.max(0, nowMs - heardMs))
                                .orElse(null));
    }

    private static JsonObject json(PartitionLag partition) {
        return new JsonObject()
                .put("topic", partition.partition().topic())
                .put("partition", partition.partition().partition())
                .put("committed", partition.committed().orElse(null))
                .put("log_start", partition.log().map(LogView::logStartOffset).orElse(null))
                .put(
                        "last_stable",
                        partition.log().map(LogView::lastStableOffset).orElse(null))
                .put("end", partition.log().map(LogView::highWatermark).orElse(null))
                .put("lag", partition.lag().orElse(null))
                .put("lag_ms", partition.lagMs().orElse(null))
                .put("unstable", partition.unstable())
                .put("lost", partition.lost())
                .put("since_commit_ms", partition.sinceCommitMs().orElse(null))
                .put("owner", partition.ownerId().orElse(null));
    }
}
