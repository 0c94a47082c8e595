package io.millrace.partition.hosting;

import io.millrace.partition.HostedPartition;
import io.millrace.partition.PartitionOwner;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Stops the owners of partitions between two duty cycles, so that their logs can be read as of one instant. Stateless. */
public final class OwnerPause {
    /** The longest that one owner, and thus its producers, waits for the others, and then for those of other brokers. */
    private static final long MAX_WAIT_MS = 500;

    /** The longest that a paused owner waits in all. */
    private static final long MAX_PAUSE_MS = 5_000;

    private OwnerPause() {}

    /**
     * Runs a task while none of the logs changes. It must not block, and may read what only the owners otherwise may.
     *
     * @param released keeps the owners paused after the task, so that those of several brokers can be paused at once
     * @return false if the task has not run, or if an owner resumed before the release
     */
    public static boolean run(List<HostedPartition> partitions, Runnable task, CountDownLatch released) {
        Set<PartitionOwner> owners = ownersOf(partitions);
        CountDownLatch paused = new CountDownLatch(owners.size());
        CountDownLatch ended = new CountDownLatch(1);
        AtomicBoolean resumed = new AtomicBoolean();
        try {
            owners.forEach(owner -> owner.execute(() -> {
                paused.countDown();
                if (!await(ended, MAX_PAUSE_MS)) {
                    resumed.set(true);
                }
            }));
            // A resize may have handed a partition to an owner that is not paused.
            if (!await(paused, MAX_WAIT_MS) || !owners.containsAll(ownersOf(partitions))) {
                return false;
            }
            task.run();
            return await(released, MAX_WAIT_MS) && !resumed.get();
        } finally {
            ended.countDown();
        }
    }

    private static boolean await(CountDownLatch latch, long timeoutMs) {
        try {
            return latch.await(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static Set<PartitionOwner> ownersOf(List<HostedPartition> partitions) {
        return partitions.stream().map(HostedPartition::owner).collect(Collectors.toSet());
    }
}
