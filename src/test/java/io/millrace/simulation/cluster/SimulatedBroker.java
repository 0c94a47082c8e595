package io.millrace.simulation.cluster;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.coordinator.transaction.service.BlockProducerIds;
import io.millrace.coordinator.transaction.service.ProducerIdService;
import io.millrace.feature.BrokerResources;
import io.millrace.feature.StartupSteps;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.BrokerDecisions;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.ControllerTasks;
import io.millrace.metadata.runtime.CommittedIsrChanges;
import io.millrace.metadata.runtime.CommittedIsrWithdrawals;
import io.millrace.metadata.runtime.ControllerBackgroundTasks;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.ReplicaPorts;
import io.millrace.partition.disk.LowDiskSpaceState;
import io.millrace.partition.hosting.PartitionReconciler;
import io.millrace.partition.hosting.PartitionVerticles;
import io.millrace.partition.housekeeping.Housekeeping;
import io.millrace.partition.housekeeping.ReplicaMoves;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.partition.logdir.CordonListener;
import io.millrace.partition.replication.ReplicaFetchServer;
import io.millrace.partition.replication.ReplicaFetchers;
import io.millrace.partition.replication.ReplicaTransport;
import io.millrace.partition.replication.ReplicationThrottle;
import io.millrace.partition.replication.ReplicationThrottle.Side;
import io.millrace.partition.service.FetchService;
import io.millrace.partition.service.HostedFetchService;
import io.millrace.partition.service.HostedProduceService;
import io.millrace.partition.service.ProduceService;
import io.millrace.partition.service.ProduceValidator;
import io.millrace.partition.service.ReplicaSelector;
import io.millrace.partition.service.ScheduleValidator;
import io.millrace.partition.waiting.BackgroundScheduler;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.server.address.ClusterAddress;
import io.millrace.server.bootstrap.BrokerBootstrap;
import io.millrace.server.bootstrap.ClusterLink;
import io.millrace.server.bootstrap.NewLogFsync;
import io.millrace.server.bootstrap.StrayLogs;
import io.millrace.server.bootstrap.TopicInventory;
import io.millrace.server.member.LogEndReporter;
import io.millrace.server.member.LostMembers;
import io.millrace.simulation.runtime.SimulatedProcess;
import io.millrace.testkit.FakeVerification;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * One process of a broker. It assembles the production components that store and replicate partitions, and starts and stops them in
 * the order of {@code MillraceBroker}, whose own wiring blocks. It contains no rules.
 */
public final class SimulatedBroker {
    private static final long READY_RETRY_MS = 500;

    public final BrokerConfig config;
    public final SimulatedProcess process;
    public final Clock clock;
    public final ClusterLink link;
    public final LogManager logs;
    public final HostedPartitions partitions = new HostedPartitions();
    public final ControllerVerticle metadata;
    public final Controller controller;
    public final ProducerIdService producerIds;
    public final ProduceService produce;
    public final FetchService fetch;
    public final ReplicaMoves moves;

    private final boolean standalone;
    private final Vertx vertx;
    private final StartupSteps steps = new StartupSteps();
    private final BlockingPool coldReads;
    final PartitionVerticles owners;
    private final ReplicaFetchers fetchers;
    private final ReplicaFetchServer server;
    private final PartitionReconciler reconciler;
    private final Housekeeping housekeeping;
    private @Nullable String controllerDeployment;
    private boolean stopping;

