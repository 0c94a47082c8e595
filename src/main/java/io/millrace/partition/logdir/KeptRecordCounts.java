package io.millrace.partition.logdir;

import io.millrace.common.PartitionId;
import io.millrace.common.RecordAmount;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The committed records that the brokers have counted in their logs of deleted topics. Immutable once constructed. */
public final class KeptRecordCounts {
    private final Map<Replica, Counted> counts = new HashMap<>();

    /** The records of one kept log. Part of a response between brokers. */
    record Counted(PartitionId partition, long startOffset, RecordAmount amount) {}

    private record Replica(int nodeId, PartitionId partition) {}

    KeptRecordCounts(Map<Integer, List<Counted>> byBroker) {
        byBroker.forEach((node, logs) -> logs.forEach(log -> counts.put(new Replica(node, log.partition()), log)));
    }

    /** Returns the records that a restore brings back. Those that no leader has counted, such as remote ones, are estimated. */
    public RecordAmount of(TopicRestorePlan plan) {
        RecordAmount all = RecordAmount.NONE;
        for (TopicRestorePlan.Offsets range : plan.offsets()) {
            int leader = plan.topic().partitions().get(range.partition()).leader();
            Counted local =
                    counts.get(new Replica(leader, new PartitionId(plan.topic().id(), range.partition())));
            all = all.plus(
                    local == null
                            ? RecordAmount.ofOffsets(range.endOffset() - range.startOffset())
                            : RecordAmount.ofOffsets(local.startOffset() - range.startOffset())
                                    .plus(local.amount()));
        }
        return all;
    }
}
