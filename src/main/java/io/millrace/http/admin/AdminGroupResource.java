package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;
import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;

import io.millrace.coordinator.group.command.DeleteGroup;
import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.coordinator.group.monitor.GroupLag;
import io.millrace.coordinator.group.monitor.LogView;
import io.millrace.coordinator.group.monitor.PartitionLag;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.Problems;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.proxy.TopicViews;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.monitoring.UnavailablePartitions;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.function.Supplier;

/**
 * Serves groups: listing, members, lag, history, deletion and offset resets. Requests are forwarded to the group
 * coordinator. Thread-safe because it has no mutable state.
 */
public final class AdminGroupResource {

    private static final String OF_TOPIC_HERE = "topic-groups";

    private static final int TIMEOUT_MS = 10_000;

    private final GroupService groups;
    private final CoordinatorLookup coordinators;
    private final ForwardedRequests forwarded;
    private final ClusterView cluster;
    private final ScatterGather nodes;
    private final GroupDiagnostics diagnostics;
    private final Supplier<UnavailablePartitions> unavailable;
    private final GroupDescriptions descriptions;
    private final GroupOffsetReset reset;

    public AdminGroupResource(
            GroupService groups,
            CoordinatorLookup coordinators,
            ForwardedRequests forwarded,
            ClusterView cluster,
            ScatterGather nodes,
            GroupDiagnostics diagnostics,
            Supplier<UnavailablePartitions> unavailable,
            GroupDescriptions descriptions,
            GroupOffsetReset reset) {
        this.groups = groups;
        this.coordinators = coordinators;
        this.forwarded = forwarded;
        this.cluster = cluster;
        this.nodes = nodes;
        this.diagnostics = diagnostics;
        this.unavailable = unavailable;
        this.descriptions = descriptions;
        this.reset = reset;
    }

    public void addTo(RouteTable.Builder routes) {
        GroupList list = new GroupList(groups, diagnostics, unavailable, nodes);
        list.register();
        nodes.registerSync(OF_TOPIC_HERE, this::ofTopicHere);
        routes.get("/admin/groups", CHECKED_BY_RESOURCE, list::list, "page", "page_size", "search", "sort", "order")
                .get("/admin/topics/{topic}/groups", onTopic(DESCRIBE), this::ofTopic)
                .get("/admin/groups/{group}", onGroup(DESCRIBE), byCoordinator("group", this::describe))
                .get("/admin/groups/{group}/lag", onGroup(DESCRIBE), byCoordinator("group-lag", this::lag))
                .get("/admin/groups/{group}/history", onGroup(DESCRIBE), byCoordinator("group-history", this::history))
                .post(
                        "/admin/groups/{group}/reset",
                        onGroup(READ),
                        forwarded.byOwner("group-reset", this::resetBy, TIMEOUT_MS, reset::reset),
                        "dry_run")
                .body(GroupOffsetReset.BODY)
                .delete(
                        "/admin/groups/{group}",
                        onGroup(DELETE),
                        byCoordinator("group-delete", this::delete),
                        "dry_run");
    }

    private ApiHandler byCoordinator(String name, ApiHandler handler) {
        return forwarded.byOwner(
                name,
                request -> Future.succeededFuture(
                        Problems.valueOf(coordinators.ofKnownGroup(request.pathParameter("group")))
                                .nodeId()),
                TIMEOUT_MS,
                handler);
    }

    /**
     * A reset can create a group, but a dry run must create nothing. This broker therefore handles dry runs while the
     * cluster has never had a group.
     */
    private Future<Integer> resetBy(ApiRequest request) {
        return reset.isDryRunWithoutCoordinator(request)
                ? Future.succeededFuture(forwarded.nodeId())
                : coordinators
                        .ofGroup(request.pathParameter("group"))
                        .map(outcome -> Problems.valueOf(outcome).nodeId());
    }

    /** Lists the groups with committed offsets in a topic, as of the latest group check. */
    private Future<ApiReply> ofTopic(ApiRequest request) {
        new TopicViews(cluster).topic(request);
        return nodes.queryLeaders(OF_TOPIC_HERE, request, InternalTopics.CONSUMER_OFFSETS)
                .map(answers -> new ScatterGather.Responses(
                                answers.results().stream()
                                        .filter(group -> GroupViews.isVisible(group, request.permissions()))
                                        .toList(),
                                answers.unresponsive())
                        .reply("groups"));
    }

    private JsonArray ofTopicHere(ApiRequest request) {
        String topic = request.pathParameter("topic");
        boolean unknown = unavailable.get().hasAnyOf(topic);
        return new JsonArray(GroupList.ofTopic(diagnostics, topic)
                .map(group -> unknown ? group.putNull("lag").putNull("lag_ms") : group)
                .toList());
    }

    private Future<ApiReply> describe(ApiRequest request) {
        return descriptions
                .of(request.pathParameter("group"), request.permissions())
                .map(ApiReply::json);
    }

    /** Returns committed offsets and their lag. Unknown values are null. */
    private Future<ApiReply> lag(ApiRequest request) {
        return diagnostics.lag(request.pathParameter("group")).map(outcome -> {
            GroupLag group = Problems.valueOf(outcome).filterTopics(request.permissions()::canSeeTopic);
            JsonArray positions = new JsonArray();
            for (PartitionLag partition : group.partitions()) {
                partition
                        .committed()
                        .ifPresent(committed -> positions.add(new JsonObject()
                                .put("topic", partition.partition().topic())
                                .put("partition", partition.partition().partition())
                                .put("committed_offset", committed)
                                .put(
                                        "end_offset",
                                        partition
                                                .log()
                                                .map(LogView::lastStableOffset)
                                                .orElse(null))
                                .put("lag", partition.lag().orElse(null))));
            }
            return ApiReply.json(new JsonObject()
                    .put("group_id", group.groupId())
                    .put("lag", group.isLagKnown() ? group.lag() : null)
                    .put("partitions", positions));
        });
    }

    private Future<ApiReply> history(ApiRequest request) {
        String groupId = request.pathParameter("group");
        return groups.submit(groupId, new RebalanceHistory(groupId))
                .map(outcome -> ApiReply.json(GroupViews.toJson(Problems.valueOf(outcome))));
    }

    private Future<ApiReply> delete(ApiRequest request) {
        String groupId = request.pathParameter("group");
        boolean dryRun = request.queryFlag("dry_run");
        return descriptions
                .requireEmpty(groupId, request.permissions())
                .compose(group -> dryRun
                        ? Future.succeededFuture()
                        : groups.submit(groupId, new DeleteGroup(groupId)).map(Problems::valueOf))
                .map(done ->
                        ApiReply.json(new JsonObject().put("dry_run", dryRun).put("group_id", groupId)));
    }
}
