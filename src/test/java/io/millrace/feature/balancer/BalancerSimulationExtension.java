package io.millrace.feature.balancer;

import io.millrace.cluster.isrmap.BrokerStatus;
import io.millrace.cluster.isrmap.IsrMapReader;
import io.millrace.cluster.isrmap.IsrMapWriter;
import io.millrace.cluster.isrmap.LogDirReport;
import io.millrace.feature.balancer.runtime.Balancer;
import io.millrace.feature.balancer.runtime.BalancerMetrics;
import io.millrace.feature.balancer.runtime.BrokerTracker;
import io.millrace.feature.balancer.runtime.MoveDecisions;
import io.millrace.monitoring.ReplicaSampler;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.simulation.cluster.SimulatedBroker;
import io.millrace.simulation.cluster.SimulationExtension;
import java.util.ArrayList;
import java.util.List;

/** Runs the balancer and the ISR map on the simulated brokers that have balancing on. */
public final class BalancerSimulationExtension implements SimulationExtension {
    private static final long REPORT_MS = 400;

    @Override
    public void install(SimulatedBroker broker) {
        if (broker.config.balance().mode().equals("off")) {
            return;
        }
        IsrMapReader reader = new IsrMapReader(broker.link.sharedMap(), broker.link.membership(), broker.clock);
        IsrMapWriter writer = new IsrMapWriter(broker.link.sharedMap(), broker.id(), broker.link.incarnation());
        ReplicaSampler sampler = new ReplicaSampler(broker.partitions, broker.logs.configuredDirectories(), writer);
        broker.process.vertx().setPeriodic(REPORT_MS, tick -> {
            sampler.sample(broker.metadata.image(), broker.clock.nowNanos());
            List<LogDirReport> directories = new ArrayList<>();
            broker.logs
                    .directories()
                    .forEach(state -> directories.add(new LogDirReport(
                            state.path().toString(),
                            state.totalBytes(),
                            state.usableBytes(),
                            state.cordoned(),
                            sampler.replicasIn(directories.size()))));
            writer.publish(new BrokerStatus(0, directories, List.of()));
            reader.poll();
        });
        BrokerTracker brokers = new BrokerTracker(broker.clock);
        broker.metadata.subscribe(brokers);
        new Balancer(
                        broker.process.vertx(),
                        new BlockingPool(broker.process.vertx(), "millrace-balancer", 1),
                        new Balancer.Dependencies(
                                broker.config,
                                broker.clock,
                                broker.metadata,
                                broker.metadata,
                                new MoveDecisions(broker.controller),
                                reader,
                                brokers,
                                new BalancerMetrics()))
                .start();
    }
}
