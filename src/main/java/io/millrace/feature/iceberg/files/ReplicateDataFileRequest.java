package io.millrace.feature.iceberg.files;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;

/** Asks a broker to fetch a new data file and to respond once it is on disk. Immutable. */
public record ReplicateDataFileRequest(String table, String name) {
    public static final PeerRequest<ReplicateDataFileRequest, Boolean> KIND =
            new PeerRequest<>("table-keep", WireFormat.SHORT_STRINGS) {};
}
