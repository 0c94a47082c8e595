package io.millrace.http.cluster;

import io.millrace.partition.service.FetchPurpose;
import java.util.Optional;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.AbortedTransaction;
import io.millrace.common.Outcome;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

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
            .omit(PartitionRead.class, "currentLeaderEpoch", -1)
            .omit(PartitionRead.class, "lastFetchedEpoch", -1);

    static final PeerRequest<FetchCommand, List<Outcome<InMemoryFetchResult>>> KIND = new PeerRequest<>("http-read", FORMAT) {};
    /** Returns the number of readable bytes once there are any, or on timeout. */
    static final PeerRequest<FetchCommand, Integer> AWAIT =
            new PeerRequest<>("http-await", FORMAT) {};

    private ReadRpc() {}





}
