package io.millrace.differential;

import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** A group with the consumer protocol. It uses the range assignor, which has only one correct result. */
final class ConsumerGroupOperations {
    static final List<Operation> ALL = List.of(
            Operation.write("consumer-join", ConsumerGroupOperations::join),
            Operation.write("consumer-heartbeat", ConsumerGroupOperations::heartbeat),
            Operation.write("consumer-leave", ConsumerGroupOperations::leave),
            Operation.read("describe-consumer-group", ConsumerGroupOperations::describe));

    private ConsumerGroupOperations() {}

    private static void join(Session session, Step step) {
        String name = step.any("member", "m0", "m1");
        Member member = Member.of(session, name);
        if (member.epoch == -1) {
            member.instanceId = step.flag("static") ? name : null;
        }
        boolean newId = member.epoch < 0 || (member.instanceId != null && step.rareFlag("new-id"));
        String id = newId ? name + "-" + session.next() : member.id;
        send(
                session,
                step,
                member,
                request(session, id, 0)
                        .setInstanceId(member.instanceId)
                        .setRebalanceTimeoutMs(step.rareInt("timeout", 1_800_000, -1))
                        .setServerAssignor(step.rarely("assignor", "range", "nonsense"))
                        .setRackId(name.equals("m1") ? "rack" : null)
                        .setSubscribedTopicNames(topics(session, step))
                        .setTopicPartitions(step.rareFlag("no-partitions") ? null : List.of()));
        describe(session, step);
    }

    private static List<String> topics(Session session, Step step) {
        return Arrays.stream(step.any("topics", "a", "a", "a,b", "b", "a,missing", "")
                        .split(",", -1))
                .filter(topic -> !topic.isEmpty())
                .map(session::name)
                .toList();
    }

    private static void heartbeat(Session session, Step step) {
        Member member = Member.of(session, step);
        if (member.epoch < 0) {
            return;
        }
        send(
                session,
                step,
                member,
                request(session, member.id(step), member.epoch(step))
                        .setSubscribedTopicNames(step.rareFlag("subscribe") ? topics(session, step) : null)
                        .setTopicPartitions(
                                step.any("owned", "assigned", "assigned", "unchanged")
                                                .equals("assigned")
                                        ? member.assigned
                                        : null));
    }

    private static void leave(Session session, Step step) {
        Member member = Member.of(session, step);
        send(
                session,
                step,
                member,
                request(session, member.id(step), step.anyInt("leave-epoch", -1, -2))
                        .setInstanceId(member.instanceId));
    }

    private static ConsumerGroupHeartbeatRequestData request(Session session, String memberId, int epoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(session.name("g"))
                .setMemberId(memberId)
                .setMemberEpoch(epoch);
    }

    private static void send(Session session, Step step, Member member, ConsumerGroupHeartbeatRequestData request) {
        var response = session.call(
                request, step.version(ApiKeys.CONSUMER_GROUP_HEARTBEAT), ConsumerGroupHeartbeatResponseData.class);
        if (response.errorCode() != 0) {
            return;
        }
        member.id = request.memberId();
        member.epoch = response.memberEpoch();
        if (response.assignment() != null) {
            member.assigned = response.assignment().topicPartitions().stream()
                    .map(topic ->
                            new TopicPartitions().setTopicId(topic.topicId()).setPartitions(topic.partitions()))
                    .toList();
        }
    }

    private static void describe(Session session, Step step) {
        session.call(
                new ConsumerGroupDescribeRequestData()
                        .setGroupIds(List.of(session.name("g")))
                        .setIncludeAuthorizedOperations(step.flag("operations")),
                step.version(ApiKeys.CONSUMER_GROUP_DESCRIBE));
    }
}
