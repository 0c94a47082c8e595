package io.millrace.feature.iceberg.files;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Asks a broker to fetch a new data file and to respond once it is on disk. Immutable. */
public record ReplicateDataFileRequest(String table, String name) {
    public static final PeerRequest<ReplicateDataFileRequest, Boolean> KIND =
            new PeerRequest<>("table-keep", 1, new RequestCodec(), new ResponseCodec());

    private static final class RequestCodec implements PeerCodec<ReplicateDataFileRequest> {
        @Override
        public void write(DataOutput out, ReplicateDataFileRequest call) throws IOException {
            out.writeUTF(call.table());
            out.writeUTF(call.name());
        }

        @Override
        public ReplicateDataFileRequest read(DataInput in) throws IOException {
            return new ReplicateDataFileRequest(in.readUTF(), in.readUTF());
        }
    }

    private static final class ResponseCodec implements PeerCodec<Boolean> {
        @Override
        public void write(DataOutput out, Boolean kept) throws IOException {
            out.writeBoolean(kept);
        }

        @Override
        public Boolean read(DataInput in) throws IOException {
            return in.readBoolean();
        }
    }
}
