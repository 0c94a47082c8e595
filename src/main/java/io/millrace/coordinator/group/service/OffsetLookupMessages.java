package io.millrace.coordinator.group.service;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TopicPartition;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The RPC with which a coordinator queries the {@link OffsetLookups} of partition leaders.
 *
 * <pre>
 *  request:  count int32, then topic UTF, partition int32, client hash int32
 *  response: count int32, then offset int64
 * </pre>
 */
final class OffsetLookupMessages {
    static final PeerRequest<List<OffsetLookups.Key>, List<Long>> KIND =
            new PeerRequest<>("group-offset-lookups", 1, new RequestCodec(), new ResponseCodec());

    private OffsetLookupMessages() {}

    private static final class RequestCodec implements PeerCodec<List<OffsetLookups.Key>> {
        @Override
        public void write(DataOutput out, List<OffsetLookups.Key> keys) throws IOException {
            out.writeInt(keys.size());
            for (OffsetLookups.Key key : keys) {
                out.writeUTF(key.partition().topic());
                out.writeInt(key.partition().partition());
                out.writeInt(key.clientHash());
            }
        }

        @Override
        public List<OffsetLookups.Key> read(DataInput in) throws IOException {
            List<OffsetLookups.Key> keys = new ArrayList<>();
            for (int left = LogViewMessages.count(in); left > 0; left--) {
                keys.add(new OffsetLookups.Key(new TopicPartition(in.readUTF(), in.readInt()), in.readInt()));
            }
            return keys;
        }
    }

    private static final class ResponseCodec implements PeerCodec<List<Long>> {
        @Override
        public void write(DataOutput out, List<Long> offsets) throws IOException {
            out.writeInt(offsets.size());
            for (long offset : offsets) {
                out.writeLong(offset);
            }
        }

        @Override
        public List<Long> read(DataInput in) throws IOException {
            List<Long> offsets = new ArrayList<>();
            for (int left = LogViewMessages.count(in); left > 0; left--) {
                offsets.add(in.readLong());
            }
            return offsets;
        }
    }
}
