package io.millrace.feature.queues.service;

import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.routing.RoutedShares.AcquiredPartition;
import io.millrace.service.hosted.PolledRecords;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The records that a share consumer has acquired in one poll, and the acknowledgements that the broker makes for it. Confined to the poll. */
public interface AcquiredRecords extends PolledRecords {
    /** Converts fetched batches to the client's format. */
    @FunctionalInterface
    interface Converter {
        Future<AcquiredRecords> convert(
                List<AcquiredPartition> partitions, Function<PartitionId, String> topicNames, int maxBytes);
    }

    /** Returns the acknowledgements of the records that are not sent to the client. */
    Map<PartitionId, List<Acknowledgement>> autoAcknowledgements();

    /** Returns the acknowledgements to send if the client does not receive the records. */
    Map<PartitionId, List<Acknowledgement>> undeliveredAcks();

    /** Returns why a record could not be delivered, if that happened. */
    Optional<RuntimeException> unreadable();
}
