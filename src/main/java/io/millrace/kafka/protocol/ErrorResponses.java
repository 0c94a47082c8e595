package io.millrace.kafka.protocol;

import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;

/**
 * Builds the response in which every entry of a request has the same error. Kafka's classes do the work, except for two
 * that take quadratic time if topic names collide. Stateless.
 */
public final class ErrorResponses {
    private ErrorResponses() {}

    /** Returns empty if the client expects no response. */
    public static Optional<ApiMessage> of(AbstractRequest request, ApiException exception) {
        if (request.data() instanceof ProduceRequestData produce) {
            return produce.acks() == 0 ? Optional.empty() : Optional.of(of(produce, ApiError.fromThrowable(exception)));
        }
        if (request.data() instanceof WriteTxnMarkersRequestData markers) {
            return Optional.of(of(markers, ApiError.fromThrowable(exception)));
        }
        return Optional.ofNullable(request.getErrorResponse(0, exception)).map(AbstractResponse::data);
    }

    private static ApiMessage of(ProduceRequestData request, ApiError error) {
        ProduceResponseData response = new ProduceResponseData();
        for (var topic : request.topicData()) {
            var errors = new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId());
            for (var partition : topic.partitionData()) {
                errors.partitionResponses()
                        .add(new PartitionProduceResponse()
                                .setIndex(partition.index())
                                .setBaseOffset(-1)
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()));
            }
            response.responses().add(errors);
        }
        return response;
    }

    private static ApiMessage of(WriteTxnMarkersRequestData request, ApiError error) {
        WriteTxnMarkersResponseData response = new WriteTxnMarkersResponseData();
        for (var marker : request.markers()) {
            var result = new WritableTxnMarkerResult().setProducerId(marker.producerId());
            for (var topic : marker.topics()) {
                var errors = new WritableTxnMarkerTopicResult().setName(topic.name());
                for (int partition : topic.partitionIndexes()) {
                    errors.partitions()
                            .add(new WritableTxnMarkerPartitionResult()
                                    .setPartitionIndex(partition)
                                    .setErrorCode(error.error().code()));
                }
                result.topics().add(errors);
            }
            response.markers().add(result);
        }
        return response;
    }
}
