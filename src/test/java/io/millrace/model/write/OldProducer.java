package io.millrace.model.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.model.cluster.Life;
import io.millrace.model.state.Message;
import io.millrace.model.state.PartitionModel;
import io.millrace.model.state.Violation;
import io.millrace.testkit.Await;
import io.millrace.testkit.WireClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FindCoordinatorRequest;

/** Sends the requests of a producer from before Kafka 4, whose transactions all have one epoch. Owned by the thread of its sequence. */
final class OldProducer implements TransactionSession.Producer {
    /** A producer that waits for its topic asks this often and this many times before it backs off, so that it comes right after a restore. */
    private static final Duration EAGER_BACKOFF = Duration.ofMillis(2);

    private static final int EAGER_ATTEMPTS = 500;

    private final Life life;
    private final String id;
    private final Writer records;
    private InitProducerIdResponseData identity;
    private final Map<Integer, Integer> sequences = new HashMap<>();

    /** @param records makes the batches, and sends none of them */
    OldProducer(Life life, String id, Writer records) {
        this.life = life;
        this.id = id;
        this.records = records;
        identity = initialize();
    }

    private InitProducerIdResponseData initialize() {
        var request =
                new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(Transaction.TIMEOUT_MS);
        return life.get("a producer gets its ID", () -> {
            var response = (InitProducerIdResponseData) askCoordinator(ApiKeys.INIT_PRODUCER_ID, request);
            check(response.errorCode());
            return response;
        });
    }

    @Override
    public void begin() {
        // The first added partition begins the transaction.
    }

    private void addPartition(int partition) {
        var request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(id)
                .setV3AndBelowProducerId(identity.producerId())
                .setV3AndBelowProducerEpoch(identity.producerEpoch());
        request.v3AndBelowTopics()
                .add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                        .setName(life.topic())
                        .setPartitions(List.of(partition)));
        life.retry("a partition is added to a transaction", () -> {
            try (WireClient wire = coordinator()) {
                short error = add(wire, request);
                for (int left = EAGER_ATTEMPTS; left > 0 && error == Errors.UNKNOWN_TOPIC_OR_PARTITION.code(); left--) {
                    Await.passing(EAGER_BACKOFF);
                    error = add(wire, request);
                }
                check(error);
            }
        });
    }

    private static short add(WireClient wire, AddPartitionsToTxnRequestData request) {
        var response = (AddPartitionsToTxnResponseData) wire.ask(ApiKeys.ADD_PARTITIONS_TO_TXN, 3, request);
        return response.resultsByTopicV3AndBelow()
                .iterator()
                .next()
                .resultsByPartition()
                .iterator()
                .next()
                .partitionErrorCode();
    }

    @Override
    public List<Message> write(int partition, Random random) {
        List<ProducerRecord<String, String>> batch = records.batch(partition, random, List.of(50, 100, 100));
        int sequence = sequences.merge(partition, batch.size(), Integer::sum) - batch.size();
        addPartition(partition);
        long offset = life.get("a transactional write succeeds", () -> produce(partition, sequence, batch));
        life.log(partition + "@" + offset);
        return IntStream.range(0, batch.size())
                .mapToObj(index -> records.addToModel(batch.get(index), offset + index, PartitionModel.Status.OPEN))
                .toList();
    }

    private long produce(int partition, int sequence, List<ProducerRecord<String, String>> batch) {
        MemoryRecords encoded = MemoryRecords.withTransactionalRecords(
                Compression.NONE,
                identity.producerId(),
                identity.producerEpoch(),
                sequence,
                batch.stream()
                        .map(record -> new SimpleRecord(
                                record.timestamp(),
                                record.key().getBytes(UTF_8),
                                record.value().getBytes(UTF_8)))
                        .toArray(SimpleRecord[]::new));
        var request = new ProduceRequestData()
                .setTransactionalId(id)
                .setAcks((short) -1)
                .setTimeoutMs(30_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(life.topic())
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(encoded))));
        try (WireClient wire =
                life.brokers().node(life.describe(partition).leader().id()).wire()) {
            var response = ((ProduceResponseData) wire.ask(ApiKeys.PRODUCE, 9, request))
                    .responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .get(0);
            check(response.errorCode());
            return response.baseOffset();
        }
    }

    @Override
    public void end(boolean commit) {
        var request = new EndTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(identity.producerId())
                .setProducerEpoch(identity.producerEpoch())
                .setCommitted(commit);
        life.retry(
                "a transaction ends",
                () -> check(((EndTxnResponseData) askCoordinator(ApiKeys.END_TXN, request)).errorCode()));
    }

    @Override
    public boolean restartIfFenced() {
        int epoch = life.get(
                "a transaction is described",
                () -> life.admin()
                        .describeTransactions(List.of(id))
                        .description(id)
                        .get()
                        .producerEpoch());
        boolean fenced = epoch != identity.producerEpoch();
        if (fenced) {
            identity = initialize();
            sequences.clear();
        }
        return fenced;
    }

    private ApiMessage askCoordinator(ApiKeys key, ApiMessage request) {
        try (WireClient wire = coordinator()) {
            return wire.ask(key, 3, request);
        }
    }

    private WireClient coordinator() {
        var request = new FindCoordinatorRequestData()
                .setKey(id)
                .setKeyType(FindCoordinatorRequest.CoordinatorType.TRANSACTION.id());
        try (WireClient wire = life.brokers().node(1).wire()) {
            var response = (FindCoordinatorResponseData) wire.ask(ApiKeys.FIND_COORDINATOR, 3, request);
            check(response.errorCode());
            return life.brokers().node(response.nodeId()).wire();
        }
    }

    /** Makes the enclosing retry try again where the client would. */
    private void check(short code) {
        Errors error = Errors.forCode(code);
        Violation.require(
                error == Errors.NONE
                        || error == Errors.CONCURRENT_TRANSACTIONS
                        || error.exception() instanceof RetriableException,
                "an old producer gets no fatal error",
                id + ": " + error);
        Life.expect(error == Errors.NONE, error);
    }
}
