package io.millrace.feature.search.query;

import io.millrace.common.concurrent.BackgroundBudget;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;

/**
 * The threads that decompress and filter records for all searches. Immutable.
 *
 * @param single the only thread that scans while clients are writing
 * @param spare the threads that join it otherwise
 */
public record ScanWorkers(WorkerExecutor single, WorkerExecutor spare, BackgroundBudget budget) {
    /** One read has too little work for more. */
    static final int MAX_LANES = Math.min(4, Runtime.getRuntime().availableProcessors());

    public static ScanWorkers create(Vertx vertx, WorkerExecutor single, BackgroundBudget budget) {
        return new ScanWorkers(
                single, vertx.createSharedWorkerExecutor("millrace-search-spare", Math.max(1, MAX_LANES - 1)), budget);
    }

    WorkerExecutor forLane(int index) {
        return index == 0 ? single : spare;
    }

    /** Returns whether a scan must leave the other CPUs to clients. */
    boolean mustYield() {
        return budget.areClientsWriting();
    }
}
