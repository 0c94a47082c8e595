package io.millrace.http.group;

import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupDescribe.DescribedMember;
import io.millrace.coordinator.group.command.StreamsGroupDescribe.TaskMove;
import io.millrace.coordinator.group.event.StreamsMemberSpec;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.event.StreamsTopology.Subtopology;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Problems;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Serves {@code GET /admin/groups/{group}/streams} for a Kafka Streams application whose tasks the broker assigns: its
 * topology, task assignment, state store lag, and the reasons for task moves. Requests are forwarded to the group
 * coordinator. Thread-safe because it has no state of its own.
 */
public final class StreamsGroupResource {
    private static final int TIMEOUT_MS = 10_000;

    /** Reported by a member that has not yet looked up a changelog's end offset. */
    private static final long UNKNOWN_END = Long.MAX_VALUE;

    private final GroupService groups;
    private final CoordinatorLookup coordinators;
    private final ForwardedRequests forwarded;

    public StreamsGroupResource(GroupService groups, CoordinatorLookup coordinators, ForwardedRequests forwarded) {
        this.groups = groups;
        this.coordinators = coordinators;
        this.forwarded = forwarded;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                "/admin/groups/{group}/streams",
                onGroup(DESCRIBE),
                forwarded.byOwner(
                        "group-streams",
                        request -> Future.succeededFuture(
                                Problems.valueOf(coordinators.ofKnownGroup(request.pathParameter("group")))
                                        .nodeId()),
                        TIMEOUT_MS,
                        this::describe));
    }

    private Future<ApiReply> describe(ApiRequest request) {
        String group = request.pathParameter("group");
        return groups.submit(group, new StreamsGroupDescribe(group))
                .map(outcome -> ApiReply.json(json(Problems.valueOf(outcome), request.permissions())));
    }

    private static JsonObject json(StreamsGroupDescribe.Reply group, CallerPermissions callerPermissions) {
        Map<TaskId, Long> ends = latestEnds(group);
        Map<String, JsonArray> byInstance = new TreeMap<>();
        group.members()
                .forEach(member -> byInstance
                        .computeIfAbsent(member.spec().processId(), unused -> new JsonArray())
                        .add(json(member, ends)));
        JsonArray instances = new JsonArray();
        byInstance.forEach((process, members) ->
                instances.add(new JsonObject().put("instance", process).put("members", members)));
        boolean seesAll = group.topology().stream()
                .flatMap(topology -> topology.topics().stream())
                .allMatch(callerPermissions::canSeeTopic);
        JsonArray problems = new JsonArray();
        group.problems()
                .forEach(problem -> problems.add(
                        seesAll
                                ? problem.detail()
                                : "There is a problem with topics that you are not authorized to describe."));
        JsonArray moves = new JsonArray();
        group.moves().forEach(move -> moves.add(json(move)));
        return new JsonObject()
                .put("group_id", group.groupId())
                .put("state", group.state())
                .put("epoch", group.groupEpoch())
                .put("assignment_epoch", group.assignmentEpoch())
                .put("assignor", group.assignorName())
                .put("problems", problems)
                .put(
                        "topology",
                        group.topology()
                                .map(topology -> json(topology, callerPermissions))
                                .orElse(null))
                .put("instances", instances)
                .put("moves", moves);
    }

    /** Returns the highest end offset that any member reported for each task. */
    private static Map<TaskId, Long> latestEnds(StreamsGroupDescribe.Reply group) {
        Map<TaskId, Long> latest = new HashMap<>();
        group.members()
                .forEach(member -> member.endOffsets().forEach((task, end) -> {
                    if (end < UNKNOWN_END) {
                        latest.merge(task, end, Math::max);
                    }
                }));
        return latest;
    }

    private static JsonObject json(DescribedMember member, Map<TaskId, Long> ends) {
        StreamsMemberSpec spec = member.spec();
        JsonArray standby = new JsonArray();
        for (TaskId task : member.running().standby()) {
            Optional<Long> behind = Optional.ofNullable(member.offsets().get(task))
                    .flatMap(offset -> Optional.ofNullable(ends.get(task)).map(end -> Math.max(0, end - offset)));
            standby.add(new JsonObject().put("task", task.toString()).put("behind", behind.orElse(null)));
        }
        return new JsonObject()
                .put("member", member.memberId())
                .put("client", spec.client().clientId())
                .put("host", spec.client().clientHost())
                .put("static_id", spec.instanceId().orElse(null))
                .put("tags", new JsonObject(new HashMap<>(spec.tags())))
                .put("epoch", member.memberEpoch())
                .put("active", names(member.running().active()))
                .put("standby", standby)
                .put(
                        "to_get",
                        names(without(member.target().active(), member.running().active())))
                .put(
                        "to_give_up",
                        names(without(member.running().active(), member.target().active())));
    }

    private static List<TaskId> without(Collection<TaskId> tasks, Collection<TaskId> others) {
        List<TaskId> left = new ArrayList<>(tasks);
        left.removeIf(others::contains);
        return left;
    }

    private static JsonArray names(Collection<TaskId> tasks) {
        return new JsonArray(tasks.stream().map(TaskId::toString).toList());
    }

    private static JsonObject json(TaskMove move) {
        return new JsonObject()
                .put("task", move.task().toString())
                .put("from", move.from().orElse(null))
                .put("to", move.to())
                .put("at_ms", move.atMs())
                .put("why", move.reason());
    }

    /** Omits topics that the caller may not see. */
    private static JsonObject json(StreamsTopology topology, CallerPermissions callerPermissions) {
        JsonArray parts = new JsonArray();
        for (Subtopology part : topology.subtopologies()) {
            parts.add(new JsonObject()
                    .put("id", part.id())
                    .put("sources", visibleTopics(part.sourceTopics(), callerPermissions))
                    .put("repartition_sources", topics(part.repartitionSources(), callerPermissions))
                    .put("repartition_sinks", visibleTopics(part.repartitionSinks(), callerPermissions))
                    .put("changelogs", topics(part.changelogs(), callerPermissions)));
        }
        return new JsonObject().put("epoch", topology.epoch()).put("parts", parts);
    }

    private static JsonArray visibleTopics(List<String> topics, CallerPermissions callerPermissions) {
        return new JsonArray(
                topics.stream().filter(callerPermissions::canSeeTopic).toList());
    }

    private static JsonArray topics(List<InternalTopic> topics, CallerPermissions callerPermissions) {
        return visibleTopics(topics.stream().map(InternalTopic::name).toList(), callerPermissions);
    }
}
