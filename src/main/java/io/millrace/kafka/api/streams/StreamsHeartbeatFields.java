package io.millrace.kafka.api.streams;

import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.EndpointPartitions;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.StatusCode;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.TaskOffsets;
import io.millrace.coordinator.group.event.StreamsMemberSpec;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.event.StreamsTopology.Copartitioned;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.event.StreamsTopology.Subtopology;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.group.streams.task.Tasks;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.group.ClientIdentities;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Converts StreamsGroupHeartbeat fields between Kafka's messages and the internal types. Stateless. */
final class StreamsHeartbeatFields {
    private static final int MISSING_TAGS_SINCE = 1;

    private StreamsHeartbeatFields() {}

    static StreamsGroupHeartbeat command(RequestContext context, StreamsGroupHeartbeatRequestData request) {
        return new StreamsGroupHeartbeat(
                request.groupId(),
                request.memberId(),
                request.memberEpoch(),
                Optional.ofNullable(request.instanceId()),
                Optional.ofNullable(request.rackId()),
                request.rebalanceTimeoutMs(),
                ClientIdentities.of(context),
                Optional.ofNullable(request.topology()).map(StreamsHeartbeatFields::topology),
                owned(request),
                Optional.ofNullable(request.processId()),
                Optional.ofNullable(request.userEndpoint())
                        .map(endpoint -> new StreamsMemberSpec.Endpoint(endpoint.host(), endpoint.port())),
                Optional.ofNullable(request.clientTags()).map(StreamsHeartbeatFields::pairs),
                request.endpointInformationEpoch(),
                new TaskOffsets(offsets(request.taskOffsets()), offsets(request.taskEndOffsets())),
                request.shutdownApplication(),
                true);
    }

    private static StreamsTopology topology(Topology topology) {
        return new StreamsTopology(
                topology.epoch(),
                topology.subtopologies().stream()
                        .map(part -> new Subtopology(
                                part.subtopologyId(),
                                part.sourceTopics(),
                                part.sourceTopicRegex(),
                                topics(part.stateChangelogTopics()),
                                part.repartitionSinkTopics(),
                                topics(part.repartitionSourceTopics()),
                                part.copartitionGroups().stream()
                                        .map(group -> new Copartitioned(
                                                numbers(group.sourceTopics()),
                                                numbers(group.sourceTopicRegex()),
                                                numbers(group.repartitionSourceTopics())))
                                        .toList()))
                        .toList());
    }

    private static List<Integer> numbers(List<Short> places) {
        return places.stream().map(Short::intValue).toList();
    }

    private static List<InternalTopic> topics(List<TopicInfo> topics) {
        return topics.stream()
                .map(topic -> new InternalTopic(
                        topic.name(), topic.partitions(), topic.replicationFactor(), pairs(topic.topicConfigs())))
                .toList();
    }

    private static SortedMap<String, String> pairs(List<KeyValue> pairs) {
        SortedMap<String, String> byKey = new TreeMap<>();
        pairs.forEach(pair -> byKey.put(pair.key(), pair.value()));
        return byKey;
    }

    private static Optional<Tasks> owned(StreamsGroupHeartbeatRequestData request) {
        List<StreamsGroupHeartbeatRequestData.TaskIds> active = request.activeTasks();
        List<StreamsGroupHeartbeatRequestData.TaskIds> standby = request.standbyTasks();
        List<StreamsGroupHeartbeatRequestData.TaskIds> warmup = request.warmupTasks();
        return active == null || standby == null || warmup == null
                ? Optional.empty()
                : Optional.of(Tasks.of(tasks(active), tasks(standby), tasks(warmup)));
    }

    private static List<TaskId> tasks(List<StreamsGroupHeartbeatRequestData.TaskIds> parts) {
        return parts.stream()
                .flatMap(part ->
                        part.partitions().stream().map(partition -> new TaskId(part.subtopologyId(), partition)))
                .toList();
    }

