package io.millrace.cluster.quota;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.security.quota.ClientQuotas.QuotaKey;
import io.millrace.security.quota.QuotaKind;
import java.util.Map;

/**
 * The RPC with which a broker reports its clients' quota demand to another broker.
 */
final class QuotaDemandRpc {
    static final PeerRequest<Demands, Boolean> KIND = new PeerRequest<>(
            "quota-demands",
            WireFormat.SHORT_STRINGS.convert(
                    QuotaKind.class,
                    String.class,
                    QuotaKind::kafkaName,
                    name -> QuotaKind.forName(name).orElseThrow())) {};

    private QuotaDemandRpc() {}

    /** The quota demand of one broker's clients. Immutable. */
    record Demands(int nodeId, Map<QuotaKey, Double> parts) {
        Demands {
            parts = Map.copyOf(parts);
        }
    }
}
