package io.millrace.server;

import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Vertx;

/**
 * The open partitions of this broker, and the threads that read them from disk.
 *
 * @param coldReads the pool for reads of data that is no longer in memory
 */
record OpenPartitions(HostedPartitions directory, BlockingPool coldReads) {
    private static final int COLD_READ_THREADS = 4;

    /** Creates an instance with no open partitions. */
    static OpenPartitions none(Vertx vertx) {
        return new OpenPartitions(new HostedPartitions(), new BlockingPool(vertx, "millrace-reads", COLD_READ_THREADS));
    }
}
