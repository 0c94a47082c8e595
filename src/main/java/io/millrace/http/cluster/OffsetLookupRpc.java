package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TimestampOffset;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;

/** An offset lookup for a partition led by another broker. Immutable. */
record OffsetLookupRpc(PartitionRef partition, OffsetQuery query) {
    static final PeerRequest<OffsetLookupRpc, TimestampOffset> KIND = new PeerRequest<>(
            "http-offset",
            ReadRpc.ISOLATION
                    .omit(PartitionRef.class, "currentLeaderEpoch", -1)
                    .order(OffsetQuery.AtTimestamp.class, "isolation", "timestampMs")
                    .variants(
                            OffsetQuery.class,
                            OffsetQuery.Earliest.class,
                            OffsetQuery.Latest.class,
                            OffsetQuery.MaxTimestamp.class,
                            OffsetQuery.AtTimestamp.class,
                            OffsetQuery.EarliestReadable.class,
                            OffsetQuery.EarliestLocal.class)) {};
}
