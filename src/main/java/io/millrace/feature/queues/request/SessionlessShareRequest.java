package io.millrace.feature.queues.request;

import io.millrace.common.ClientKeys;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import java.util.List;
import java.util.Map;

/**
 * A sessionless request with acknowledgements and the partitions to fetch from. The consumer may send successive
 * requests through different brokers. Immutable.
 *
 * @param client a human-readable client name, or empty to keep the known one
 */
public record SessionlessShareRequest(
        String groupId,
        String memberId,
        String client,
        List<PartitionId> partitions,
        Map<PartitionId, List<Acknowledgement>> acknowledgements) {
    public SessionlessShareRequest {
        partitions = List.copyOf(partitions);
        acknowledgements = ClientKeys.copyOf(acknowledgements);
    }

    /** Returns the lock duration to report: that of a renewal, which confirms it to the client, or else the group's. */
    public int lockMs(int configuredMs) {
        for (List<Acknowledgement> ofPartition : acknowledgements.values()) {
            if (!ofPartition.isEmpty() && ofPartition.get(0).type() == Acknowledgement.AcknowledgeType.RENEW) {
                return ofPartition.get(0).lockMs(configuredMs);
            }
        }
        return configuredMs;
    }
}
