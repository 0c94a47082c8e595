package io.millrace.simulation.cluster;

import io.millrace.cluster.health.DiskProbe;
import io.millrace.cluster.health.ReachableMembers;
import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Outcome;
import io.millrace.common.config.FailureDetectionConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.server.member.HealthMonitor;
import io.millrace.server.member.LinkStatus;
import io.millrace.server.member.ProcessPauseDetector;
import io.millrace.server.member.StaleLeaderGuard;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs the production {@link HealthMonitor} on every broker, over the simulated network and disks. */
public final class SimulatedHealthChecks {
    private final SimulatedCluster cluster;
    private final Map<Integer, BiConsumer<Object, Consumer<Object>>> servers = new HashMap<>();

    public SimulatedHealthChecks(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    public void install(SimulatedBroker broker) {
        Vertx vertx = broker.process.vertx();
        FailureDetectionConfig config = broker.config.cluster().failureDetection();
        ContextInternal thread = broker.process.contextOn("millrace-health");
        List<DiskProbe> disks = broker.config.logDirs().stream()
                .map(directory -> new DiskProbe(
                        directory.toString(), () -> timeFsync(broker, directory), List::of, config.slowFsyncMs()))
                .toList();
        ProcessPauseDetector pauses = new ProcessPauseDetector(broker.clock, config.failureTimeoutMs());
        HealthMonitor monitor = new HealthMonitor(
                broker.config,
                broker.clock,
                new LinkStatus(broker.config, broker.metadata, new ReachableMembers(broker.link.membership()), Set::of),
                broker.metadata,
                new Calls(broker.id(), thread),
                new HealthMonitor.Storage(broker.partitions, broker.owners::longestDelayMs, disks),
                new StaleLeaderGuard(broker.id(), broker.metadata, pauses));
        Promise<Void> firstImage = thread.promise();
        broker.metadata.subscribe(delta -> {
            firstImage.tryComplete();
            return Future.succeededFuture();
        });
        firstImage.future().onSuccess(applied -> {
            pauses.start(vertx);
            monitor.start(vertx);
        });
    }

    private static Future<Long> timeFsync(SimulatedBroker broker, Path directory) {
        long startMs = broker.clock.monotonicMs();
        return broker.process
                .vertx()
                .createSharedWorkerExecutor("millrace-disk-probe" + directory, 1)
                .executeBlocking(() -> {
                    FileReplacement.fsync(directory);
                    return true;
                })
                .map(done -> broker.clock.monotonicMs() - startMs);
    }

    /** A lost call never completes, which the monitor treats like a timeout. */
    @SuppressWarnings("unchecked") // There is only one type of request.
    private final class Calls implements PeerCalls {
        private final int self;
        private final ContextInternal thread;

        Calls(int self, ContextInternal thread) {
            this.self = self;
            this.thread = thread;
        }

        @Override
        public <Q, R> Future<Outcome<R>> call(int nodeId, PeerRequest<Q, R> kind, Q request, long timeoutMs) {
            Promise<Outcome<R>> result = thread.promise();
            Consumer<Object> respond =
                    response -> cluster.network.send(nodeId, self, () -> result.tryComplete((Outcome<R>) response));
            cluster.network.send(
                    self,
                    nodeId,
                    () -> Optional.ofNullable(servers.get(nodeId))
                            .ifPresent(server -> server.accept(request, respond)));
            return result.future();
        }

        @Override
        public <Q, R> Future<Void> serve(PeerRequest<Q, R> kind, Function<Q, Future<Outcome<R>>> handler) {
            servers.put(
                    self,
                    (request, respond) -> thread.runOnContext(
                            arrived -> handler.apply((Q) request).onSuccess(respond::accept)));
            return Future.succeededFuture();
        }
    }
}
