package io.millrace.feature.iceberg.files;

import io.millrace.cluster.rpc.WireFormat;
import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Asks a broker to fetch a new data file and to respond once it is on disk. Immutable. */
public record ReplicateDataFileRequest(String table, String name) {
    public static final PeerRequest<ReplicateDataFileRequest, Boolean> KIND =
            new PeerRequest<>("table-keep", WireFormat.SHORT_STRINGS) {};


}
