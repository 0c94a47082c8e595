package io.millrace.kafka.api.data;

import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.partition.transaction.TransactionMarker;
import io.millrace.partition.transaction.TransactionMarkers;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;

/**
 * WriteTxnMarkers (key 27), versions 1-2, which tools use to end hanging transactions: v1 is flexible, v2 adds the
 * transaction version (KIP-1228). Brokers use a separate protocol for markers. No known difference from Kafka.
 */
final class WriteTxnMarkersHandler implements ApiHandler<WriteTxnMarkersRequestData, WriteTxnMarkersResponseData> {
    private final TransactionMarkers markers;

    WriteTxnMarkersHandler(TransactionMarkers markers) {
        this.markers = markers;
    }

    @Override
    public Future<WriteTxnMarkersResponseData> handle(RequestContext context, WriteTxnMarkersRequestData request) {
        List<Future<WritableTxnMarkerResult>> written =
                request.markers().stream().map(this::write).toList();
        return Future.all(written).map(all -> new WriteTxnMarkersResponseData().setMarkers(all.list()));
    }

    private Future<WritableTxnMarkerResult> write(WritableTxnMarker marker) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (WritableTxnMarkerTopic topic : marker.topics()) {
            topic.partitionIndexes().forEach(partition -> partitions.add(new TopicPartition(topic.name(), partition)));
        }
        TransactionMarker outcome = new TransactionMarker(
                marker.producerId(),
                marker.producerEpoch(),
                marker.coordinatorEpoch(),
                marker.transactionResult(),
                marker.transactionVersion(),
                partitions);
        return markers.write(outcome).map(refusals -> toResult(marker, refusals));
    }

    private static WritableTxnMarkerResult toResult(WritableTxnMarker marker, List<Optional<OperationError>> refusals) {
        Iterator<Optional<OperationError>> next = refusals.iterator();
        WritableTxnMarkerResult result = new WritableTxnMarkerResult().setProducerId(marker.producerId());
        for (WritableTxnMarkerTopic topic : marker.topics()) {
            List<WritableTxnMarkerPartitionResult> partitions = new ArrayList<>();
            for (int partition : topic.partitionIndexes()) {
                partitions.add(new WritableTxnMarkerPartitionResult()
                        .setPartitionIndex(partition)
                        .setErrorCode(ErrorCodes.of(next.next()).code()));
            }
            result.topics()
                    .add(new WritableTxnMarkerTopicResult()
                            .setName(topic.name())
                            .setPartitions(partitions));
        }
        return result;
    }
}
