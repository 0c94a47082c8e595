package io.millrace.http.group;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.coordinator.group.command.ConsumerGroupDescribe;
import io.millrace.coordinator.group.command.DescribeGroup;
import io.millrace.coordinator.group.command.ShareGroupDescribe;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.coordinator.group.event.TopicPartitions;
import io.millrace.http.CallerPermissions;
import io.millrace.http.json.OneOf;
import io.millrace.metadata.ClusterImage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A group of any type and its members. Tasks and share-partitions have their own routes. */
record GroupDetails(
        String groupId,
        @OneOf({"classic", "consumer", "share", "streams"}) String type,
        String state,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer epoch,
        String assignor,
        List<Member> members) {

    /** Only members of the consumer protocol have topics, an assignment and a target. */
    record Member(
            String memberId,
            @Nullable String instanceId,
            String clientId,
            String clientHost,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Integer memberEpoch,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            List<String> topics,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            List<Assignment> assignment,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            List<Assignment> target) {

        static Member of(String memberId, Optional<String> instanceId, ClientIdentity client, @Nullable Integer epoch) {
            return new Member(
                    memberId, instanceId.orElse(null), client.clientId(), client.clientHost(), epoch, null, null, null);
        }
    }

    record Assignment(String topic, List<Integer> partitions) {}

    static GroupDetails of(ConsumerGroupDescribe.Reply group, ClusterImage image, CallerPermissions permissions) {
        ClusterImage visible = image.visibleTo(permissions.access());
        List<Member> members = group.members().stream()
                .map(member -> new Member(
                        member.memberId(),
                        member.groupInstanceId().orElse(null),
                        member.client().clientId(),
                        member.client().clientHost(),
                        member.memberEpoch(),
                        member.subscribedTopicNames().stream()
                                .filter(permissions::canSeeTopic)
                                .toList(),
                        assignment(member.assignment(), visible),
                        assignment(member.targetAssignment(), visible)))
                .toList();
        return new GroupDetails(
                group.groupId(), "consumer", group.state(), group.groupEpoch(), group.assignorName(), members);
    }

    static GroupDetails of(StreamsGroupDescribe.Reply group) {
        List<Member> members = group.members().stream()
                .map(member -> Member.of(
                        member.memberId(),
                        member.spec().instanceId(),
                        member.spec().client(),
                        member.memberEpoch()))
                .toList();
        return new GroupDetails(
                group.groupId(), "streams", group.state(), group.groupEpoch(), group.assignorName(), members);
    }

    static GroupDetails of(ShareGroupDescribe.Reply group) {
        List<Member> members = group.members().stream()
                .map(member -> Member.of(member.memberId(), Optional.empty(), member.client(), member.memberEpoch()))
                .toList();
        return new GroupDetails(
                group.groupId(), "share", group.state(), group.groupEpoch(), group.assignorName(), members);
    }

    static GroupDetails of(DescribeGroup.Reply group) {
        List<Member> members = group.members().stream()
                .map(member -> Member.of(member.memberId(), member.groupInstanceId(), member.client(), null))
                .toList();
        return new GroupDetails(group.groupId(), "classic", group.state(), null, group.protocolName(), members);
    }

    private static List<Assignment> assignment(List<TopicPartitions> topics, ClusterImage image) {
        return topics.stream()
                .flatMap(topic -> image
                        .topic(topic.topicId())
                        .map(known -> new Assignment(known.name(), List.copyOf(topic.partitions())))
                        .stream())
                .toList();
    }
}