    SimulatedBroker(
            SimulatedCluster cluster, BrokerConfig config, SimulatedProcess process, SimulatedQuorum.Link quorum)
            throws IOException {
        int id = config.nodeId();
        this.config = config;
        this.process = process;
        clock = cluster.scheduler;
        vertx = process.vertx();
        link = new ClusterLink(
                vertx, quorum, quorum, cluster.sharedMap, quorum.incarnation, Optional.empty(), reason -> {});
        HeapBudget heap = new HeapBudget(256 << 20, Map.of());
        standalone = config.cluster().isStandalone();
        BrokerBootstrap bootstrap = new BrokerBootstrap(config, clock, cluster.scheduler.random(), heap, steps);
        BrokerResources resources = standalone
                ? bootstrap.standalone(vertx)
                : bootstrap.clustered(link, new ClusterAddress("broker" + id, "broker" + id, 1));
        logs = resources.logs();
        controller = new Controller(config, cluster.scheduler.random(), heap);
        metadata = standalone
                ? new ControllerVerticle(
                        new ObservedStore(resources.store(), process, cluster.quorum).publish(), List.of())
                : new ControllerVerticle(
                        id, quorum, new ControllerBackgroundTasks(config, quorum, new ControllerTasks(config), clock));
        producerIds = new BlockProducerIds(metadata, controller, clock, () -> 0);

        ContextInternal replication = process.contextOn("millrace-replication");
        ReplicaTransport transport = cluster.network.transport(id, process, replication);
        BrokerRegistration self = Objects.requireNonNull(
                resources.store().state().image().brokers().get(id));
        WorkerExecutor threads = vertx.createSharedWorkerExecutor("millrace-background", 4);
        BackgroundScheduler background = new BackgroundScheduler(
                vertx, logs.backgroundBudget(), task -> threads.executeBlocking(Executors.callable(task), false));
        coldReads = new BlockingPool(vertx, "millrace-reads", 2);
        fetchers = new ReplicaFetchers(
                id,
                self::brokerEpoch,
                vertx,
                id % 2 == 0 ? List.of(replication) : List.of(replication, process.contextOn("millrace-replication-1")),
                clock,
                transport,
                this::wakeOwners,
                new ReplicationThrottle(Side.FOLLOWER, config, metadata, clock));
        ReplicaPorts ports = standalone
                ? ReplicaPorts.standalone()
                : new ReplicaPorts(
                        new CommittedIsrChanges(metadata, config),
                        fetchers,
                        new CommittedIsrWithdrawals(metadata, config),
                        quorum::isolationError,
                        quorum::isolationError,
                        node -> metadata.newestImage().isDemoted(node),
                        () -> false);
        owners = new PartitionVerticles(vertx, background, config, clock, partitions, ports, process::contextOn);
        server = new ReplicaFetchServer(
                vertx,
                replication,
                clock,
                partitions,
                owners,
                transport,
                coldReads,
                new ReplicationThrottle(Side.LEADER, config, metadata, clock));
        reconciler = new PartitionReconciler(
                vertx,
                id,
                logs,
                partitions,
                owners,
                (image, topic) -> EffectiveConfigs.ofTopic(EffectiveConfigs.ofBroker(config, image), topic),
                List.of());
        housekeeping = new Housekeeping(
                vertx, background, config, config.housekeeping()::cleanerBackoffMs, clock, logs, partitions);
        moves = new ReplicaMoves(vertx, background, logs.moves(), config::replicaAlterLogDirsIoMaxBytesPerSecond);
        produce = new HostedProduceService(
                vertx,
                clock,
                partitions,
                owners,
                metadata,
                new FakeVerification(),
                ProduceValidator.NONE,
                ScheduleValidator.UNAVAILABLE,
                new LowDiskSpaceState(),
                Optional::empty);
        fetch = new HostedFetchService(
                vertx,
                clock,
                partitions,
                metadata,
                LeadershipCheck.STANDALONE,
                new ReplicaSelector(metadata, false),
                coldReads,
                Optional.empty());

        if (!standalone) {
            metadata.subscribe(StrayLogs.inFirstImage(vertx, id, logs));
        }
        metadata.subscribe(new CordonListener(vertx, config, logs, metadata));
        metadata.subscribe(reconciler);
        metadata.subscribe(new NewLogFsync(vertx, id, logs));
        metadata.subscribe(new TopicInventory(vertx, config, logs));
        if (!standalone) {
            metadata.subscribe(new LogEndReporter(vertx, config, self, logs, metadata));
        }
        cluster.extend(this);
    }

    private void wakeOwners() {
        owners.wakeOwners();
    }

    public int id() {
        return config.nodeId();
    }

    public boolean isServing() {
        return controllerDeployment != null && !stopping;
    }

    /** Changes the number of partition threads. */
    public void resize(int count) {
        owners.resize(count).onFailure(process::reportBug);
    }

    void start() {
        new LostMembers(link.membership()).onLost(broker -> {
            fetchers.onBrokerLost(broker);
            server.onBrokerLost(broker);
        });
        onMain().compose(done -> owners.start())
                .compose(done -> server.start())
                .compose(done -> vertx.deployVerticle(
                        metadata, new DeploymentOptions().setWorkerPoolName("millrace-controller")))
                .onFailure(process::reportBug)
                .onSuccess(deployment -> {
                    controllerDeployment = deployment;
                    moves.resume(partitions);
                    housekeeping.start();
                    if (!standalone) {
                        reportReady();
                    }
                });
    }

    private void reportReady() {
        metadata.submit(state -> BrokerDecisions.markReady(state, id(), link.incarnation()))
                .onSuccess(outcome -> {
                    if (outcome instanceof Outcome.Refused<?> && !stopping) {
                        vertx.setTimer(READY_RETRY_MS, later -> reportReady());
                    }
                });
    }

    /** Begins a controlled shutdown, unless one is in progress. Returns false if the broker has not finished starting. */
    boolean stop(Runnable exit) {
        if (!isServing()) {
            return stopping;
        }
        stopping = true;
        onMain().compose(done -> standalone
                        ? Future.succeededFuture()
                        : metadata.submit(state ->
                                new BrokerDecisions(config).controlledShutdown(state, id(), link.incarnation())))
                .compose(done -> housekeeping.stop())
                .compose(done -> moves.stop())
                .compose(done -> coldReads.drain())
                .compose(done -> fetchers.stop())
                .compose(done -> server.stop())
                .compose(done -> {
                    metadata.rejectCommands();
                    return vertx.undeploy(controllerDeployment);
                })
                .compose(done -> reconciler.stop())
                .compose(done -> owners.stop())
                .onFailure(process::reportBug)
                .onSuccess(done -> {
                    steps.undo();
                    if (process.isAlive()) {
                        exit.run();
                    }
                });
        return true;
    }

    private Future<Void> onMain() {
        return process.contextOn("main").succeededFuture();
    }
}
