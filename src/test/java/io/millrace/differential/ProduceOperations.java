package io.millrace.differential;

import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Produce requests of plain and idempotent producers. */
final class ProduceOperations {
    static final List<Operation> ALL = List.of(
            Operation.write("produce", ProduceOperations::produce),
            Operation.write("malformed", ProduceOperations::malformed),
            Operation.write("init-producer", ProduceOperations::initProducer),
            Operation.read("describe-producers", ProduceOperations::describeProducers));

    /** The latest version that names its topics. */
    static final int BY_NAME = 12;

    private static final int FIRST_WITH_ZSTD = 7;

    private ProduceOperations() {}

    private static void initProducer(Session session, Step step) {
        InitProducerIdResponseData response = session.query(
                new InitProducerIdRequestData().setTransactionalId(null),
                step.version(ApiKeys.INIT_PRODUCER_ID),
                InitProducerIdResponseData.class);
        Producer.of(session, step.any("producer", "i1", "i0"))
                .become(session, response.producerId(), response.producerEpoch());
        session.observe(response, step.version(ApiKeys.INIT_PRODUCER_ID));
    }

    private static void produce(Session session, Step step) {
        Producer producer = Producer.of(session, step.any("producer", "none", "i0", "i0", "i1"));
        if (producer.id >= 0 && step.rarely("bump", "no", "no", "yes").equals("yes")) {
            producer.become(session, producer.id, (short) (producer.epoch + 1));
        }
        send(session, step, producer, null, step.version(ApiKeys.PRODUCE));
    }

    /** Sends the producer's next batch, an earlier one again, or one after a gap. */
    static void send(Session session, Step step, Producer producer, @Nullable String transactionalId, int version) {
        String topic = session.topic(step);
        int partition = Session.partition(step);
        int count = step.anyInt("count", 1, 2, 3, 7);
        List<Producer.Sent> sent = producer.sent(topic, partition);
        int next = sent.isEmpty()
                ? 0
                : sent.get(sent.size() - 1).sequence()
                        + sent.get(sent.size() - 1).count();
        int sequence = next;
        short epoch = producer.epoch;
        MemoryRecords records;
        if (producer.id < 0) {
            records = MemoryRecords.withRecords(Batches.codec(step), Batches.records(session, step, count));
        } else {
            int back = step.rareInt("resend", 0, 1, 1, 2, 5, 6);
            if (back > 0 && back <= sent.size()) {
                sequence = sent.get(sent.size() - back).sequence();
                count = sent.get(sent.size() - back).count();
            } else {
                sequence += step.rareInt("gap", 0, 0, 3);
            }
            epoch = producer.epoch(step);
            SimpleRecord[] content = Batches.records(session, step, count);
            records = transactionalId == null
                    ? MemoryRecords.withIdempotentRecords(Batches.codec(step), producer.id, epoch, sequence, content)
                    : MemoryRecords.withTransactionalRecords(
                            Batches.codec(step), producer.id, epoch, sequence, content);
        }
        ProduceRequestData request = request(session, topic, partition, records)
                .setTransactionalId(transactionalId)
                .setAcks((short) step.rareInt("acks", -1, 1, 1, 1, transactionalId == null ? 2 : 1));
        var attempt = new Producer.Attempt(topic + partition, producer.id, epoch, sequence);
        step.label(producer.id < 0 ? "" : producer.classify(attempt, next));
        boolean success = append(session, request, version).errorCode() == 0;
        producer.onResponse(attempt, success);
        if (success && sequence >= next && epoch == producer.epoch) {
            sent.add(new Producer.Sent(sequence, count));
        }
    }

    private static void malformed(Session session, Step step) {
        MemoryRecords valid = MemoryRecords.withRecords(Batches.codec(step), Batches.records(session, step, 3));
        MemoryRecords records = Batches.corrupt(valid, step.any("defect", Batches.DEFECTS));
        if (append(
                                session,
                                request(session, session.name("a"), 0, records),
                                step.version(FIRST_WITH_ZSTD, ApiKeys.PRODUCE.latestVersion()))
                        .errorCode()
                == 0) {
            FetchOperations.observeLog(session, "a", 0, 0);
        }
    }

    static ProduceRequestData request(Session session, String topic, int partition, MemoryRecords records) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setTopicId(session.topicId(topic))
                        .setPartitionData(List.of(
                                new PartitionProduceData().setIndex(partition).setRecords(records))));
        return request;
    }

    /** Returns when consumers can see the batch, and the next one gets a later append time. */
    static PartitionProduceResponse append(Session session, ProduceRequestData request, int version) {
        PartitionProduceResponse result = session.call(request, version, ProduceResponseData.class)
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0);
        if (result.errorCode() == 0 && request.acks() == 1) {
            String topic = request.topicData().iterator().next().name();
            Session.poll(
                    "the batch is committed",
                    () -> FetchOperations.offset(session, topic, result.index(), FetchOperations.LATEST, 0),
                    end -> end > result.baseOffset());
        }
        Await.passing(Duration.ofMillis(2));
        return result;
    }

    private static void describeProducers(Session session, Step step) {
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        request.topics()
                .add(new DescribeProducersRequestData.TopicRequest()
                        .setName(session.topic(step))
                        .setPartitionIndexes(List.of(0, 1, 2)));
        session.call(request, 0);
    }
}
