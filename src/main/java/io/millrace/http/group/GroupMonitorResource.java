package io.millrace.http.group;

import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.security.access.Operation.DESCRIBE;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.monitor.GroupLag;
import io.millrace.coordinator.group.monitor.LogView;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiRequest;
import io.millrace.http.Problems;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves the lag, health and history of a group from its coordinator. Thread-safe because it has no state of its own. */
public final class GroupMonitorResource {
    private static final int DRAWN_PARTITIONS = 10;
    private static final int MAX_PARTITIONS = 1_000;

    private final GroupDiagnostics diagnostics;
    private final CoordinatorForwarding forwarding;

    record GroupOffsetLag(
            String groupId,
            @JsonUnwrapped GroupHealth verdict,
            @Nullable Long lag,

            @Doc("Part of the lag that is in partitions without a committed offset, which are not listed")
            long uncommittedLag,

            List<Partition> partitions) {
        record Partition(
                String topic,
                int partition,
                long committedOffset,
                @Nullable Long endOffset,
                @Nullable Long lag,

                @Doc(
                        "Retained records that a consumer with auto.offset.reset=latest would skip, because its offset is out of range")
                long wouldSkip,

                @JsonUnwrapped GroupHealth verdict) {}
    }

    /** Columns of equal length, oldest first. */
    record GroupLagHistory(String group, List<Long> timeMs, List<Long> lag, List<Series> partitions) {
        record Series(String topic, int partition, List<@Nullable Long> lag) {}
    }

    public GroupMonitorResource(
            GroupDiagnostics diagnostics, CoordinatorLookup coordinators, ForwardedRequests forwarded) {
        this.diagnostics = diagnostics;
        this.forwarding = new CoordinatorForwarding(coordinators, forwarded);
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/groups/{group}/watch",
                        onGroup(DESCRIBE),
                        "Returns the health, lag and members of a group and its partitions")
                .via(forwarding.as("group-watch"))
                .handle(GroupStatus.class, request -> visibleLag(request).map(GroupStatus::of));
        routes.get("/admin/groups/{group}/lag", onGroup(DESCRIBE), "Returns a group's lag per partition")
                .via(forwarding.as("group-lag"))
                .handle(GroupOffsetLag.class, request -> visibleLag(request).map(GroupMonitorResource::offsetLag));
        routes.get("/admin/groups/{group}/lag-history", onGroup(DESCRIBE), "Returns a group's lag over time")
                .query(Param.number("partitions", "Number of partitions to return, starting with the highest lag"))
                .via(forwarding.as("group-lag-history"))
                .handle(GroupLagHistory.class, this::lagHistory);
        routes.get("/admin/groups/{group}/history", onGroup(DESCRIBE), "Lists a group's rebalances with their reasons")
                .via(forwarding.as("group-history"))
                .handle(
                        GroupRebalances.class,
                        request -> diagnostics
                                .rebalanceHistory(request.pathParameter("group"))
                                .map(outcome -> GroupRebalances.of(Problems.valueOf(outcome))));
    }

    private Future<GroupLag> visibleLag(ApiRequest request) {
        return diagnostics
                .lag(request.pathParameter("group"))
                .map(outcome -> Problems.valueOf(outcome).filterTopics(request.permissions()::canSeeTopic));
    }

    private static GroupOffsetLag offsetLag(GroupLag group) {
        return new GroupOffsetLag(
                group.groupId(),
                GroupHealth.of(group.health()),
                group.isLagKnown() ? group.lag() : null,
                group.partitions().stream()
                        .filter(each -> each.committed().isEmpty())
                        .mapToLong(each -> each.lag().orElse(0L))
                        .sum(),
                group.partitions().stream()
                        .filter(each -> each.committed().isPresent())
                        .map(each -> new GroupOffsetLag.Partition(
                                each.partition().topic(),
                                each.partition().partition(),
                                each.committed().orElseThrow(),
                                each.log().map(LogView::lastStableOffset).orElse(null),
                                each.lag().orElse(null),
                                each.wouldSkip(),
                                GroupHealth.of(each.health())))
                        .toList());
    }

    /** An existing group also has no history until its first check, so an empty one is told from that of an unknown group. */
    private Future<GroupLagHistory> lagHistory(ApiRequest request) {
        String group = request.pathParameter("group");
        int maxPartitions = (int) request.queryNumber("partitions", DRAWN_PARTITIONS, 0, MAX_PARTITIONS);
        return diagnostics
                .lagHistory(group, maxPartitions, request.permissions()::canSeeTopic)
                .compose(series ->
                        series.timesMs().isEmpty() ? visibleLag(request).map(series) : Future.succeededFuture(series))
                .map(series -> new GroupLagHistory(
                        group,
                        series.timesMs(),
                        series.lags(),
                        series.partitions().entrySet().stream()
                                .map(each -> column(each.getKey(), each.getValue()))
                                .toList()));
    }

    private static GroupLagHistory.Series column(TopicPartition partition, List<Optional<Long>> lags) {
        List<@Nullable Long> values = new ArrayList<>();
        lags.forEach(lag -> values.add(lag.orElse(null)));
        return new GroupLagHistory.Series(partition.topic(), partition.partition(), values);
    }
}
