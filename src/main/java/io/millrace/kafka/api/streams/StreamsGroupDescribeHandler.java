package io.millrace.kafka.api.streams;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.StreamsGroupDescribe;
import io.millrace.coordinator.group.event.StreamsMemberSpec;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.group.streams.task.Tasks;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.AuthorizedOperations;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Topology;
import org.apache.kafka.common.protocol.Errors;

/**
 * StreamsGroupDescribe (key 89), versions 0-1 (KIP-1071): v1 returns the assignor and can request the full topology
 * description, which is always reported as absent.
 */
final class StreamsGroupDescribeHandler
        implements ApiHandler<StreamsGroupDescribeRequestData, StreamsGroupDescribeResponseData> {
    private static final byte NOT_STORED = 1;
    private static final OperationError NO_GROUP_ID =
            new OperationError(OperationError.Reason.INVALID_GROUP_ID, "The group ID must not be empty.");

    private final GroupService groups;

    StreamsGroupDescribeHandler(GroupService groups) {
        this.groups = groups;
    }

    @Override
    public Future<StreamsGroupDescribeResponseData> handle(
            RequestContext context, StreamsGroupDescribeRequestData request) {
        List<Future<DescribedGroup>> described = request.groupIds().stream()
                .map(groupId -> describe(context, request, groupId))
                .toList();
        return Future.all(described).map(all -> new StreamsGroupDescribeResponseData().setGroups(all.list()));
    }

    private Future<DescribedGroup> describe(
            RequestContext context, StreamsGroupDescribeRequestData request, String groupId) {
        if (!context.isAuthorized(DESCRIBE, GROUP, groupId)) {
            return Future.succeededFuture(new DescribedGroup()
                    .setGroupId(groupId)
                    .setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code())
                    .setErrorMessage(RequestDeniedException.denialMessage(context, DESCRIBE, GROUP, groupId)));
        }
        if (groupId.isEmpty()) {
            return Future.succeededFuture(failed(groupId, NO_GROUP_ID));
        }
        int operations = request.includeAuthorizedOperations()
                ? AuthorizedOperations.of(context.access(), GROUP, groupId)
                : AuthorizedOperations.OMITTED;
        return groups.submit(groupId, new StreamsGroupDescribe(groupId))
                .map(outcome -> outcome instanceof Outcome.Done<StreamsGroupDescribe.Reply> done
                        ? visible(context, done.value())
                                .setAuthorizedOperations(operations)
                                .setTopologyDescriptionStatus(request.includeTopologyDescription() ? NOT_STORED : 0)
                        : failed(groupId, outcome.error()));
    }

    /** Hides the whole group if it has topics that the caller may not describe. */
    private static DescribedGroup visible(RequestContext context, StreamsGroupDescribe.Reply group) {
        boolean seen = group.topology().stream()
                .flatMap(topology -> topics(topology))
                .allMatch(topic -> context.isAuthorized(DESCRIBE, TOPIC, topic));
        return seen
                ? found(group)
                : new DescribedGroup()
                        .setGroupId(group.groupId())
                        .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                        .setErrorMessage("The group uses topics that " + context.principal()
                                + " is not authorized to describe.");
    }

    private static Stream<String> topics(StreamsTopology topology) {
        return Stream.concat(
                topology.topics().stream(),
                topology.subtopologies().stream().flatMap(part -> part.repartitionSinks().stream()));
    }

    private static DescribedGroup found(StreamsGroupDescribe.Reply group) {
        return new DescribedGroup()
                .setGroupId(group.groupId())
                .setGroupState(group.state())
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(group.assignorName())
                .setTopology(group.topology()
                        .map(StreamsGroupDescribeHandler::topology)
                        .orElse(null))
                .setMembers(group.members().stream()
                        .map(StreamsGroupDescribeHandler::member)
                        .toList());
    }

    private static Topology topology(StreamsTopology topology) {
        return new Topology()
                .setEpoch(topology.epoch())
                .setSubtopologies(topology.subtopologies().stream()
                        .map(part -> new Subtopology()
                                .setSubtopologyId(part.id())
                                .setSourceTopics(part.sourceTopics())
                                .setRepartitionSinkTopics(part.repartitionSinks())
                                .setStateChangelogTopics(topics(part.changelogs()))
                                .setRepartitionSourceTopics(topics(part.repartitionSources())))
                        .toList());
    }

    private static List<TopicInfo> topics(List<InternalTopic> topics) {
        return topics.stream()
                .map(topic -> new TopicInfo()
                        .setName(topic.name())
                        .setPartitions(topic.partitions())
                        .setReplicationFactor((short) topic.replicationFactor())
                        .setTopicConfigs(pairs(topic.configs())))
                .toList();
    }

    private static List<KeyValue> pairs(Map<String, String> pairs) {
        return pairs.entrySet().stream()
                .map(pair -> new KeyValue().setKey(pair.getKey()).setValue(pair.getValue()))
                .toList();
    }

    private static Member member(StreamsGroupDescribe.DescribedMember member) {
        StreamsMemberSpec spec = member.spec();
        return new Member()
                .setMemberId(member.memberId())
                .setMemberEpoch(member.memberEpoch())
                .setInstanceId(spec.instanceId().orElse(null))
                .setRackId(spec.rackId().orElse(null))
                .setClientId(spec.client().clientId())
                .setClientHost(spec.client().clientHost())
                .setTopologyEpoch(spec.topologyEpoch())
                .setProcessId(spec.processId())
                .setUserEndpoint(spec.endpoint()
                        .map(endpoint -> new Endpoint().setHost(endpoint.host()).setPort(endpoint.port()))
                        .orElse(null))
                .setClientTags(pairs(spec.tags()))
                .setTaskOffsets(offsets(member.offsets()))
                .setTaskEndOffsets(offsets(member.endOffsets()))
                .setAssignment(assignment(member.running()))
                .setTargetAssignment(assignment(member.target()));
    }

    private static List<TaskOffset> offsets(Map<TaskId, Long> offsets) {
        return new TreeMap<>(offsets)
                .entrySet().stream()
                        .map(offset -> new TaskOffset()
                                .setSubtopologyId(offset.getKey().subtopology())
                                .setPartition(offset.getKey().partition())
                                .setOffset(offset.getValue()))
                        .toList();
    }

    private static Assignment assignment(Tasks tasks) {
        return new Assignment()
                .setActiveTasks(ids(tasks.active()))
                .setStandbyTasks(ids(tasks.standby()))
                .setWarmupTasks(ids(tasks.warmup()));
    }

    private static List<TaskIds> ids(Collection<TaskId> tasks) {
        return StreamsHeartbeatFields.bySubtopology(tasks).entrySet().stream()
                .map(part -> new TaskIds().setSubtopologyId(part.getKey()).setPartitions(part.getValue()))
                .toList();
    }

    private static DescribedGroup failed(String groupId, OperationError operationError) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setErrorCode(ErrorCodes.of(operationError.reason()).code())
                .setErrorMessage(operationError.message());
    }
}
