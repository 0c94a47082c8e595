package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.common.Outcome;
import io.millrace.common.ReaderId;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchPurpose;
import java.util.List;
import java.util.Optional;

/**
 * The inter-broker requests that read remote partitions and wait for their data. Both carry a fetch command. Stateless.
 */
final class ReadRpc {
    /** Only what consumers may see is read from another broker. */
    static final WireFormat ISOLATION = WireFormat.STANDARD.convert(
            FetchIsolation.class,
            Boolean.class,
            isolation -> isolation == FetchIsolation.LAST_STABLE_OFFSET,
            committed -> committed ? FetchIsolation.LAST_STABLE_OFFSET : FetchIsolation.HIGH_WATERMARK);

    private static final WireFormat FORMAT = ISOLATION
            .omit(FetchCommand.class, "clientRack", Optional.empty())
            .omit(FetchCommand.class, "purpose", FetchPurpose.CLIENT)
            .omit(FetchCommand.class, "reader", ReaderId.ANONYMOUS)
            .omit(PartitionRead.class, "currentLeaderEpoch", -1)
            .omit(PartitionRead.class, "lastFetchedEpoch", -1);

    static final PeerRequest<FetchCommand, List<Outcome<InMemoryFetchResult>>> KIND =
            new PeerRequest<>("http-read", FORMAT) {};
    /** Returns the number of readable bytes once there are any, or on timeout. */
    static final PeerRequest<FetchCommand, Integer> AWAIT = new PeerRequest<>("http-await", FORMAT) {};

    private ReadRpc() {}
}
