package io.millrace.feature.iceberg.files;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A request for a byte range of a data file on another broker. Immutable. */
record ReadDataFileRequest(String table, String name, long position, int maxBytes) {
    static final PeerRequest<ReadDataFileRequest, FilePart> KIND =
            new PeerRequest<>("table-file", 1, new RequestCodec(), new ResponseCodec());

    private static final class RequestCodec implements PeerCodec<ReadDataFileRequest> {
        @Override
        public void write(DataOutput out, ReadDataFileRequest call) throws IOException {
            out.writeUTF(call.table());
            out.writeUTF(call.name());
            out.writeLong(call.position());
            out.writeInt(call.maxBytes());
        }

        @Override
        public ReadDataFileRequest read(DataInput in) throws IOException {
            return new ReadDataFileRequest(in.readUTF(), in.readUTF(), in.readLong(), in.readInt());
        }
    }

    private static final class ResponseCodec implements PeerCodec<FilePart> {
        @Override
        public void write(DataOutput out, FilePart part) throws IOException {
            byte[] bytes = new byte[part.bytes().remaining()];
            part.bytes().duplicate().get(bytes);
            out.writeLong(part.sizeBytes());
            out.writeInt(bytes.length);
            out.write(bytes);
        }

        @Override
        public FilePart read(DataInput in) throws IOException {
            long sizeBytes = in.readLong();
            int length = in.readInt();
            if (length < 0 || length > DataFiles.MAX_PART_BYTES) {
                throw new IOException("invalid chunk size of " + length + " bytes");
            }
            byte[] bytes = new byte[length];
            in.readFully(bytes);
            return new FilePart(sizeBytes, ByteBuffer.wrap(bytes));
        }
    }
}
