package io.millrace.feature.iceberg.runtime;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TopicId;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Notifies a table's coordinator of the end offsets of its deleted topic. Records that are not in the table by then are
 * permanently lost. Immutable.
 *
 * @param endOffsets the end offsets by partition
 */
record TopicDeletedRequest(String name, TopicId topic, Map<Integer, Long> endOffsets) {
    static final PeerRequest<TopicDeletedRequest, Boolean> KIND =
            new PeerRequest<>("table-topic-gone", 1, new RequestCodec(), new ResponseCodec());

    static void write(DataOutput out, TopicId topic, Map<Integer, Long> offsets) throws IOException {
        out.writeLong(topic.mostSignificantBits());
        out.writeLong(topic.leastSignificantBits());
        out.writeInt(offsets.size());
        for (Map.Entry<Integer, Long> partition : offsets.entrySet()) {
            out.writeInt(partition.getKey());
            out.writeLong(partition.getValue());
        }
    }

    static Map<Integer, Long> readOffsets(DataInput in) throws IOException {
        Map<Integer, Long> offsets = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            offsets.put(in.readInt(), in.readLong());
        }
        return offsets;
    }

    private static final class RequestCodec implements PeerCodec<TopicDeletedRequest> {
        @Override
        public void write(DataOutput out, TopicDeletedRequest call) throws IOException {
            out.writeUTF(call.name());
            TopicDeletedRequest.write(out, call.topic(), call.endOffsets());
        }

        @Override
        public TopicDeletedRequest read(DataInput in) throws IOException {
            return new TopicDeletedRequest(in.readUTF(), new TopicId(in.readLong(), in.readLong()), readOffsets(in));
        }
    }

    private static final class ResponseCodec implements PeerCodec<Boolean> {
        @Override
        public void write(DataOutput out, Boolean noted) throws IOException {
            out.writeBoolean(noted);
        }

        @Override
        public Boolean read(DataInput in) throws IOException {
            return in.readBoolean();
        }
    }
}
