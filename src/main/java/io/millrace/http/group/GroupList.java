package io.millrace.http.group;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;

import io.millrace.common.collection.TopN;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.Page;
import io.millrace.http.Problems;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.cluster.Sorting;
import io.millrace.http.group.GroupPage.Row;
import io.millrace.http.json.ApiJson;
import io.millrace.http.spec.Param;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.monitoring.UnavailablePartitions;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * {@code GET /admin/groups}. A cluster can have 100,000 groups, so every node filters and sorts its own, and returns only those that
 * can be on the requested page or before it. Thread-safe because it has no mutable state.
 */
final class GroupList {

    private static final String LIST_HERE = "groups";
    private static final List<String> SORTED_BY = List.of("name", "members", "lag", "lag_ms");

    private final GroupService groups;
    private final GroupDiagnostics diagnostics;
    private final Supplier<UnavailablePartitions> unavailable;
    private final ScatterGather nodes;

    /** The first rows of one broker, and the number of its groups that match. */
    record BrokerRows(int total, List<JsonArray> rows) {}

    GroupList(
            GroupService groups,
            GroupDiagnostics diagnostics,
            Supplier<UnavailablePartitions> unavailable,
            ScatterGather nodes) {
        this.groups = groups;
        this.diagnostics = diagnostics;
        this.unavailable = unavailable;
        this.nodes = nodes;
    }

    void addTo(RouteTable.Builder routes) {
        nodes.register(LIST_HERE, this::listHere);
        routes.get("/admin/groups", CHECKED_BY_RESOURCE, "Lists groups with their state, health and lag")
                .query(Page.QUERY)
                .query(
                        Param.oneOf("sort", "Field to sort by", SORTED_BY.toArray(String[]::new)),
                        Param.oneOf("order", "Sort order", "asc", "desc"),
                        Param.flag(
                                "unhealthy",
                                "Whether to list only unhealthy groups, by default starting with the worst"))
                .handle(GroupPage.class, this::list);
    }

    private Future<GroupPage> list(ApiRequest request) {
        Page page = Page.of(request);
        Comparator<Row> order = order(request);
        return nodes.queryLeaders(LIST_HERE, request, InternalTopics.CONSUMER_OFFSETS)
                .map(responses -> {
                    List<Row> rows = new ArrayList<>();
                    int total = 0;
                    for (JsonObject result : responses.results()) {
                        BrokerRows found = ApiJson.convert(result, BrokerRows.class);
                        found.rows().forEach(row -> rows.add(Row.fromArray(row)));
                        total += found.total();
                    }
                    rows.sort(order);
                    return new GroupPage(
                            new Page.Position(total, page.number(), page.size()),
                            page.of(rows),
                            responses.unresponsive());
                });
    }

    private Future<ApiReply> listHere(ApiRequest request) {
        return groups.list(new ListGroups(Set.of(), Set.of())).map(outcome -> {
            Map<String, GroupSummary> latest = diagnostics.summaries();
            UnavailablePartitions unknown = unavailable.get();
            List<Row> rows = Problems.valueOf(outcome).groups().stream()
                    .map(group ->
                            Row.of(group, latest.get(group.groupId()), unknown, request.permissions()::canSeeTopic))
                    .filter(filter(request))
                    .toList();
            List<Row> first = TopN.of(rows.stream(), Page.of(request).end(), order(request));
            return ApiReply.ok(List.of(
                    new BrokerRows(rows.size(), first.stream().map(Row::toArray).toList())));
        });
    }

    private static Predicate<Row> filter(ApiRequest request) {
        Page page = Page.of(request);
        boolean onlyUnhealthy = request.queryFlag("unhealthy");
        return row -> page.matches(row.groupId())
                && (!onlyUnhealthy || row.verdict().status().isUnhealthy())
                && request.permissions().canSee(ResourceKind.GROUP, row.groupId());
    }

    private static Comparator<Row> order(ApiRequest request) {
        Sorting sorting = Sorting.of(request, SORTED_BY);
        Comparator<Row> byName = Comparator.comparing(Row::groupId);
        if (request.queryFlag("unhealthy") && request.queryParameter("sort").isEmpty()) {
            // Abandoned groups must not push running groups, or a loss that can be prevented, off the first page.
            return sorting.directed(Comparator.comparing((Row row) -> number(row, "members") > 0
                                    || Objects.requireNonNullElse(row.verdict().lossInMs(), 0L) > 0)
                            .thenComparing(row -> row.verdict().status())
                            .reversed())
                    .thenComparing(byName);
        }
        return sorting.by().equals("name")
                ? sorting.directed(byName)
                : sorting.directed(Comparator.<Row>comparingLong(row -> number(row, sorting.by())))
                        .thenComparing(byName);
    }

    /** Unknown values sort before zero. */
    private static long number(Row row, String field) {
        Long value = switch (field) {
            case "members" -> row.members();
            case "lag" -> row.lag();
            default -> row.lagMs();
        };
        return value == null ? -1 : value;
    }
}
