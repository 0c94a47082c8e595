package io.millrace.http.admin;

import io.millrace.common.TopN;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.command.ListGroups.ListedGroup;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Page;
import io.millrace.http.Problems;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.InternalTopics;
import io.millrace.monitoring.UnavailablePartitions;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /admin/groups}. A cluster can have 100,000 groups, so every node filters and sorts its own, and returns only those that
 * can be on the requested page or before it. Thread-safe because it has no mutable state.
 */
final class GroupList {

    private static final String LIST_HERE = "groups";
    private static final List<String> SORTED_BY = List.of("name", "members", "lag", "lag_ms");

    /**
     * The query parameter with which a node requests one object with {@code total} and {@code rows}. An older node ignores it and
     * returns an object for each of its groups, and gets the same when it sends a request without it.
     */
    private static final String AS_ROWS = "as_rows";

    /** The groups of a topic that one node reports. */
    static final int MAX_GROUPS_PER_TOPIC = 10_000;

    private final GroupService groups;
    private final GroupDiagnostics diagnostics;
    private final Supplier<UnavailablePartitions> unavailable;
    private final ScatterGather nodes;

    /** One group. The numbers are null until the group's first check, and the lag also while it is unknown. */
    private record Row(
            String groupId,
            String state,
            String type,
            String protocolType,
            @Nullable Long members,
            @Nullable Long lag,
            @Nullable Long lagMs) {

        static Row of(
                ListedGroup group,
                @Nullable GroupSummary summary,
                UnavailablePartitions unavailable,
                CallerPermissions callerPermissions) {
            boolean unknown = summary != null && unavailable.affectsLag(summary, callerPermissions::canSeeTopic);
            return summary == null
                    ? new Row(group.groupId(), group.state(), group.type(), group.protocolType(), null, null, null)
                    : new Row(
                            group.groupId(),
                            group.state(),
                            group.type(),
                            group.protocolType(),
                            (long) summary.members(),
                            unknown ? null : summary.lag(callerPermissions::canSeeTopic),
                            unknown ? null : summary.lagMs(callerPermissions::canSeeTopic));
        }

        static Row of(JsonArray row) {
            return new Row(
                    row.getString(0),
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    row.getLong(4),
                    row.getLong(5),
                    row.getLong(6));
        }

        static Row of(JsonObject group) {
            return new Row(
                    group.getString("group_id"),
                    group.getString("state"),
                    group.getString("type"),
                    group.getString("protocol_type"),
                    group.getLong("members"),
                    group.getLong("lag"),
                    group.getLong("lag_ms"));
        }

        JsonArray toArray() {
            return new JsonArray()
                    .add(groupId)
                    .add(state)
                    .add(type)
                    .add(protocolType)
                    .add(members)
                    .add(lag)
                    .add(lagMs);
        }

        JsonObject toObject() {
            return new JsonObject()
                    .put("group_id", groupId)
                    .put("state", state)
                    .put("type", type)
                    .put("protocol_type", protocolType)
                    .put("members", members)
                    .put("lag", lag)
                    .put("lag_ms", lagMs);
        }

        /** Unknown values sort before zero. */
        long number(String field) {
            Long value = switch (field) {
                case "members" -> members;
                case "lag" -> lag;
                default -> lagMs;
            };
            return value == null ? -1 : value;
        }
    }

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

    /** Starts serving requests from other brokers. */
    void register() {
        nodes.register(LIST_HERE, this::listHere);
    }

    Future<ApiReply> list(ApiRequest request) {
        Page page = Page.of(request);
        Comparator<Row> order = order(request);
        ApiRequest toNodes = request.withQuery(AS_ROWS, "true");
        return nodes.queryLeaders(LIST_HERE, toNodes, InternalTopics.CONSUMER_OFFSETS)
                .map(answers -> {
                    List<Row> rows = new ArrayList<>();
                    long total = 0;
                    for (JsonObject found : answers.results()) {
                        if (found.containsKey("rows")) {
                            JsonArray ofNode = found.getJsonArray("rows");
                            IntStream.range(0, ofNode.size())
                                    .forEach(index -> rows.add(Row.of(ofNode.getJsonArray(index))));
                            total += found.getLong("total");
                        } else if (isWanted(found.getString("group_id"), page, request.permissions())) {
                            rows.add(Row.of(found));
                            total++;
                        }
                    }
                    rows.sort(order);
                    return ApiReply.json(page.json("groups", rows, Row::toObject)
                            .put("total", total)
                            .put("unanswered", answers.unresponsive()));
                });
    }

    private Future<ApiReply> listHere(ApiRequest request) {
        Page page = Page.of(request);
        CallerPermissions callerPermissions = request.permissions();
        return groups.list(new ListGroups(Set.of(), Set.of())).map(outcome -> {
            Map<String, GroupSummary> latest = diagnostics.summaries();
            List<ListedGroup> wanted = Problems.valueOf(outcome).groups().stream()
                    .filter(group -> isWanted(group.groupId(), page, callerPermissions))
                    .toList();
            UnavailablePartitions unknown = unavailable.get();
            Stream<Row> rows = wanted.stream()
                    .map(group -> Row.of(group, latest.get(group.groupId()), unknown, callerPermissions));
            if (!request.query().containsKey(AS_ROWS)) {
                return ApiReply.json(new JsonArray(rows.map(Row::toObject).toList()));
            }
            List<JsonArray> first = TopN.of(rows, page.end(), order(request)).stream()
                    .map(Row::toArray)
                    .toList();
            return ApiReply.json(new JsonArray()
                    .add(new JsonObject().put("total", wanted.size()).put("rows", new JsonArray(first))));
        });
    }

    private static boolean isWanted(String groupId, Page page, CallerPermissions callerPermissions) {
        return page.matches(groupId) && callerPermissions.canSee(ResourceKind.GROUP, groupId);
    }

    private static Comparator<Row> order(ApiRequest request) {
        Sorting sorting = Sorting.of(request, SORTED_BY);
        Comparator<Row> byName = Comparator.comparing(Row::groupId);
        return sorting.by().equals("name")
                ? sorting.directed(byName)
                : sorting.directed(Comparator.<Row>comparingLong(row -> row.number(sorting.by())))
                        .thenComparing(byName);
    }

    /** This node's groups in a topic: at most {@link #MAX_GROUPS_PER_TOPIC}, those with the most members first. */
    static Stream<JsonObject> ofTopic(GroupDiagnostics diagnostics, String topic) {
        Stream<GroupSummary> all = diagnostics.summaries().values().stream()
                .filter(group -> group.topic(topic).isPresent());
        return TopN.of(
                        all,
                        MAX_GROUPS_PER_TOPIC,
                        Comparator.comparingInt(GroupSummary::members)
                                .reversed()
                                .thenComparing(GroupSummary::groupId))
                .stream()
                .flatMap(group -> GroupViews.inTopic(group, topic).stream());
    }
}
