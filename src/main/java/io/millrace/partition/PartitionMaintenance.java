package io.millrace.partition;

import io.millrace.common.Outcome;
import io.millrace.log.compaction.CleaningPlan;
import io.millrace.log.compaction.LogCleaner;
import io.millrace.log.directory.FutureReplica;
import io.millrace.log.directory.LogMoves;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * The steps of background jobs that must run on a partition's owner. Futures complete on {@code caller}. Thread-safe
 * because it only queues commands.
 */
public final class PartitionMaintenance {
    private final HostedPartition partition;

    PartitionMaintenance(HostedPartition partition) {
        this.partition = partition;
    }

    /** Applies retention without waiting for the next check, because a hold has released segments. */
    public void applyRetention() {
        partition.command(writer -> writer.cleanup().applyRetention());
    }

    /** Applies retention because the disk is short of space. The holds that yield to that keep nothing before an offset. */
    public Future<Boolean> applyRetention(Context caller, long giveUpBefore) {
        return partition.call(caller, writer -> {
            writer.cleanup().reclaimSpace(giveUpBefore);
            return true;
        });
    }

    /** Returns the plan for the next compaction, if one is due. */
    public Future<Optional<CleaningPlan>> planCompaction(Context caller, long nowMs) {
        return partition.call(caller, writer -> writer.cleanup().planCompaction(nowMs));
    }

    /** Swaps in the cleaned segments. The result is whether all were installed. */
    public Future<Boolean> installCompacted(Context caller, LogCleaner.Cleaned cleaned) {
        return partition.call(caller, writer -> writer.cleanup().installCompacted(cleaned));
    }

    /** Completes once the owner has run the steps that were queued or running before this call. */
    public Future<Boolean> awaitEarlierSteps(Context caller) {
        return partition.call(caller, writer -> true);
    }

    /** Switches to the future replica. The result is false if too much remains to be copied. */
    public Future<Outcome<Boolean>> promoteFutureReplica(Context caller, LogMoves moves, FutureReplica copy) {
        return partition.call(caller, writer -> writer.promoteFutureReplica(moves, copy));
    }
}
