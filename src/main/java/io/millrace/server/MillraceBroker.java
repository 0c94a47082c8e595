package io.millrace.server;

import io.millrace.cli.start.InitialCredentials;
import io.millrace.cli.start.RunningNode;
import io.millrace.cli.terminal.BuildVersion;
import io.millrace.cluster.hazelcast.HazelcastNode;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.rpc.EventBusPeerCalls;
import io.millrace.common.Clock;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.concurrent.WaitTimeoutException;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.logging.LogFormat;
import io.millrace.common.logging.LogSettings;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerResources;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.ShardHosts;
import io.millrace.feature.StartupSteps;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.MissingTopics;
import io.millrace.http.alert.TokenExpiry;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.net.http.GuardedTransport;
import io.millrace.kafka.net.memory.ConnectionCapacity;
import io.millrace.log.record.NativeCodecs;
import io.millrace.metadata.log.NewerVersionException;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.metadata.store.CommitUnknownException;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.audit.ProtectionAudit;
import io.millrace.monitoring.prometheus.Telemetry;
import io.millrace.partition.housekeeping.Housekeeping;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.partition.retention.PartitionHold;
import io.millrace.partition.waiting.BackgroundScheduler;
import io.millrace.security.audit.AuditLog;
import io.millrace.server.address.ClusterAddress;
import io.millrace.server.address.ClusterAddressSelector;
import io.millrace.server.bootstrap.BrokerBootstrap;
import io.millrace.server.bootstrap.ClusterLink;
import io.millrace.server.bootstrap.EventLoops;
import io.millrace.server.bootstrap.HazelcastLink;
import io.millrace.server.config.ForeignFiles;
import io.millrace.server.member.LinkStatus;
import io.millrace.server.memory.HeapMonitor;
import io.millrace.server.port.CertificateExpiry;
import io.millrace.server.port.PortSecurity;
import io.millrace.server.port.UnauthenticatedPorts;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker: the composition root, and the only code that depends on every package.
 *
 * <p>It is started and closed step by step on CLI threads. A failed startup undoes the steps completed so far.
 */
public final class MillraceBroker implements RunningNode {
    private static final Logger log = LoggerFactory.getLogger(MillraceBroker.class);
    private static final Consumer<String> SHARED_PROCESS = log::error;
    private static final Duration UNDO_TIMEOUT = Duration.ofMinutes(5);

    private final BrokerConfig config;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    private final StartupSteps steps = new StartupSteps();
    private final List<String> addresses = new ArrayList<>();
    private Optional<InitialCredentials> initialCredentials = Optional.empty();
    private final Promise<String> restartRequested = Promise.promise();
    private final Telemetry telemetry = new Telemetry();
    private final HeapBudget heap;
    private final HeapMonitor heapMonitor;
    private final ConnectionCapacity connections;
    private final AuditLog auditLog;
    private final PortSecurity security;
    private final HttpServerWiring http;

    private MillraceBroker(BrokerConfig config, Clock clock, Consumer<String> exit) throws IOException {
        this.config = config;
        this.clock = clock;
        this.heap = new HeapBudget(Runtime.getRuntime().maxMemory(), config.heapLimits());
        this.connections = ConnectionCapacity.of(heap, clock);
        this.heapMonitor = new HeapMonitor(heap, config.primaryLogDir(), clock, exit);
        this.auditLog = new AuditLog(config.audit(), config.nodeId(), BuildVersion.text(), clock);
        this.security = new PortSecurity(config, clock);
        this.http = new HttpServerWiring(config, security, heap, heapMonitor.report(), clock);
    }

    /** Starts an embedded broker, which shares its process with other code and therefore never exits it. */
    public static MillraceBroker start(BrokerConfig config, Clock clock) throws IOException {
        return start(config, clock, SHARED_PROCESS);
    }

