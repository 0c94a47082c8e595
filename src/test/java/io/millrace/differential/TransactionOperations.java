package io.millrace.differential;

import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/** Two transactional producers: x0 uses transaction version 2, and x1 adds its partitions itself, as in version 1. */
final class TransactionOperations {
    static final List<Operation> ALL = List.of(
            Operation.write("init-transactions", TransactionOperations::init),
            Operation.write("transact", oneAtATime(TransactionOperations::produce)),
            Operation.write("transact-offsets", oneAtATime(TransactionOperations::commitOffsets)),
            Operation.write("end-transaction", TransactionOperations::end),
            Operation.read("describe-transactions", TransactionOperations::describe),
            Operation.read("list-transactions", TransactionOperations::list));

    private static final int TIMEOUT_MS = 900_000;

    private TransactionOperations() {}

    /** Kafka verifies concurrent requests together, and chooses all their error codes by the API version of the first. */
    private static BiConsumer<Session, Step> oneAtATime(BiConsumer<Session, Step> action) {
        return (session, step) -> {
            synchronized (session.isKafka ? TransactionOperations.class : session) {
                action.accept(session, step);
            }
        };
    }

    private static String name(Step step) {
        return step.any("producer", "x0", "x1");
    }

    private static boolean isVersion2(Step step) {
        return name(step).equals("x0");
    }

    private static void init(Session session, Step step) {
        Producer producer = Producer.of(session, name(step));
        int version = step.version(ApiKeys.INIT_PRODUCER_ID);
        InitProducerIdRequestData request = new InitProducerIdRequestData()
                .setTransactionalId(session.name(name(step)))
                .setTransactionTimeoutMs(step.rareInt("timeout", TIMEOUT_MS, 0, -1, TIMEOUT_MS + 1));
        if (version >= 3 && producer.id >= 0 && step.flag("resume")) {
            request.setProducerId(producer.id).setProducerEpoch(producer.epoch(step));
        }
        InitProducerIdResponseData response = session.query(request, version, InitProducerIdResponseData.class);
        if (response.errorCode() == 0) {
            producer.become(session, response.producerId(), response.producerEpoch());
        }
        session.observe(response, version);
        awaitMarkers(session, name(step));
        describe(session, step);
    }

    private static void produce(Session session, Step step) {
        Producer producer = Producer.of(session, name(step));
        if (producer.id < 0) {
            return;
        }
        String id = session.name(name(step));
        if (!isVersion2(step) && !step.rareFlag("skip-add")) {
            AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                    .setV3AndBelowTransactionalId(id)
                    .setV3AndBelowProducerId(producer.id)
                    .setV3AndBelowProducerEpoch(producer.epoch(step));
            request.v3AndBelowTopics()
                    .add(new AddPartitionsToTxnTopic()
                            .setName(session.topic(step))
                            .setPartitions(List.of(Session.partition(step))));
            session.call(request, step.anyInt("add-version", 3, 2, 1, 0));
        }
        ProduceOperations.send(
                session, step, producer, id, isVersion2(step) ? step.version(12, 13) : step.version(3, 11));
        describe(session, step);
    }

    private static void commitOffsets(Session session, Step step) {
        Producer producer = Producer.of(session, name(step));
        if (producer.id < 0) {
            return;
        }
        String id = session.name(name(step));
        String topic = session.topic(step);
        if (!isVersion2(step) && !step.rareFlag("skip-add")) {
            session.call(
                    new AddOffsetsToTxnRequestData()
                            .setTransactionalId(id)
                            .setGroupId(session.name("g"))
                            .setProducerId(producer.id)
                            .setProducerEpoch(producer.epoch(step)),
                    step.anyInt("add-version", 4, 3, 1, 0));
        }
        session.call(
                new TxnOffsetCommitRequestData()
                        .setTransactionalId(id)
                        .setGroupId(session.name("g"))
                        .setProducerId(producer.id)
                        .setProducerEpoch(producer.epoch(step))
                        .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                                .setName(topic)
                                .setTopicId(session.topicId(topic))
                                .setPartitions(List.of(new TxnOffsetCommitRequestPartition()
                                        .setPartitionIndex(Session.partition(step))
                                        .setCommittedOffset(session.next())
                                        .setCommittedMetadata(OffsetOperations.metadata(step)))))),
                isVersion2(step) ? step.version(5, 6) : step.version(0, 4));
    }

    private static void end(Session session, Step step) {
        Producer producer = Producer.of(session, name(step));
        if (producer.id < 0) {
            return;
        }
        int version = isVersion2(step) ? 5 : step.version(0, 4);
        EndTxnResponseData response = session.call(
                new EndTxnRequestData()
                        .setTransactionalId(session.name(name(step)))
                        .setProducerId(producer.id)
                        .setProducerEpoch(producer.epoch(step))
                        .setCommitted(!step.flag("abort")),
                version,
                EndTxnResponseData.class);
        if (response.errorCode() == 0 && isVersion2(step)) {
            producer.become(session, response.producerId(), response.producerEpoch());
        }
        awaitMarkers(session, name(step));
    }

    private static void awaitMarkers(Session session, String name) {
        var request = new DescribeTransactionsRequestData().setTransactionalIds(List.of(session.name(name)));
        Session.poll(
                "the markers are written",
                () -> session.query(request, 0, DescribeTransactionsResponseData.class),
                response ->
                        !response.transactionStates().get(0).transactionState().startsWith("Prepare"));
        Await.passing(Duration.ofMillis(2));
    }

    private static void describe(Session session, Step step) {
        List<String> ids = List.of(session.name(name(step)), session.name("missing"));
        session.call(new DescribeTransactionsRequestData().setTransactionalIds(ids), 0);
    }

    private static void list(Session session, Step step) {
        String state = step.any("state", "all", "Ongoing", "Empty", "CompleteCommit", "CompleteAbort", "Nonsense");
        int version = step.version(ApiKeys.LIST_TRANSACTIONS);
        ListTransactionsResponseData response = session.query(
                new ListTransactionsRequestData()
                        .setStateFilters(state.equals("all") ? List.of() : List.of(state))
                        .setTransactionalIdPattern(
                                version < 2 ? null : session.name(step.any("pattern", ".*", "x0", "x", "("))),
                version,
                ListTransactionsResponseData.class);
        response.transactionStates().removeIf(txn -> !txn.transactionalId().startsWith(session.name("")));
        session.observe(response, version);
    }
}
