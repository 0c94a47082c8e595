package io.millrace.coordinator.group.service;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.monitor.LogView;
import java.util.List;
import java.util.Optional;

/**
 * The RPC with which a coordinator queries partition leaders for the state of their logs at the groups' committed
 * offsets.
 */
final class LogViewMessages {
    /** Requests only the start and end offsets of the log. */
    static final long NO_OFFSET = -1;

    static final PeerRequest<List<PartitionOffset>, List<Optional<LogView>>> KIND =
            new PeerRequest<>("group-log-views", WireFormat.SHORT_STRINGS) {};

    private LogViewMessages() {}

    /** An offset in a partition. */
    record PartitionOffset(TopicPartition partition, long offset) {}
}
