package io.millrace.fault;

import io.millrace.fault.churn.ChurnCheck;
import io.millrace.fault.churn.ChurnHistory;
import io.millrace.fault.churn.ChurnLoad;
import io.millrace.fault.churn.ChurnTarget;
import io.millrace.fault.churn.ChurnTotals;
import io.millrace.fault.churn.ChurnTotals.Event;
import io.millrace.fault.history.Verdict;
import io.millrace.fault.history.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Runs a {@link ChurnLoad} on a cluster throughout the faults, and pauses it for a check after each. Owned by one thread. */
final class WatchedChurn implements AutoCloseable {
    private static final Duration ROUND = Duration.ofMillis(20).multipliedBy(Pace.burst());

    private final ChurnHistory history = new ChurnHistory();
    private final ChurnTotals totals = new ChurnTotals();
    private final ChurnTarget target;
    private final Random random;
    private @Nullable ChurnLoad load;

    WatchedChurn(FaultCluster cluster, Random random) {
        this.random = random;
        this.target = new ChurnTarget(
                cluster.bootstrap(),
                cluster.nodeIds().stream().map(cluster::logDirs).toList(),
                cluster.replicas(),
                ROUND,
                System::nanoTime);
        this.load = start();
    }

    private ChurnLoad start() {
        return new ChurnLoad(target, history, totals, random.nextLong());
    }

    /** To be called while all brokers are running. */
    List<Violation> check() throws ExecutionException, InterruptedException {
        try {
            return stopAndCheck();
        } finally {
            load = start();
        }
    }

    Verdict stopAndJudge() throws ExecutionException, InterruptedException {
        List<Violation> found = stopAndCheck();
        System.out.println("small writes on many partitions: " + totals);
        return new Verdict(totals.of(Event.ACKNOWLEDGED_RECORDS), Map.of(), List.of()).and(found);
    }

    private List<Violation> stopAndCheck() throws ExecutionException, InterruptedException {
        close();
        long now = target.now().getAsLong();
        List<Violation> found = ChurnCheck.of(history, now, target.bootstrap(), target.brokers())
                .violations();
        history.forgetDeleted(now);
        return found;
    }

    @Override
    public void close() {
        ChurnLoad running = load;
        load = null;
        if (running != null) {
            running.close();
        }
    }
}
