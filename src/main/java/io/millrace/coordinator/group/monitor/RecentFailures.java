package io.millrace.coordinator.group.monitor;

/**
 * The share of failures among the latest jobs of a share-partition. It changes only when jobs end or are redriven, so a queue does not
 * recover by being idle. The first check covers all jobs so far. Owned by the monitor.
 */
final class RecentFailures {
    /** Older jobs lose weight, so that the estimate stands for this many. */
    private static final int WINDOW_JOBS = 100;

    private static final int MIN_FAILED_JOBS = 3;

    private long doneTotal;
    private long failedTotal;
    private double done;
    private double failed;

    RecentFailures observe(PartitionLag partition) {
        if (partition.start().orElse(null) instanceof StartOffset.Shared state) {
            observe(state);
        }
        return this;
    }

    private void observe(StartOffset.Shared state) {
        if (state.done() < doneTotal) { // The group was reset.
            doneTotal = 0;
            failedTotal = 0;
        }
        long newDone = state.done() - doneTotal;
        long newFailed = state.failed() - failedTotal;
        double room = Math.max(0, WINDOW_JOBS - newDone - Math.max(0, newFailed));
        double weight = done + failed > room ? room / (done + failed) : 1;
        done = done * weight + newDone;
        failed = Math.max(0, failed * weight + newFailed);
        doneTotal = state.done();
        failedTotal = state.failed();
    }

    /** Returns a health that is at best {@link HealthStatus#FAILING} if most of the jobs have failed. */
    Health limit(Health health) {
        return failed >= MIN_FAILED_JOBS && failed > done ? health.failing() : health;
    }
}
