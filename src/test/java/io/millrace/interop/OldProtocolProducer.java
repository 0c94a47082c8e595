package io.millrace.interop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.WireClient;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A producer whose transactions share an epoch, as before Kafka 4. It writes to partition 0 of a topic on a standalone broker. */
final class OldProtocolProducer {
    private static final int TIMEOUT_MS = 600_000;

    private final FatJarNode node;
    private final String id;
    private final String topic;
    private final InitProducerIdResponseData identity;
    private int sequence;

    OldProtocolProducer(FatJarNode node, String id, String topic) {
        this.node = node;
        this.id = id;
        this.topic = topic;
        var request = new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(TIMEOUT_MS);
        this.identity = Await.until(
                "the coordinator is ready",
                Await.PATIENCE,
                () -> {
                    ask(
                            ApiKeys.FIND_COORDINATOR,
                            1,
                            new FindCoordinatorRequestData()
                                    .setKeyType((byte) 1)
                                    .setKey(id));
                    return (InitProducerIdResponseData) ask(ApiKeys.INIT_PRODUCER_ID, 1, request);
                },
                response -> response.errorCode() == 0);
    }

    void addPartition() {
        var request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(id)
                .setV3AndBelowProducerId(identity.producerId())
                .setV3AndBelowProducerEpoch(identity.producerEpoch());
        request.v3AndBelowTopics()
                .add(new AddPartitionsToTxnTopic().setName(topic).setPartitions(List.of(0)));
        Await.until("the partition is added", () -> {
            var response = (AddPartitionsToTxnResponseData) ask(ApiKeys.ADD_PARTITIONS_TO_TXN, 3, request);
            return Objects.requireNonNull(response.resultsByTopicV3AndBelow().find(topic))
                            .resultsByPartition()
                            .find(0)
                            .partitionErrorCode()
                    == 0;
        });
    }

    OldProtocolProducer send(String value) {
        addPartition();
        var request = new ProduceRequestData()
                .setTransactionalId(id)
                .setAcks((short) -1)
                .setTimeoutMs(TIMEOUT_MS);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setRecords(MemoryRecords.withTransactionalRecords(
                                        Compression.NONE,
                                        identity.producerId(),
                                        identity.producerEpoch(),
                                        sequence++,
                                        new SimpleRecord(value.getBytes(UTF_8)))))));
        Await.until(
                "the record is written",
                () -> ((ProduceResponseData) ask(ApiKeys.PRODUCE, 9, request))
                                .responses()
                                .iterator()
                                .next()
                                .partitionResponses()
                                .get(0)
                                .errorCode()
                        == 0);
        return this;
    }

    /** Adds an offset for partition 0 of an input topic to the transaction. */
    void sendOffset(String group, String input, long offset) {
        var add = new AddOffsetsToTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(identity.producerId())
                .setProducerEpoch(identity.producerEpoch())
                .setGroupId(group);
        var commit = new TxnOffsetCommitRequestData()
                .setTransactionalId(id)
                .setProducerId(identity.producerId())
                .setProducerEpoch(identity.producerEpoch())
                .setGroupId(group)
                .setTopics(List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic()
                        .setName(input)
                        .setPartitions(List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition()
                                .setCommittedOffset(offset)))));
        Await.until("the offset is pending", () -> {
            ask(ApiKeys.FIND_COORDINATOR, 1, new FindCoordinatorRequestData().setKey(group));
            ask(ApiKeys.ADD_OFFSETS_TO_TXN, 3, add);
            var response = (TxnOffsetCommitResponseData) ask(ApiKeys.TXN_OFFSET_COMMIT, 3, commit);
            return response.topics().getFirst().partitions().getFirst().errorCode() == 0;
        });
    }

    Errors end(boolean commit) {
        var request = new EndTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(identity.producerId())
                .setProducerEpoch(identity.producerEpoch())
                .setCommitted(commit);
        return Errors.forCode(((EndTxnResponseData) ask(ApiKeys.END_TXN, 3, request)).errorCode());
    }

    private ApiMessage ask(ApiKeys key, int version, ApiMessage request) {
        try (WireClient wire = node.wire()) {
            return wire.ask(key, version, request);
        }
    }
}