    /**
     * Starts a standalone or clustered broker, depending on the config, and returns when it is ready for clients.
     *
     * @param exit exits the process immediately with the given message; called when the heap is exhausted
     * @throws IOException with a user-facing message, if the directories are unusable or the other brokers are
     *     unreachable
     * @throws io.millrace.common.ListenException with a user-facing message, for example if a port is in use
     */
    public static MillraceBroker start(BrokerConfig config, Clock clock, Consumer<String> exit) throws IOException {
        LogSettings.apply(config.logsJson() ? LogFormat.JSON : LogFormat.TEXT);
        config.ignoredConfigsWarning().ifPresent(log::warn);
        config.trailingCommentsWarning().ifPresent(log::warn);
        UnauthenticatedPorts.warning(config).ifPresent(log::warn);
        ForeignFiles.check(config.logDirs());
        // A start that fails on its config, such as on its keys, must leave the directories as they were: one may be a
        // backup.
        MillraceBroker broker = new MillraceBroker(config, clock, exit);
        for (Feature feature : Features.all()) {
            feature.checkDirectories(config, clock);
        }
        for (Feature feature : Features.all()) {
            feature.prepareDirectories(config, clock);
        }
        NativeCodecs.prepare(config.logDirs());
        boolean alone = config.cluster().isStandalone();
        return start(broker, exit, alone ? MillraceBroker::bootstrapStandalone : MillraceBroker::joinCluster);
    }

    /** Starts a clustered broker over a cluster connection that is already open. */
    static MillraceBroker start(BrokerConfig config, Clock clock, ClusterLink link) throws IOException {
        return start(new MillraceBroker(config, clock, SHARED_PROCESS), SHARED_PROCESS, broker -> {
            broker.listenForHttp(link.vertx());
            ClusterAddress own = ClusterAddress.of(InetAddress.getLoopbackAddress(), 0);
            return broker.bootstrap().clustered(link, own);
        });
    }

    private static MillraceBroker start(MillraceBroker first, Consumer<String> exit, Bootstrapper bootstrapper)
            throws IOException {
        BrokerConfig config = first.config;
        for (MillraceBroker broker = first; ; broker = new MillraceBroker(config, first.clock, exit)) {
            broker.heapMonitor.start();
            broker.steps.done("the heap monitor", broker.heapMonitor::close);
            broker.steps.done("the metrics registry", broker.telemetry::close);
            try {
                broker.start(bootstrapper.bootstrap(broker));
                return broker;
            } catch (OutOfMemoryError failed) {
                broker.heapMonitor.exitIfOutOfHeap(failed);
                throw failed;
            } catch (WaitTimeoutException stillRunning) {
                // Nothing is undone: the step may still write, so the logs must not be marked as clean.
                throw new IOException(
                        "Broker " + config.nodeId() + " failed to start. " + stillRunning.getMessage(), stillRunning);
            } catch (IOException | RuntimeException failed) {
                broker.heapMonitor.exitIfOutOfHeap(failed);
                boolean isLost = broker.restartRequested.future().isComplete()
                        || failed instanceof CommitUnknownException
                        || HazelcastNode.isRegrouping(failed);
                broker.undoStartup(failed);
                if (!isLost || failed instanceof NewerVersionException) {
                    throw failed;
                }
                log.warn("Broker {} is restarting to join its cluster: {}", config.nodeId(), failed.getMessage());
            }
        }
    }

    private void undoStartup(Exception cause) throws IOException {
        try {
            TimedWait.call("the broker to stop", UNDO_TIMEOUT, steps::undo);
        } catch (WaitTimeoutException stillRunning) {
            throw new IOException(
                    "Broker %s failed to start (%s), and then failed to stop %s. %s"
                            .formatted(config.nodeId(), cause.getMessage(), steps.undoing(), stillRunning.getMessage()),
                    stillRunning);
        }
    }

    /** Returns this broker's HTTP routes. */
    RouteTable routes() {
        return http.routes().orElseThrow();
    }

