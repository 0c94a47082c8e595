package io.millrace.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.WireClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/** Sends raw requests, so that no client validates them first. A reset is the command, which uses this protocol. */
record KafkaOperations(String bootstrap, WireClient wire) implements Operations {
    private static final int TIMEOUT_MS = 60_000;
    private static final Verdict NOT_ENCODABLE = new Verdict(false, "the protocol has no string of this length");

    @Override
    public Verdict createTopic(String name, int partitions, int replicas, Map<String, String> configs, boolean dryRun) {
        if (!configs.values().stream().allMatch(KafkaOperations::fits)) {
            return NOT_ENCODABLE;
        }
        var topic = new CreateTopicsRequestData.CreatableTopic()
                .setName(name)
                .setNumPartitions(partitions)
                .setReplicationFactor((short) replicas);
        configs.forEach((key, value) -> topic.configs()
                .add(new CreateTopicsRequestData.CreatableTopicConfig()
                        .setName(key)
                        .setValue(value)));
        var request = new CreateTopicsRequestData().setValidateOnly(dryRun).setTimeoutMs(TIMEOUT_MS);
        request.topics().add(topic);
        return send(7, request);
    }

    @Override
    public Verdict addPartitions(String topic, int count, boolean dryRun) {
        var request = new CreatePartitionsRequestData().setValidateOnly(dryRun).setTimeoutMs(TIMEOUT_MS);
        request.topics()
                .add(new CreatePartitionsRequestData.CreatePartitionsTopic()
                        .setName(topic)
                        .setCount(count)
                        .setAssignments(null));
        return send(3, request);
    }

    @Override
    public Verdict deleteTopic(String name) {
        return send(
                5, new DeleteTopicsRequestData().setTopicNames(List.of(name)).setTimeoutMs(TIMEOUT_MS));
    }

    @Override
    public Verdict alterTopicConfig(String topic, String key, @Nullable String value) {
        return alter(ConfigResource.Type.TOPIC, topic, key, value);
    }

    @Override
    public Verdict alterGroupConfig(String group, String key, @Nullable String value) {
        return alter(ConfigResource.Type.GROUP, group, key, value);
    }

    private Verdict alter(ConfigResource.Type type, String name, String key, @Nullable String value) {
        if (value != null && !fits(value)) {
            return NOT_ENCODABLE;
        }
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(type.id())
                .setResourceName(name);
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(key)
                        .setValue(value)
                        .setConfigOperation((byte) (value == null ? 1 : 0)));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return send(1, request);
    }

    @Override
    public Verdict produce(
            String topic, int partition, long timestampMs, byte @Nullable [] key, byte @Nullable [] value) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(MemoryRecords.withRecords(
                                        Compression.NONE, new SimpleRecord(timestampMs, key, value))))));
        return send(11, request);
    }

    @Override
    public Verdict commit(String group, String topic, int partition, long offset, String metadata) {
        return send(
                8,
                new OffsetCommitRequestData()
                        .setGroupId(group)
                        .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                                .setName(topic)
                                .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition()
                                        .setPartitionIndex(partition)
                                        .setCommittedOffset(offset)
                                        .setCommittedMetadata(metadata))))));
    }

    @Override
    public Verdict reset(String group, String topic, int partition, String target, long number) {
        String to = switch (target) {
            case "offset" -> Long.toString(number);
            case "timestamp" -> "@" + number;
            default -> target;
        };
        CapturedConsole console = new CapturedConsole("");
        int exitCode = console.runner()
                .run(
                        "group",
                        "reset-offsets",
                        "-b",
                        bootstrap,
                        "--topic=" + topic + ":" + partition,
                        "--to=" + to,
                        "--execute",
                        "--",
                        group);
        return new Verdict(exitCode == 0, console.err());
    }

    @Override
    public Verdict deleteGroup(String group) {
        return send(2, new DeleteGroupsRequestData().setGroupsNames(List.of(group)));
    }

    private static boolean fits(String value) {
        return value.length() <= Short.MAX_VALUE;
    }

    private Verdict send(int version, ApiMessage request) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        ApiMessage response = wire.ask(api, version, request);
        Set<Errors> errors = AbstractResponse.parseResponse(
                        api, MessageUtil.toByteBufferAccessor(response, (short) version), (short) version)
                .errorCounts()
                .keySet();
        assertThat(errors).as(response.toString()).isNotEmpty().doesNotContain(Errors.UNKNOWN_SERVER_ERROR);
        return new Verdict(errors.equals(Set.of(Errors.NONE)), response.toString());
    }
}
