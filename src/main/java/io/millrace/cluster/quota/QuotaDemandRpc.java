package io.millrace.cluster.quota;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.security.quota.ClientQuotas.QuotaKey;
import io.millrace.security.quota.QuotaKind;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The RPC with which a broker reports its clients' quota demand to another broker.
 *
 * <pre>
 *  request:  node ID int32, count int32, then Kafka quota name UTF, user UTF, client ID UTF, fraction of the quota float64
 *  response: true
 * </pre>
 */
final class QuotaDemandRpc {
    static final PeerRequest<Demands, Boolean> KIND =
            new PeerRequest<>("quota-demands", 1, new RequestCodec(), new ResponseCodec());

    private static final int MAX_ENTRIES = 100_000;

    private QuotaDemandRpc() {}

    /** The quota demand of one broker's clients. Immutable. */
    record Demands(int nodeId, Map<QuotaKey, Double> parts) {
        Demands {
            parts = Map.copyOf(parts);
        }
    }

    private static final class RequestCodec implements PeerCodec<Demands> {
        @Override
        public void write(DataOutput out, Demands demands) throws IOException {
            out.writeInt(demands.nodeId());
            out.writeInt(demands.parts().size());
            for (Map.Entry<QuotaKey, Double> part : demands.parts().entrySet()) {
                out.writeUTF(part.getKey().kind().kafkaName());
                out.writeUTF(part.getKey().user());
                out.writeUTF(part.getKey().client());
                out.writeDouble(part.getValue());
            }
        }

        @Override
        public Demands read(DataInput in) throws IOException {
            int nodeId = in.readInt();
            int count = in.readInt();
            if (count < 0 || count > MAX_ENTRIES) {
                throw new IOException("invalid quota demand count " + count);
            }
            Map<QuotaKey, Double> parts = new HashMap<>();
            for (int left = count; left > 0; left--) {
                String kind = in.readUTF();
                QuotaKind known =
                        QuotaKind.forName(kind).orElseThrow(() -> new IOException("unknown quota '" + kind + "'"));
                parts.put(new QuotaKey(known, in.readUTF(), in.readUTF()), in.readDouble());
            }
            return new Demands(nodeId, parts);
        }
    }

    private static final class ResponseCodec implements PeerCodec<Boolean> {
        @Override
        public void write(DataOutput out, Boolean heard) throws IOException {
            out.writeBoolean(heard);
        }

        @Override
        public Boolean read(DataInput in) throws IOException {
            return in.readBoolean();
        }
    }
}
