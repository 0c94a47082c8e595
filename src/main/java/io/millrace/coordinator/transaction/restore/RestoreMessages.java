package io.millrace.coordinator.transaction.restore;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import java.util.List;
import java.util.stream.Stream;

/**
 * The inter-broker messages of {@link RestoredTransactions}. Stateless.
 */
final class RestoreMessages {
    /** A restored log, and the offset at which it ended when its topic was deleted. */
    record RestoredLog(PartitionId partition, long endOffset) {}

    /** A transaction that is open in a partition. */
    record Query(TopicPartition partition, long producerId, short epoch) {}

    static final PeerRequest<List<RestoredLog>, List<String>> END =
            new PeerRequest<>("restored-transactions", WireFormat.SHORT_STRINGS) {};

    static final PeerRequest<List<Query>, List<Resolution>> RESOLVE = new PeerRequest<>(
            "resolve-transactions",
            WireFormat.SHORT_STRINGS.convert(
                    Resolution.class, String.class, Resolution::name, RestoreMessages::resolution)) {};

    private RestoreMessages() {}

    /** A newer broker may send other names. */
    private static Resolution resolution(String name) {
        return Stream.of(Resolution.values())
                .filter(known -> known.name().equals(name))
                .findFirst()
                .orElse(Resolution.UNKNOWN);
    }
}
