package com.hazelcast.internal.partition.impl;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import java.util.concurrent.CountDownLatch;

/**
 * A migration of a member that never ends, as it was seen at a node that had been starved. Such a member cannot merge with others.
 * It is in this package because Hazelcast's migration queue is not public.
 */
public final class StuckMigration implements MigrationRunnable {
    private StuckMigration() {}

    /** Has the member wait for this migration from now on, until it ends itself. */
    public static void begin(HazelcastInstance member) {
        migrations(member).schedule(new StuckMigration());
    }

    /** Leaves the member as one whose takeover of partitions lost a step. */
    public static void beginTakeover(HazelcastInstance member) {
        if (!migrations(member).acquirePromotionPermit()) {
            throw new IllegalStateException("a takeover is under way already");
        }
    }

    private static MigrationManager migrations(HazelcastInstance member) {
        InternalPartitionServiceImpl partitions = (InternalPartitionServiceImpl)
                ((HazelcastInstanceProxy) member).getOriginal().node.getPartitionService();
        return partitions.getMigrationManager();
    }

    @Override
    public void run() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }
}
