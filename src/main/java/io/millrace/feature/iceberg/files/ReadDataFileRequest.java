package io.millrace.feature.iceberg.files;

import io.millrace.cluster.rpc.WireFormat;
import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A request for a byte range of a data file on another broker. Immutable. */
record ReadDataFileRequest(String table, String name, long position, int maxBytes) {
    static final PeerRequest<ReadDataFileRequest, FilePart> KIND =
            new PeerRequest<>("table-file", WireFormat.SHORT_STRINGS) {};


}
