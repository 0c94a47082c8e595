package io.millrace.feature.queues.service;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.coordinator.DeliveryFailure;
import io.millrace.service.hosted.ConsumerException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * A client's acknowledgement of consecutive records. Immutable.
 *
 * @param delayMs the backoff of a release, or {@link Acknowledgement#AS_CONFIGURED}
 * @param reason the error that a rejection or the last release writes to the DLQ, or empty
 */
public record RangeAcknowledgement(
        TopicPartition partition, long first, long last, AcknowledgeType type, long delayMs, String reason) {
    private static final int MAX_PER_REQUEST = 10_000;

    /** Validates the ranges of one request, and returns them by partition, in order. */
    static Map<PartitionId, List<Acknowledgement>> validate(
            List<RangeAcknowledgement> ranges, Function<TopicPartition, PartitionId> resolve) {
        if (ranges.isEmpty() || ranges.size() > MAX_PER_REQUEST) {
            throw invalid("Specify 1 to " + MAX_PER_REQUEST
                    + " acknowledgements, each with a topic, a partition, an offset and a type.");
        }
        Map<PartitionId, List<Acknowledgement>> byPartition = new LinkedHashMap<>();
        for (RangeAcknowledgement range : ranges) {
            byPartition
                    .computeIfAbsent(resolve.apply(range.partition), absent -> new ArrayList<>())
                    .add(range.validate());
        }
        byPartition.values().forEach(RangeAcknowledgement::order);
        return byPartition;
    }

    private Acknowledgement validate() {
        String typeName = type.name().toLowerCase(Locale.ROOT);
        if (last < first) {
            throw invalid("last_offset " + last + " must not be less than offset " + first + ".");
        }
        if (type != AcknowledgeType.RELEASE && delayMs != Acknowledgement.AS_CONFIGURED) {
            throw invalid("delay_ms is only valid for type release, not " + typeName + ".");
        }
        if (type != AcknowledgeType.REJECT && type != AcknowledgeType.RELEASE && !reason.isEmpty()) {
            throw invalid("reason is only valid for the types release and reject, not " + typeName + ".");
        }
        if (reason.length() > DeliveryFailure.MAX_ERROR_CHARS) {
            throw invalid("reason must not exceed " + DeliveryFailure.MAX_ERROR_CHARS + " characters.");
        }
        return new Acknowledgement(first, last, type, delayMs, reason);
    }

    private static void order(List<Acknowledgement> acknowledgements) {
        acknowledgements.sort(Comparator.comparingLong(Acknowledgement::first));
        for (int i = 1; i < acknowledgements.size(); i++) {
            if (acknowledgements.get(i).first() <= acknowledgements.get(i - 1).last()) {
                throw invalid("Offset " + acknowledgements.get(i).first() + " is acknowledged twice in one request.");
            }
        }
    }

    private static ConsumerException invalid(String message) {
        return new ConsumerException(Reason.INVALID_REQUEST, message);
    }
}
