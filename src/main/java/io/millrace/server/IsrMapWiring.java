package io.millrace.server;

import io.millrace.cluster.isrmap.BrokerStatus;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.IsrMapCleaner;
import io.millrace.cluster.isrmap.IsrMapReader;
import io.millrace.cluster.isrmap.IsrMapWriter;
import io.millrace.cluster.isrmap.LogDirReport;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerResources.ClusterResources;
import io.millrace.feature.BrokerServices;
import io.millrace.http.HealthCheck;
import io.millrace.log.directory.LogManager.LogDirState;
import io.millrace.metadata.broker.Membership;
import io.millrace.monitoring.LogDirReports;
import io.millrace.monitoring.NodeHistory;
import io.millrace.monitoring.NodeSample;
import io.millrace.monitoring.ReplicaSampler;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the ISR map of a clustered broker: one periodic task publishes its reports, and another takes in those of all
 * brokers. Each has a thread, because a write blocks while a member is unreachable.
 */
final class IsrMapWiring {
    private static final Logger log = LoggerFactory.getLogger(IsrMapWiring.class);

    private final BrokerContext broker;
    private final IsrMapReader reader;
    private final IsrMapWriter writer;
    private final IsrMapCleaner cleaner;
    private final HostedPartitions partitions;
    private volatile boolean stopped;

    /** Confined to the publishing task. */
    private long reports;

    IsrMapWiring(BrokerContext broker, ClusterResources cluster, HostedPartitions partitions) {
        this.broker = broker;
        this.partitions = partitions;
        Membership sharing = cluster.membership().connected(); // The map travels over the membership port.
        this.reader = new IsrMapReader(cluster.sharedMap(), sharing, broker.clock());
        this.writer = new IsrMapWriter(
                cluster.sharedMap(), broker.nodeId(), cluster.registration().incarnation());
        this.cleaner = new IsrMapCleaner(cluster.sharedMap(), sharing, reader, writer, broker.nodeId());
    }

    IsrMap isrMap() {
        return reader;
    }

    /** Starts both tasks without waiting for them. */
    void start(BrokerServices services, NodeHistory history, Supplier<List<HealthCheck>> health) {
        ReplicaSampler sampler =
                new ReplicaSampler(partitions, broker.resources().logs().configuredDirectories(), writer);
        BlockingPool threads = broker.scheduler().lane("The ISR map", 2);
        repeat(threads, "read", IsrMapReader.POLL_MS, reader::poll);
        repeat(threads, "update", IsrMap.INTERVAL_MS, () -> {
            sampler.sample(services.cluster().image(), broker.clock().nowNanos());
            writer.publish(new BrokerStatus(
                    history.hour().latest().map(NodeSample::produceP99Ms).orElse(0.0),
                    logDirs(logDirReports(services, history), sampler),
                    health.get().stream()
                            .map(check -> new BrokerStatus.Check(check.name(), check.healthy(), check.detail()))
                            .toList()));
            if (++reports % IsrMapCleaner.INTERVAL_REPORTS == 0) {
                cleaner.clean();
            }
        });
    }

    static LogDirReports logDirReports(BrokerServices services, NodeHistory history) {
        return new LogDirReports(history, services.disks().lowSpaceState());
    }

    private List<LogDirReport> logDirs(LogDirReports reports, ReplicaSampler sampler) {
        List<LogDirState> states = broker.resources().logs().directories();
        return IntStream.range(0, states.size())
                .mapToObj(index -> reports.of(states.get(index), index, sampler.replicasIn(index)))
                .toList();
    }

    /** Runs a task now and at every interval, unless its previous run has not ended. Logs the first of its failures. */
    private void repeat(BlockingPool threads, String action, long intervalMs, Runnable task) {
        AtomicBoolean running = new AtomicBoolean();
        AtomicBoolean failing = new AtomicBoolean();
        long timer = broker.vertx().setPeriodic(1, intervalMs, tick -> {
            if (running.compareAndSet(false, true)) {
                threads.run(Executors.callable(task)).onComplete(result -> {
                    if (!failing.getAndSet(result.failed()) && result.failed() && !stopped) {
                        log.warn(
                                "Failed to {} the ISR map. The broker retries every {} ms, and reports are older"
                                        + " until it succeeds",
                                action,
                                intervalMs,
                                result.cause());
                    }
                    running.set(false);
                });
            }
        });
        broker.steps().done("the ISR map", () -> {
            stopped = true;
            broker.vertx().cancelTimer(timer);
        });
    }
}