    private BrokerBootstrap bootstrap() {
        return new BrokerBootstrap(config, clock, random, heap, steps);
    }

    private BrokerResources bootstrapStandalone() throws IOException {
        Vertx vertx = EventLoops.bootstrap(EventLoops.options(config), telemetry, new GuardedTransport(connections))
                .init()
                .vertx();
        steps.doneAsync("the event loops", vertx::close);
        listenForHttp(vertx);
        return bootstrap().standalone(vertx);
    }

    private BrokerResources joinCluster() throws IOException {
        ClusterAddress own = new ClusterAddressSelector(clock).find(config);
        UnauthenticatedPorts.interBrokerWarning(config).ifPresent(warning -> log.warn("This broker is {}", warning));
        ClusterLink link = HazelcastLink.open(
                config,
                own,
                clock,
                random,
                steps,
                telemetry,
                connections,
                this::listenForHttp,
                http::reportWaitReason,
                restartRequested::tryComplete);
        return bootstrap().clustered(link, own);
    }

    private void listenForHttp(Vertx vertx) {
        security.startJwksRefresh(vertx);
        steps.done("the identity provider clients", security::stopJwksRefresh);
        http.listen(vertx);
        steps.done("the HTTP listeners", http::awaitListeners);
    }

    /** The part of startup that differs between a standalone and a clustered broker. */
    @FunctionalInterface
    private interface Bootstrapper {
        BrokerResources bootstrap(MillraceBroker broker) throws IOException;
    }

