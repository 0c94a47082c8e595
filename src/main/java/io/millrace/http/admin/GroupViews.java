package io.millrace.http.admin;

import io.millrace.coordinator.group.command.ConsumerGroupDescribe;
import io.millrace.coordinator.group.command.DescribeGroup;
import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.event.TopicPartitions;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.http.CallerPermissions;
import io.millrace.metadata.ClusterImage;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Renders groups as JSON. Stateless. */
final class GroupViews {
    private GroupViews() {}

    /** Filters out whatever the caller may not see. */
    static JsonArray filterVisible(JsonArray groups, CallerPermissions callerPermissions) {
        return new JsonArray(groups.stream()
                .filter(group -> isVisible((JsonObject) group, callerPermissions))
                .toList());
    }

    static boolean isVisible(JsonObject group, CallerPermissions callerPermissions) {
        return callerPermissions.canSee(ResourceKind.GROUP, group.getString("group_id"));
    }

    static JsonObject toJson(ConsumerGroupDescribe.Reply group, ClusterImage all, CallerPermissions callerPermissions) {
        ClusterImage image = all.visibleTo(callerPermissions.access());
        JsonArray members = new JsonArray();
        group.members()
                .forEach(member -> members.add(new JsonObject()
                        .put("member_id", member.memberId())
                        .put("instance_id", member.groupInstanceId().orElse(null))
                        .put("client_id", member.client().clientId())
                        .put("client_host", member.client().clientHost())
                        .put("member_epoch", member.memberEpoch())
                        .put(
                                "topics",
                                new JsonArray(member.subscribedTopicNames().stream()
                                        .filter(callerPermissions::canSeeTopic)
                                        .toList()))
                        .put("assignment", assignment(member.assignment(), image))
                        .put("target", assignment(member.targetAssignment(), image))));
        return new JsonObject()
                .put("group_id", group.groupId())
                .put("type", "consumer")
                .put("state", group.state())
                .put("epoch", group.groupEpoch())
                .put("assignor", group.assignorName())
                .put("members", members);
    }

    private static JsonArray assignment(List<TopicPartitions> topics, ClusterImage image) {
        JsonArray assigned = new JsonArray();
        for (TopicPartitions topic : topics) {
            image.topic(topic.topicId())
                    .ifPresent(known -> assigned.add(new JsonObject()
                            .put("topic", known.name())
                            .put("partitions", new JsonArray(List.copyOf(topic.partitions())))));
        }
        return assigned;
    }

    /** Its tasks are at {@code /admin/groups/{group}/streams}. */
    static JsonObject toJson(StreamsGroupDescribe.Reply group) {
        JsonArray members = new JsonArray();
        group.members()
                .forEach(member -> members.add(new JsonObject()
                        .put("member_id", member.memberId())
                        .put("instance_id", member.spec().instanceId().orElse(null))
                        .put("client_id", member.spec().client().clientId())
                        .put("client_host", member.spec().client().clientHost())
                        .put("member_epoch", member.memberEpoch())));
        return new JsonObject()
                .put("group_id", group.groupId())
                .put("type", "streams")
                .put("state", group.state())
                .put("epoch", group.groupEpoch())
                .put("assignor", group.assignorName())
                .put("members", members);
    }

    static JsonObject toJson(DescribeGroup.Reply group) {
        JsonArray members = new JsonArray();
        group.members()
                .forEach(member -> members.add(new JsonObject()
                        .put("member_id", member.memberId())
                        .put("instance_id", member.groupInstanceId().orElse(null))
                        .put("client_id", member.client().clientId())
                        .put("client_host", member.client().clientHost())));
        return new JsonObject()
                .put("group_id", group.groupId())
                .put("type", "classic")
                .put("state", group.state())
                .put("assignor", group.protocolName())
                .put("members", members);
    }

    /** Returns the part of a group that concerns one topic, or empty if it has no committed offset there. */
    static Optional<JsonObject> inTopic(GroupSummary group, String topic) {
        return group.topic(topic)
                .map(there -> new JsonObject()
                        .put("group_id", group.groupId())
                        .put("state", group.state())
                        .put("type", group.type())
                        .put("members", group.members())
                        .put("lag", there.lagKnown() ? there.lag() : null)
                        .put("lag_ms", there.lagKnown() ? there.lagMs() : null));
    }

    static JsonObject toJson(RebalanceHistory.Reply history) {
        JsonArray rebalances = new JsonArray();
        history.rebalances()
                .forEach(rebalance -> rebalances.add(new JsonObject()
                        .put("generation", rebalance.generationId())
                        .put("began_ms", rebalance.startMs())
                        .put("took_ms", rebalance.durationMs())
                        .put("members", rebalance.memberCount())
                        .put("reasons", new JsonArray(rebalance.reasons()))
                        .put("trouble", rebalance.failureReason().orElse(null))));
        return new JsonObject().put("count", history.count()).put("rebalances", rebalances);
    }
}
