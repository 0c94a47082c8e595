package io.millrace.http.group;

import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;

import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiRequest;
import io.millrace.http.PlanId;
import io.millrace.http.Problems;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.BrokerCall.OfTopic;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.RecordCounts;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import io.millrace.http.proxy.TopicViews;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.monitoring.UnavailablePartitions;
import io.millrace.service.GroupAdminService;
import io.millrace.service.OffsetResetService;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;

/**
 * Serves groups: listing, members, deletion and offset resets. Requests are forwarded to the group
 * coordinator. Thread-safe because it has no mutable state.
 */
public final class AdminGroupResource {

    private final GroupAdminService admin;
    private final CoordinatorLookup coordinators;
    private final ForwardedRequests forwarded;
    private final ClusterView cluster;
    private final ScatterGather nodes;
    private final GroupDiagnostics diagnostics;
    private final Supplier<UnavailablePartitions> unavailable;
    private final OffsetResetService reset;
    private final RecordCounts counts;

    record TopicGroups(
            List<TopicGroup> groups,

            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    record GroupDeletion(
            boolean dryRun,
            String groupId,
            @Doc(PlanId.FIELD) String planId) {}

    public AdminGroupResource(
            GroupAdminService admin,
            CoordinatorLookup coordinators,
            ForwardedRequests forwarded,
            ClusterView cluster,
            ScatterGather nodes,
            GroupDiagnostics diagnostics,
            Supplier<UnavailablePartitions> unavailable,
            OffsetResetService reset,
            RecordCounts counts) {
        this.counts = counts;
        this.admin = admin;
        this.coordinators = coordinators;
        this.forwarded = forwarded;
        this.cluster = cluster;
        this.nodes = nodes;
        this.diagnostics = diagnostics;
        this.unavailable = unavailable;
        this.reset = reset;
    }

    public void addTo(RouteTable.Builder routes) {
        new GroupList(admin.groups(), diagnostics, unavailable, nodes).addTo(routes);
        nodes.serveSync(TopicGroup.LOCAL, query -> TopicGroup.local(diagnostics, unavailable.get(), query.topic()));
        CoordinatorForwarding forwarding = new CoordinatorForwarding(coordinators, forwarded);
        routes.get("/admin/topics/{topic}/groups", onTopic(DESCRIBE), "Lists the groups that consume a topic")
                .handle(TopicGroups.class, this::ofTopic);
        routes.get("/admin/groups/{group}", onGroup(DESCRIBE), "Describes a group and its members")
                .via(forwarding.as("group"))
                .handle(GroupDetails.class, this::describe);
        routes.post("/admin/groups/{group}/reset", onGroup(READ), "Resets the committed offsets of an empty group")
                .query(PlanId.PARAMETER)
                .destructive()
                .via(forwarded.toOwner("group-reset", this::resetBy, CoordinatorForwarding.TIMEOUT_MS))
                .handle(
                        GroupOffsetReset.OffsetReset.class,
                        GroupOffsetReset.OffsetResetPlan.class,
                        (request, body) ->
                                GroupOffsetReset.handle(reset, counts, new TopicViews(cluster), request, body));
        routes.delete("/admin/groups/{group}", onGroup(DELETE), "Deletes an empty group and its committed offsets")
                .query(PlanId.PARAMETER)
                .destructive()
                .via(forwarding.as("group-delete"))
                .handle(GroupDeletion.class, this::delete);
    }

    /**
     * A reset can create a group, but a dry run must create nothing. This broker therefore handles dry runs while the
     * cluster has never had a group.
     */
    private Future<Integer> resetBy(ApiRequest request) {
        return !reset.needsCoordinator(request.dryRun())
                ? Future.succeededFuture(forwarded.nodeId())
                : coordinators
                        .ofGroup(request.pathParameter("group"))
                        .map(outcome -> Problems.valueOf(outcome).nodeId());
    }

    private Future<GroupDetails> describe(ApiRequest request) {
        return admin.<GroupDetails>describe(
                        request.pathParameter("group"),
                        consumer -> GroupDetails.of(consumer, cluster.image(), request.permissions()),
                        GroupDetails::of,
                        GroupDetails::of,
                        GroupDetails::of)
                .map(Problems::valueOf);
    }

    /** Lists the groups with committed offsets in a topic, as of the latest group check. */
    private Future<TopicGroups> ofTopic(ApiRequest request) {
        new TopicViews(cluster).topic(request);
        return nodes.queryLeaders(
                        TopicGroup.LOCAL, new OfTopic(request.pathParameter("topic")), InternalTopics.CONSUMER_OFFSETS)
                .map(responses -> new TopicGroups(
                        responses.results().stream()
                                .filter(group -> group.isVisibleTo(request.permissions()))
                                .toList(),
                        responses.unresponsive()));
    }

    private Future<GroupDeletion> delete(ApiRequest request) {
        String groupId = request.pathParameter("group");
        boolean dryRun = request.dryRun();
        return admin.delete(groupId, dryRun, offsets -> PlanId.verify(request, "group " + groupId, offsets))
                .map(planId -> new GroupDeletion(dryRun, groupId, Problems.valueOf(planId)));
    }
}
