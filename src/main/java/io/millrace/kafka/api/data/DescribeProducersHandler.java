package io.millrace.kafka.api.data;

import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.ActiveProducer;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.topic.TopicNames;
import io.millrace.partition.service.PartitionRef;
import io.millrace.partition.service.ProducerStateService;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.Errors;

/** DescribeProducers (key 61), version 0 (KIP-664). Differs from Kafka: errors carry a message. */
final class DescribeProducersHandler
        implements ApiHandler<DescribeProducersRequestData, DescribeProducersResponseData> {
    private static final int ANY_EPOCH = -1;

    private final ProducerStateService producers;

    DescribeProducersHandler(ProducerStateService producers) {
        this.producers = producers;
    }

    @Override
    public Future<DescribeProducersResponseData> handle(RequestContext context, DescribeProducersRequestData request) {
        List<Future<TopicResponse>> topics = new ArrayList<>();
        for (TopicRequest topic : request.topics()) {
            boolean allowed = context.isAuthorized(READ, TOPIC, topic.name());
            List<Future<PartitionResponse>> partitions = topic.partitionIndexes().stream()
                    .map(partition -> allowed
                            ? describe(topic.name(), partition)
                            : Future.succeededFuture(new PartitionResponse()
                                    .setPartitionIndex(partition)
                                    .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())))
                    .toList();
            topics.add(Future.all(partitions)
                    .map(all -> new TopicResponse().setName(topic.name()).setPartitions(all.list())));
        }
        return Future.all(topics).map(all -> new DescribeProducersResponseData().setTopics(all.list()));
    }

    private Future<PartitionResponse> describe(String topic, int partition) {
        Optional<String> invalid = TopicNames.validationError(topic);
        if (invalid.isPresent()) {
            return Future.succeededFuture(new PartitionResponse()
                    .setPartitionIndex(partition)
                    .setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code())
                    .setErrorMessage(invalid.get()));
        }
        return producers
                .activeProducers(new PartitionRef(TopicId.ZERO, topic, partition, ANY_EPOCH))
                .map(outcome -> toResponse(partition, outcome));
    }

    private static PartitionResponse toResponse(int partition, Outcome<List<ActiveProducer>> outcome) {
        PartitionResponse answer = new PartitionResponse().setPartitionIndex(partition);
        if (outcome instanceof Outcome.Refused<List<ActiveProducer>> refused) {
            return answer.setErrorCode(ErrorCodes.of(outcome).code())
                    .setErrorMessage(refused.error().message());
        }
        return answer.setActiveProducers(outcome.orElseThrow().stream()
                .map(DescribeProducersHandler::state)
                .toList());
    }

    private static ProducerState state(ActiveProducer producer) {
        return new ProducerState()
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.producerEpoch())
                .setLastSequence(producer.lastSequence())
                .setLastTimestamp(producer.lastTimestampMs())
                .setCoordinatorEpoch(producer.coordinatorEpoch())
                .setCurrentTxnStartOffset(producer.transactionFirstOffset());
    }
}
