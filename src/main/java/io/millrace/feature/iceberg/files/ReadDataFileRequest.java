package io.millrace.feature.iceberg.files;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;

/** A request for a byte range of a data file on another broker. Immutable. */
record ReadDataFileRequest(String table, String name, long position, int maxBytes) {
    static final PeerRequest<ReadDataFileRequest, FilePart> KIND =
            new PeerRequest<>("table-file", WireFormat.SHORT_STRINGS) {};
}