    /**
     * Startup order: create the components, start them, subscribe them to metadata images, accept clients. Shutdown
     * undoes the registered steps in reverse. Coordinators, replication and reads register their steps after the
     * metadata, so that they stop before it.
     */
    private void start(BrokerResources resources) throws IOException {
        BackgroundScheduler scheduler =
                new BackgroundScheduler(resources.vertx(), resources.logs().backgroundBudget());
        BrokerContext broker = new BrokerContext(config, clock, random, steps, resources, heap, scheduler);
        MetadataWiring metadata = new MetadataWiring(broker, telemetry);
        OpenPartitions open = OpenPartitions.none(resources.vertx());
        Optional<ClusterWiring> member =
                resources.cluster().map(part -> new ClusterWiring(broker, metadata, open, part));
        PartitionWiring partitions = member.map(ClusterWiring::partitions)
                .orElseGet(() -> PartitionWiring.standalone(broker, metadata, open));
        MetricsWiring metrics = new MetricsWiring(broker, metadata, partitions, telemetry);
        member.ifPresent(wiring -> wiring.addMetricsTo(metrics));
        EventBusPeerCalls peers = Peers.of(resources, broker.nodeId());
        ControllerVerticle controller = metadata.controller();
        LeadershipCheck leadership =
                member.map(wiring -> wiring.startLeadershipCheck(peers)).orElse(LeadershipCheck.STANDALONE);
        FeatureContext context = new FeatureContext(
                broker,
                controller,
                metadata::config,
                open.directory(),
                open.coldReads(),
                new ShardHosts(broker, open.directory(), leadership),
                Features.extensions());
        List<BrokerFeature> features =
                Features.all().stream().map(feature -> feature.create(context)).toList();
        CoordinatorWiring coordinators = new CoordinatorWiring(context, metadata, peers, features);

        partitions.start();
        member.ifPresent(ClusterWiring::startReplication);
        coordinators.start();

        metadata.controller().observeCommits(new ProtectionAudit(config, auditLog)::onCommit);
        metadata.subscribe(security::onImage);
        metadata.subscribe(new IgnoredConfigListener(broker.nodeId()));
        metrics.subscribe();
        features.forEach(feature -> feature.listenersBeforePartitions().forEach(metadata::subscribe));
        partitions.subscribe(context.extensions().all(PartitionHold.Factory.class));
        coordinators.subscribe();
        features.forEach(feature -> feature.listeners().forEach(metadata::subscribe));
        partitions.subscribeInventory();
        member.ifPresent(wiring -> wiring.subscribe(peers));
        metadata.start();
        member.ifPresent(ClusterWiring::watchMetadata);

        coordinators.stopFirst();
        member.ifPresent(ClusterWiring::stopReplicationFirst);
        partitions.stopReadsFirst();

        Optional<LinkStatus> links = member.map(ClusterWiring::links);
        BrokerServices services = new ServiceWiring(context, metadata, partitions, coordinators, auditLog)
                .start(features, () -> links.map(LinkStatus::broken).orElse(List.of()));
        auditLog.setAuthorizer(services.access());
        Housekeeping housekeeping = partitions.housekeeping();
        metrics.add(housekeeping);
        initialCredentials = InitialUser.create(config, services);
        MissingTopics missingTopics = new MissingTopics(
                topic -> services.cluster().image().topic(topic).isPresent(), broker.clock());
        ApiTable apis = new KafkaApiWiring(services).build(broker, features, missingTopics::onRequest);
        KafkaListenerWiring kafka =
                new KafkaListenerWiring(broker, metadata, security, apis, services.quotas(), connections);
        metrics.timeRequests(kafka.endpoint());
        http.awaitListeners(); // The next step also reloads the keys of HTTPS.
        addresses.addAll(kafka.start());
        housekeeping.start();
        member.ifPresent(wiring -> wiring.startHealthMonitor(peers, kafka.endpoint()::disconnectClients));
        member.ifPresent(ClusterWiring::awaitActive);
        Optional<IsrMapWiring> reports =
                resources.cluster().map(part -> new IsrMapWiring(broker, part, open.directory()));
        BrokerDiagnostics diagnostics = metrics.startDiagnostics(
                kafka.endpoint(),
                http.latencies(),
                reports.map(IsrMapWiring::isrMap).orElse(IsrMap.EMPTY));
        CertificateExpiry certificates =
                security.certificateExpiry(resources.cluster().flatMap(part -> part.sockets()), broker.clock());
        metrics.add(certificates);
        metrics.add(new TokenExpiry(services.cluster(), broker.clock()));
        List<MetricsSource> sources = metrics.sources(kafka.endpoint(), services, diagnostics, features);
        RouteWiring routes = new RouteWiring(
                context,
                http.memory(),
                services,
                diagnostics,
                features,
                List.of(
                        certificates,
                        resources.storageAlerts(),
                        () -> links.map(LinkStatus::current).orElse(List.of()),
                        new CompactionAlert(broker.nodeId(), housekeeping::compactionFailures),
                        new BackgroundBudgetAlert(
                                broker.nodeId(), broker.scheduler().budget()::pausedNanos, broker.clock()),
                        missingTopics));
        addresses.addAll(http.open(
                resources,
                services,
                routes,
                diagnostics.clients(),
                telemetry,
                sources,
                () -> member.flatMap(ClusterWiring::staleLeaderError)));
        steps.done("HTTP request handling", http::close);
        reports.ifPresent(wiring -> wiring.start(services, diagnostics.history(), http.health()));
        InitialUser.finish(config);
        AuditLogWiring.recordStart(auditLog, config.nodeId());
    }

    @Override
    public List<String> addresses() {
        return List.copyOf(addresses);
    }

    @Override
    public Optional<InitialCredentials> initialCredentials() {
        return initialCredentials;
    }

    @Override
    public List<Path> logDirs() {
        return config.logDirs();
    }

    @Override
    public CompletionStage<String> restartRequested() {
        return restartRequested.future().toCompletionStage();
    }

    @Override
    public String stoppingComponent() {
        return steps.undoing();
    }

    @Override
    public void close() {
        if (!steps.undo()) {
            throw new IllegalStateException("some components failed to stop; see the log for details");
        }
    }
}
