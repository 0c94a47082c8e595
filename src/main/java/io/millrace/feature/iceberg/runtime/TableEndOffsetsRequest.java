package io.millrace.feature.iceberg.runtime;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TopicId;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The request for the end offsets of the tables that a broker coordinates. Its payload is the sender's node ID.
 * Stateless.
 */
final class TableEndOffsetsRequest {
    static final PeerRequest<Integer, Response> KIND =
            new PeerRequest<>("table-ends", 1, new RequestCodec(), new ResponseCodec());

    private TableEndOffsetsRequest() {}

    /**
     * The response from one broker's coordinator shards. Immutable.
     *
     * @param shards the shards that responded
     * @param offsets the first offset that is not in the table, by topic and partition
     */
    record Response(Set<Integer> shards, Map<TopicId, Map<Integer, Long>> offsets) {}

    private static final class RequestCodec implements PeerCodec<Integer> {
        @Override
        public void write(DataOutput out, Integer node) throws IOException {
            out.writeInt(node);
        }

        @Override
        public Integer read(DataInput in) throws IOException {
            return in.readInt();
        }
    }

    private static final class ResponseCodec implements PeerCodec<Response> {
        @Override
        public void write(DataOutput out, Response ends) throws IOException {
            out.writeInt(ends.shards().size());
            for (int shard : ends.shards()) {
                out.writeInt(shard);
            }
            out.writeInt(ends.offsets().size());
            for (Map.Entry<TopicId, Map<Integer, Long>> topic : ends.offsets().entrySet()) {
                TopicDeletedRequest.write(out, topic.getKey(), topic.getValue());
            }
        }

        @Override
        public Response read(DataInput in) throws IOException {
            Set<Integer> shards = new HashSet<>();
            for (int left = in.readInt(); left > 0; left--) {
                shards.add(in.readInt());
            }
            Map<TopicId, Map<Integer, Long>> offsets = new HashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                offsets.put(new TopicId(in.readLong(), in.readLong()), TopicDeletedRequest.readOffsets(in));
            }
            return new Response(shards, offsets);
        }
    }
}
