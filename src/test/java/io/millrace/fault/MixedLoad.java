package io.millrace.fault;

import io.millrace.fault.features.OptionalLoad;
import io.millrace.fault.history.JepsenHistory;
import io.millrace.fault.history.Verdict;
import io.millrace.fault.history.Violation;
import io.millrace.testkit.FeatureScenarios;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Every kind of load at once, each with its record of what it was told. Owned by the thread that runs the faults. */
final class MixedLoad implements AutoCloseable {
    private static final Duration REGISTER_PAUSE = Duration.ofMillis(200);

    private final FaultCluster cluster;
    private final WatchedLoad records;
    private final WatchedTransactions transactions;
    private final WatchedRegisters registers;
    private final List<FaultLoads.Load> featureLoads = new ArrayList<>();
    private final Bystanders bystanders;
    private final WatchedChurn churn;
    private final @Nullable WatchedStreams streams;

    /**
     * @param history also told what happens to plain records, for other judges
     * @param streams where an application of Kafka Streams keeps its state, if there is to be one
     */
    MixedLoad(FaultCluster cluster, Random random, @Nullable JepsenHistory history, @Nullable Path streams)
            throws Exception {
        this.cluster = cluster;
        this.records = new WatchedLoad(cluster.bootstrap(), FaultCluster.TOPIC, cluster.partitions(), history);
        this.transactions = new WatchedTransactions(cluster, new Random(random.nextLong()));
        this.registers =
                new WatchedRegisters(cluster.bootstrap(), cluster.https(), WatchedLoad::nowMs, Pace.of(REGISTER_PAUSE));
        for (FaultLoads feature : FeatureScenarios.of(FaultLoads.class)) {
            featureLoads.add(feature.start(cluster));
        }
        for (OptionalLoad load : cluster.optionalLoads()) {
            load.start(cluster);
        }
        this.bystanders = new Bystanders(cluster);
        this.churn = new WatchedChurn(cluster, new Random(random.nextLong()));
        this.streams = streams == null ? null : new WatchedStreams(cluster, streams);
    }

    WatchedLoad records() {
        return records;
    }

    WatchedTransactions transactions() {
        return transactions;
    }

    /** What was acknowledged before a fault has to be there behind it, while it is known which one it was. */
    void expectNothingForgotten(String fault) throws ExecutionException, InterruptedException {
        List<Violation> forgotten =
                new ArrayList<>(registers.check(cluster.bootstrap(), cluster.https(), WatchedLoad.nowMs()));
        forgotten.addAll(churn.check());
        if (!forgotten.isEmpty()) {
            throw new AssertionError("after " + fault + ": " + forgotten);
        }
    }

    /** Stops and judges all but the plain records. */
    Verdict stopAndJudge() throws Exception {
        bystanders.expectService();
        Verdict verdict = transactions.stopAndJudge().and(registers.stopAndJudge(cluster.bootstrap(), cluster.https()));
        verdict = verdict.and(churn.stopAndJudge());
        for (FaultLoads.Load load : featureLoads) {
            verdict = verdict.and(load.stopAndJudge());
        }
        for (OptionalLoad load : cluster.optionalLoads()) {
            verdict = verdict.and(load.stopAndJudge(cluster));
        }
        return streams == null ? verdict : verdict.and(streams.stopAndJudge());
    }

    @Override
    public void close() {
        List<AutoCloseable> loads = new ArrayList<>(List.of(bystanders, churn, registers, transactions, records));
        loads.addAll(1, featureLoads);
        if (streams != null) {
            loads.add(0, streams);
        }
        for (AutoCloseable load : loads) {
            try {
                load.close();
            } catch (Exception failed) {
                System.out.println("a load did not end well: " + failed);
            }
        }
    }
}
