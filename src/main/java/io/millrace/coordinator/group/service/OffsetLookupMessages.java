package io.millrace.coordinator.group.service;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import java.util.List;

/**
 * The RPC with which a coordinator queries the {@link OffsetLookups} of partition leaders.
 */
final class OffsetLookupMessages {
    static final PeerRequest<List<OffsetLookups.Key>, List<Long>> KIND =
            new PeerRequest<>("group-offset-lookups", WireFormat.SHORT_STRINGS) {};

    private OffsetLookupMessages() {}
}
