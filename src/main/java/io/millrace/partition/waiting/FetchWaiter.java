package io.millrace.partition.waiting;

/**
 * A parked fetch, as seen by the partitions that it waits on. Thread-safe: the owners of several partitions may call it
 * concurrently. At most one call returns true, and that owner delivers it.
 */
public interface FetchWaiter extends Completion {
    /**
     * Accounts for newly readable data.
     *
     * @return whether the wait is over and the waiter must be delivered
     */
    boolean onAdvanced(PartitionSnapshot before, PartitionSnapshot after);

    /**
     * Signals that the partition's leadership changed or it is no longer served, so the fetch must read again.
     *
     * @return whether the waiter must be delivered
     */
    boolean onStateChanged();
}