    private static Optional<Map<TaskId, Long>> offsets(@Nullable List<TaskOffset> offsets) {
        if (offsets == null) {
            return Optional.empty();
        }
        Map<TaskId, Long> byTask = new HashMap<>();
        offsets.forEach(offset -> byTask.put(new TaskId(offset.subtopologyId(), offset.partition()), offset.offset()));
        return Optional.of(byTask);
    }

    /**
     * Builds the response.
     *
     * @param aboutTopics text appended to the status detail about missing topics
     */
    static StreamsGroupHeartbeatResponseData response(
            StreamsGroupHeartbeat.Reply reply, short version, String aboutTopics) {
        StreamsGroupHeartbeatResponseData response = new StreamsGroupHeartbeatResponseData()
                .setMemberId(reply.memberId())
                .setMemberEpoch(reply.memberEpoch())
                .setHeartbeatIntervalMs(reply.heartbeatIntervalMs())
                .setTaskOffsetIntervalMs(reply.taskOffsetIntervalMs())
                .setAcceptableRecoveryLag(reply.acceptableRecoveryLag())
                .setEndpointInformationEpoch(reply.endpointEpoch())
                .setStatus(reply.statuses().stream()
                        .filter(status ->
                                version >= MISSING_TAGS_SINCE || status.code() != StatusCode.MISSING_CLIENT_TAGS)
                        .map(status -> status(status, aboutTopics))
                        .toList());
        reply.tasks()
                .ifPresent(tasks -> response.setActiveTasks(ids(tasks.active()))
                        .setStandbyTasks(ids(tasks.standby()))
                        .setWarmupTasks(ids(tasks.warmup())));
        reply.endpoints()
                .ifPresent(endpoints -> response.setPartitionsByUserEndpoint(
                        endpoints.stream().map(StreamsHeartbeatFields::endpoint).toList()));
        return response;
    }

    private static Status status(StreamsGroupHeartbeat.Status status, String aboutTopics) {
        return new Status()
                .setStatusCode(code(status.code()))
                .setStatusDetail(
                        status.code() == StatusCode.MISSING_INTERNAL_TOPICS
                                ? status.detail() + aboutTopics
                                : status.detail());
    }

    private static byte code(StatusCode hindrance) {
        return switch (hindrance) {
            case STALE_TOPOLOGY -> 0;
            case MISSING_SOURCE_TOPICS -> 1;
            case INCORRECTLY_PARTITIONED_TOPICS -> 2;
            case MISSING_INTERNAL_TOPICS -> 3;
            case SHUTDOWN_APPLICATION -> 4;
            case ASSIGNMENT_DELAYED -> 5;
            case MISSING_CLIENT_TAGS -> 6;
        };
    }

    private static List<TaskIds> ids(Collection<TaskId> tasks) {
        return bySubtopology(tasks).entrySet().stream()
                .map(part -> new TaskIds().setSubtopologyId(part.getKey()).setPartitions(part.getValue()))
                .toList();
    }

    /** Groups the partitions of tasks by subtopology. */
    static SortedMap<String, List<Integer>> bySubtopology(Collection<TaskId> tasks) {
        SortedMap<String, List<Integer>> parts = new TreeMap<>();
        tasks.forEach(task -> parts.computeIfAbsent(task.subtopology(), _ -> new ArrayList<>())
                .add(task.partition()));
        return parts;
    }

    private static EndpointToPartitions endpoint(EndpointPartitions endpoint) {
        return new EndpointToPartitions()
                .setUserEndpoint(new Endpoint()
                        .setHost(endpoint.endpoint().host())
                        .setPort(endpoint.endpoint().port()))
                .setActivePartitions(partitions(endpoint.active()))
                .setStandbyPartitions(partitions(endpoint.standby()));
    }

    private static List<TopicPartition> partitions(Map<String, List<Integer>> topics) {
        return topics.entrySet().stream()
                .map(topic -> new TopicPartition().setTopic(topic.getKey()).setPartitions(topic.getValue()))
                .toList();
    }
}
