package io.millrace.differential;

import java.util.List;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Committed offsets, and the requests that apply to groups of either protocol. */
final class OffsetOperations {
    static final List<Operation> ALL = List.of(
            Operation.write("commit", OffsetOperations::commit),
            Operation.read("fetch-offsets", OffsetOperations::fetch),
            Operation.write("delete-offsets", OffsetOperations::delete),
            Operation.read("list-groups", OffsetOperations::listGroups),
            Operation.write("delete-group", OffsetOperations::deleteGroup),
            Operation.read("find-coordinator", OffsetOperations::findCoordinator));

    private static final int MAX_METADATA = 4096;

    private OffsetOperations() {}

    static @Nullable String metadata(Step step) {
        int length = step.rareInt("metadata", 1, -1, 0, MAX_METADATA, MAX_METADATA + 1);
        return length < 0 ? null : "m".repeat(length);
    }

    private static void commit(Session session, Step step) {
        Member member = Member.of(session, step.any("member", "none", "m0", "m1"));
        int version = step.version(ApiKeys.OFFSET_COMMIT);
        String metadata = metadata(step);
        String topic = session.topic(step);
        session.call(
                new OffsetCommitRequestData()
                        .setGroupId(session.name("g"))
                        .setMemberId(member.id(step))
                        .setGenerationIdOrMemberEpoch(member.epoch(step))
                        .setGroupInstanceId(version < 7 ? null : member.instanceId)
                        .setTopics(List.of(new OffsetCommitRequestTopic()
                                .setName(topic)
                                .setTopicId(session.topicId(topic))
                                .setPartitions(List.of(new OffsetCommitRequestPartition()
                                        .setPartitionIndex(Session.partition(step))
                                        .setCommittedOffset(step.rareInt("offset", 0, -1_000) + (long) session.next())
                                        .setCommittedLeaderEpoch(step.anyInt("leader-epoch", -1, 0, 5))
                                        .setCommittedMetadata(metadata))))),
                version);
        if (metadata != null && metadata.length() > MAX_METADATA) {
            // Shows whether the group exists. Kafka's reads see a group without records only after an unrelated write.
            session.call(new OffsetDeleteRequestData().setGroupId(session.name("g")), 0);
        }
    }

    private static void fetch(Session session, Step step) {
        int version = step.version(ApiKeys.OFFSET_FETCH);
        boolean all = step.any("topics", "one", "all").equals("all") && version >= 2;
        String topic = session.topic(step);
        List<Integer> partitions = List.of(0, 1, 2);
        OffsetFetchRequestData request =
                new OffsetFetchRequestData().setRequireStable(version >= 7 && step.flag("stable"));
        if (version < 8) {
            var one = new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(partitions);
            request.setGroupId(session.name("g")).setTopics(all ? null : List.of(one));
        } else {
            var one = new OffsetFetchRequestTopics()
                    .setName(topic)
                    .setTopicId(session.topicId(topic))
                    .setPartitionIndexes(partitions);
            var group =
                    new OffsetFetchRequestGroup().setGroupId(session.name("g")).setTopics(all ? null : List.of(one));
            Member member = Member.of(session, step.any("member", "none", "none", "m0", "m1"));
            if (!member.id.isEmpty()) {
                group.setMemberId(member.id(step)).setMemberEpoch(member.epoch(step));
            }
            request.setGroups(List.of(group));
        }
        session.call(request, version);
    }

    /** If the topic no longer exists, waits until the coordinator has deleted its committed offsets. */
    static void awaitOffsetsOfDeletedTopic(Session session, String topic) {
        if (TopicOperations.describe(session, topic).errorCode() != 0) {
            var request =
                    new OffsetFetchRequestData().setGroupId(session.name("g")).setTopics(null);
            Session.poll(
                    "the offsets of the deleted topic are deleted",
                    () -> session.query(request, 7, OffsetFetchResponseData.class),
                    response -> response.topics().stream()
                            .noneMatch(offsets -> offsets.name().equals(topic)));
        }
    }

    private static void delete(Session session, Step step) {
        OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId(session.name("g"));
        request.topics()
                .add(new OffsetDeleteRequestTopic()
                        .setName(session.topic(step))
                        .setPartitions(List.of(
                                new OffsetDeleteRequestPartition().setPartitionIndex(Session.partition(step)))));
        session.call(request, 0);
    }

    private static void listGroups(Session session, Step step) {
        int version = step.version(ApiKeys.LIST_GROUPS);
        String state =
                version < 4 ? "all" : step.any("state", "all", "all", "Stable", "empty", "Reconciling", "Nonsense");
        String type = version < 5 ? "all" : step.any("type", "all", "all", "classic", "Consumer", "Nonsense");
        ListGroupsResponseData response = session.query(
                new ListGroupsRequestData()
                        .setStatesFilter(state.equals("all") ? List.of() : List.of(state))
                        .setTypesFilter(type.equals("all") ? List.of() : List.of(type)),
                version,
                ListGroupsResponseData.class);
        response.groups().removeIf(group -> !group.groupId().startsWith(session.name("")));
        session.observe(response, version);
    }

    private static void deleteGroup(Session session, Step step) {
        session.call(
                new DeleteGroupsRequestData().setGroupsNames(List.of(session.name("g"), session.name("missing"))),
                step.version(ApiKeys.DELETE_GROUPS));
    }

    private static void findCoordinator(Session session, Step step) {
        int version = step.version(ApiKeys.FIND_COORDINATOR);
        var request = new FindCoordinatorRequestData().setKeyType((byte) (version < 1 ? 0 : step.anyInt("type", 0, 1)));
        session.call(
                version < 4
                        ? request.setKey(session.name("g"))
                        : request.setCoordinatorKeys(List.of(session.name("g"), "")),
                version);
    }
}
