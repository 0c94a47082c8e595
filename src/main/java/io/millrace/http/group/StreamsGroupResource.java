package io.millrace.http.group;

import static io.millrace.http.RequiredPermissions.onGroup;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupDescribe.DescribedMember;
import io.millrace.coordinator.group.event.StreamsMemberSpec;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Problems;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.group.StreamsApplication.Instance;
import io.millrace.http.group.StreamsApplication.Member;
import io.millrace.http.group.StreamsApplication.Move;
import io.millrace.http.group.StreamsApplication.Part;
import io.millrace.http.group.StreamsApplication.Standby;
import io.millrace.http.group.StreamsApplication.Topology;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Serves {@code GET /admin/groups/{group}/streams} for a Kafka Streams application whose tasks the broker assigns: its
 * topology, task assignment, state store lag, and the reasons for task moves. Requests are forwarded to the group
 * coordinator. Thread-safe because it has no state of its own.
 */
public final class StreamsGroupResource {

    /** Reported by a member that has not yet looked up a changelog's end offset. */
    private static final long UNKNOWN_END = Long.MAX_VALUE;

    private final GroupService groups;
    private final CoordinatorForwarding forwarding;

    public StreamsGroupResource(GroupService groups, CoordinatorLookup coordinators, ForwardedRequests forwarded) {
        this.groups = groups;
        this.forwarding = new CoordinatorForwarding(coordinators, forwarded);
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/groups/{group}/streams",
                        onGroup(DESCRIBE),
                        "Describes a Kafka Streams application: its topology, tasks, standby lag and task moves")
                .via(forwarding.as("group-streams"))
                .handle(StreamsApplication.class, this::describe);
    }

    private Future<StreamsApplication> describe(ApiRequest request) {
        String group = request.pathParameter("group");
        return groups.submit(group, new StreamsGroupDescribe(group))
                .map(outcome -> application(Problems.valueOf(outcome), request.permissions()));
    }

    private static StreamsApplication application(StreamsGroupDescribe.Reply group, CallerPermissions permissions) {
        Map<TaskId, Long> ends = latestEnds(group);
        Map<String, List<Member>> byInstance = new TreeMap<>();
        group.members()
                .forEach(member -> byInstance
                        .computeIfAbsent(member.spec().processId(), _ -> new ArrayList<>())
                        .add(member(member, ends)));
        boolean seesAll = group.topology().stream()
                .flatMap(topology -> topology.topics().stream())
                .allMatch(permissions::canSeeTopic);
        return new StreamsApplication(
                group.groupId(),
                group.state(),
                group.groupEpoch(),
                group.assignmentEpoch(),
                group.assignorName(),
                group.problems().stream()
                        .map(problem -> seesAll
                                ? problem.detail()
                                : "There is a problem with topics that you are not authorized to describe.")
                        .toList(),
                group.topology()
                        .map(topology -> topology(topology, permissions))
                        .orElse(null),
                byInstance.entrySet().stream()
                        .map(each -> new Instance(each.getKey(), each.getValue()))
                        .toList(),
                group.moves().stream()
                        .map(move -> new Move(
                                move.task().toString(),
                                move.from().orElse(null),
                                move.to(),
                                move.atMs(),
                                move.reason()))
                        .toList());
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

    private static Member member(DescribedMember member, Map<TaskId, Long> ends) {
        StreamsMemberSpec spec = member.spec();
        List<Standby> standby = new ArrayList<>();
        for (TaskId task : member.running().standby()) {
            Long offset = member.offsets().get(task);
            Long end = ends.get(task);
            standby.add(new Standby(task.toString(), offset == null || end == null ? null : Math.max(0, end - offset)));
        }
        return new Member(
                member.memberId(),
                spec.client().clientId(),
                spec.client().clientHost(),
                spec.instanceId().orElse(null),
                spec.tags(),
                member.memberEpoch(),
                namesExcept(member.running().active(), List.of()),
                standby,
                namesExcept(member.target().active(), member.running().active()),
                namesExcept(member.running().active(), member.target().active()));
    }

    private static List<String> namesExcept(Collection<TaskId> tasks, Collection<TaskId> excluded) {
        return tasks.stream()
                .filter(task -> !excluded.contains(task))
                .map(TaskId::toString)
                .toList();
    }

    /** Omits topics that the caller may not see. */
    private static Topology topology(StreamsTopology topology, CallerPermissions permissions) {
        Function<Stream<String>, List<String>> visible =
                topics -> topics.filter(permissions::canSeeTopic).toList();
        return new Topology(
                topology.epoch(),
                topology.subtopologies().stream()
                        .map(part -> new Part(
                                part.id(),
                                visible.apply(part.sourceTopics().stream()),
                                visible.apply(part.repartitionSources().stream().map(InternalTopic::name)),
                                visible.apply(part.repartitionSinks().stream()),
                                visible.apply(part.changelogs().stream().map(InternalTopic::name))))
                        .toList());
    }
}
