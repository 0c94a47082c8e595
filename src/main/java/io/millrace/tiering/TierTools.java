package io.millrace.tiering;

import io.millrace.cluster.runtime.MetadataCommands;
import io.millrace.common.Clock;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.storage.tier.SegmentCopy;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * What the work of all partitions in the object store needs. Immutable.
 *
 * @param shelfMs for how long a deleted topic can come back
 * @param mayDelete whether nobody else can need what is over here
 */
record TierTools(
        int nodeId,
        StoreAccess store,
        TieredReads reads,
        StoreTraffic traffic,
        MetadataCommands metadata,
        BlockingPool files,
        Clock clock,
        RandomGenerator random,
        long deleteDelayMs,
        long orphanAgeMs,
        long shelfMs,
        BooleanSupplier mayDelete) {

    /** Lets go of the file of a copy, on a thread that may wait for the disk. */
    void close(SegmentCopy copy) {
        files.run(() -> {
            copy.close();
            return null;
        });
    }
}
