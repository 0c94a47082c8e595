package io.millrace.feature.queues.http.share;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.PartitionId;
import io.millrace.http.cluster.PeerFields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

/** A request to redeliver records to a share group, for a partition led by another broker. Immutable. */
record ShareRedeliveryRpc(String groupId, PartitionId partitionId, List<Long> offsets, int times) {
    private static final PeerCodec<Long> NUMBER = new NumberCodec();

    /** The response is the log start offset. */
    static final PeerRequest<ShareRedeliveryRpc, Long> KIND =
            new PeerRequest<>("http-share-reopen", 1, new RequestCodec(), NUMBER);

    private static final class RequestCodec implements PeerCodec<ShareRedeliveryRpc> {
        @Override
        public void write(DataOutput out, ShareRedeliveryRpc call) throws IOException {
            PeerFields.writeText(out, call.groupId());
            PeerFields.writeTopicId(out, call.partitionId().topicId());
            out.writeInt(call.partitionId().partition());
            PeerFields.writeList(out, call.offsets(), NUMBER);
            out.writeInt(call.times());
        }

        @Override
        public ShareRedeliveryRpc read(DataInput in) throws IOException {
            return new ShareRedeliveryRpc(
                    PeerFields.readText(in),
                    new PartitionId(PeerFields.readTopicId(in), in.readInt()),
                    PeerFields.readList(in, NUMBER),
                    in.readInt());
        }
    }

    private static final class NumberCodec implements PeerCodec<Long> {
        @Override
        public void write(DataOutput out, Long number) throws IOException {
            out.writeLong(number);
        }

        @Override
        public Long read(DataInput in) throws IOException {
            return in.readLong();
        }
    }
}
