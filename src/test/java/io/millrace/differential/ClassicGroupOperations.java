package io.millrace.differential;

import io.millrace.testkit.WireClient;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/**
 * A classic group of at most two members, because with more the choice of the next leader is arbitrary. A step that
 * starts a rebalance also lets the other member rejoin, so that no request is pending between steps.
 */
final class ClassicGroupOperations {
    static final List<Operation> ALL = List.of(
            Operation.write("join", ClassicGroupOperations::join),
            Operation.write("sync", ClassicGroupOperations::sync),
            Operation.write("heartbeat", (session, step) -> heartbeat(session, step, Member.of(session, step))),
            Operation.write("leave", ClassicGroupOperations::leave),
            Operation.read("describe-group", ClassicGroupOperations::describe));

    private static final int TIMEOUT_MS = 1_800_000;
    private static final int LATEST_JOIN = 9;
    private static final String REBALANCING = "PreparingRebalance";
    private static final String LEADER = "leader";

    private ClassicGroupOperations() {}

    private static void join(Session session, Step step) {
        String name = step.any("member", "m0", "m1");
        Member member = Member.of(session, name);
        DescribedGroup group = group(session);
        Set<String> before = memberIds(group);
        if (!before.contains(member.id)) {
            member.id = "";
            member.instanceId = step.flag("static") ? name : null;
        }
        boolean restarts = member.instanceId != null && step.flag("restart");
        if (member.id.isEmpty() && before.size() > 1) {
            return;
        }
        int version = step.version(member.instanceId == null ? 0 : 5, LATEST_JOIN);
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId(session.name("g"))
                .setMemberId(restarts ? "" : member.id(step))
                .setGroupInstanceId(member.instanceId)
                .setSessionTimeoutMs(step.rareInt("session", TIMEOUT_MS, TIMEOUT_MS + 1, 1))
                .setRebalanceTimeoutMs(TIMEOUT_MS)
                .setProtocolType(step.rarely("type", "consumer", "connect", ""));
        List<String> topics = List.of(session.name(step.any("topic", "a", "a", "b")));
        byte[] subscription = Utils.toArray(ConsumerProtocol.serializeSubscription(new Subscription(topics)));
        boolean otherTopics = request.memberId().isEmpty()
                && group.groupState().equals("Stable")
                && group.members().stream()
                        .anyMatch(old -> name.equals(old.groupInstanceId())
                                && name.equals(member.instanceId)
                                && !Arrays.equals(old.memberMetadata(), subscription));
        step.label(otherTopics ? "restart-with-other-topics" : "");
        for (String protocol :
                step.rarely("protocols", "range", "range,sticky", "sticky", "").split(",", -1)) {
            if (!protocol.isEmpty()) {
                request.protocols()
                        .add(new JoinGroupRequestProtocol().setName(protocol).setMetadata(subscription));
            }
        }
        JoinGroupResponseData response = join(session, step, member, request, version, before);
        if (response.errorCode() == Errors.MEMBER_ID_REQUIRED.code()) {
            join(session, step, member, request.setMemberId(response.memberId()), version, before);
        }
    }

    private static JoinGroupResponseData join(
            Session session, Step step, Member member, JoinGroupRequestData request, int version, Set<String> before) {
        CompletableFuture<JoinGroupResponseData> pending = send(session, request, version);
        DescribedGroup group = Session.poll(
                "the join has arrived",
                () -> group(session),
                seen -> pending.isDone()
                        || (seen.groupState().equals(REBALANCING)
                                && seen.members().size() > 1
                                && (before.contains(request.memberId()) || !before.equals(memberIds(seen)))));
        Optional<JoinGroupResponseData> other = Optional.empty();
        if (group.groupState().equals(REBALANCING)) {
            other = rejoin(session, step, group, id -> before.contains(id) && !id.equals(request.memberId()));
        }
        JoinGroupResponseData response = await(pending);
        if (!response.memberId().isEmpty() && !response.memberId().equals("unknown")) {
            session.alias(response.memberId(), "member" + session.next());
        }
        if (response.errorCode() == 0) {
            session.joinsByMemberId.put(response.memberId(), request.duplicate().setMemberId(response.memberId()));
            member.id = response.memberId();
            joined(session, response);
        }
        session.observe(response, version);
        other.ifPresent(rejoined -> session.observe(rejoined, LATEST_JOIN));
        return response;
    }

