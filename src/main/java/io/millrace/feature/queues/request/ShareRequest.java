package io.millrace.feature.queues.request;

import io.millrace.common.ClientKeys;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.security.access.Caller;
import java.util.List;
import java.util.Map;

/**
 * The fields common to ShareFetch and ShareAcknowledge requests. Immutable.
 *
 * @param caller the caller whose permissions apply
 * @param client a human-readable client name that includes the host
 * @param connection the connection that the request arrived on; closing it closes the session
 * @param sessionEpoch 0 opens a session, -1 closes it; otherwise the previous epoch plus one
 * @param added the partitions to add to the session
 * @param forgotten the partitions to remove from the session
 */
public record ShareRequest(
        String groupId,
        String memberId,
        Caller caller,
        String client,
        String connection,
        int sessionEpoch,
        List<PartitionId> added,
        List<PartitionId> forgotten,
        Map<PartitionId, List<Acknowledgement>> acknowledgements) {
    /** The epoch that opens a session. */
    public static final int INITIAL = 0;

    /** The epoch that closes a session. */
    public static final int FINAL = -1;

    public ShareRequest {
        added = List.copyOf(added);
        forgotten = List.copyOf(forgotten);
        acknowledgements = ClientKeys.copyOf(acknowledgements);
    }
}