    /** Lets the member for which the rebalance waits notice it and join again. */
    private static Optional<JoinGroupResponseData> rejoin(
            Session session, Step step, DescribedGroup group, Predicate<String> waitedFor) {
        return memberIds(group).stream().filter(waitedFor).findFirst().map(id -> {
            session.members.values().stream()
                    .filter(member -> member.id.equals(id))
                    .forEach(member -> heartbeat(session, step, member));
            JoinGroupResponseData response =
                    await(send(session, Objects.requireNonNull(session.joinsByMemberId.get(id)), LATEST_JOIN));
            joined(session, response);
            return response;
        });
    }

    private static void joined(Session session, JoinGroupResponseData response) {
        Member.of(session, LEADER).id = "of " + response.leader();
        session.members.values().stream()
                .filter(member -> member.id.equals(response.memberId()))
                .forEach(member -> member.epoch = response.generationId());
    }

    private static CompletableFuture<JoinGroupResponseData> send(
            Session session, JoinGroupRequestData request, int version) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (WireClient client = session.connect()) {
                        return (JoinGroupResponseData) Session.send(client, request, version);
                    }
                },
                task -> new Thread(task, "differential-join").start());
    }

    private static JoinGroupResponseData await(CompletableFuture<JoinGroupResponseData> pending) {
        try {
            return pending.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof UncheckedIOException closed ? closed : failed;
        }
    }

    private static void sync(Session session, Step step) {
        Member member = Member.of(session, step);
        DescribedGroup group = group(session);
        boolean leads = Member.of(session, LEADER).id.equals("of " + member.id);
        if (!leads && group.groupState().equals("CompletingRebalance")) {
            return; // A follower would wait for the leader.
        }
        int version = step.version(ApiKeys.SYNC_GROUP);
        SyncGroupRequestData request = new SyncGroupRequestData()
                .setGroupId(session.name("g"))
                .setMemberId(member.id(step))
                .setGenerationId(member.epoch(step))
                .setGroupInstanceId(version < 3 ? null : member.instanceId)
                .setProtocolType(step.rarely("type", "consumer", "connect"))
                .setProtocolName(step.rarely("protocol", "range", "sticky"));
        for (String id : step.rareFlag("assign-nothing") ? Set.<String>of() : memberIds(group)) {
            byte[] assignment = session.normalize("memberId", id).getBytes(StandardCharsets.UTF_8);
            request.assignments()
                    .add(new SyncGroupRequestAssignment().setMemberId(id).setAssignment(assignment));
        }
        session.call(request, version);
    }

    private static void heartbeat(Session session, Step step, Member member) {
        int version = step.anyInt("heartbeat-version", 4, 3, 2, 0);
        session.call(
                new HeartbeatRequestData()
                        .setGroupId(session.name("g"))
                        .setMemberId(member.id(step))
                        .setGenerationId(member.epoch(step))
                        .setGroupInstanceId(version < 3 ? null : member.instanceId),
                version);
    }

    private static void leave(Session session, Step step) {
        Member member = Member.of(session, step);
        int version = step.version(ApiKeys.LEAVE_GROUP);
        LeaveGroupRequestData request = new LeaveGroupRequestData().setGroupId(session.name("g"));
        if (version < 3) {
            request.setMemberId(member.id(step));
        } else {
            request.setMembers(List.of(new LeaveGroupRequestData.MemberIdentity()
                    .setMemberId(step.rareFlag("by-instance") ? "" : member.id(step))
                    .setGroupInstanceId(member.instanceId)));
        }
        session.call(request, version);
        DescribedGroup group = group(session);
        if (group.groupState().equals(REBALANCING)) {
            rejoin(session, step, group, id -> true).ifPresent(response -> session.observe(response, LATEST_JOIN));
        }
    }

    private static void describe(Session session, Step step) {
        int version = step.version(ApiKeys.DESCRIBE_GROUPS);
        session.call(
                new DescribeGroupsRequestData()
                        .setGroups(List.of(session.name("g")))
                        .setIncludeAuthorizedOperations(version >= 3 && step.flag("operations")),
                version);
    }

    private static DescribedGroup group(Session session) {
        var request = new DescribeGroupsRequestData().setGroups(List.of(session.name("g")));
        return session.query(request, 5, DescribeGroupsResponseData.class)
                .groups()
                .get(0);
    }

    private static Set<String> memberIds(DescribedGroup group) {
        return new TreeSet<>(
                group.members().stream().map(DescribedGroupMember::memberId).toList());
    }
}
