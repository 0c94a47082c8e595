package io.millrace.server;

import io.millrace.security.audit.AuditLog;
import io.millrace.cli.start.InitialCredentials;
import io.millrace.cli.start.RunningNode;
import io.millrace.cli.terminal.BuildVersion;
import io.millrace.metadata.CommitUnknownException;
import io.millrace.cluster.hazelcast.HazelcastNode;
import io.millrace.metadata.log.NewerVersionException;
import io.millrace.common.Clock;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.config.BrokerConfig;
import io.millrace.http.RouteTable;
import io.millrace.common.logging.LogFormat;
import io.millrace.common.logging.LogSettings;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.kafka.net.GuardedTransport;
import io.millrace.kafka.net.KafkaEndpoint;
import io.millrace.kafka.net.memory.ConnectionCapacity;
import io.millrace.server.address.ClusterAddress;
import io.millrace.server.address.ClusterAddressSelector;
import io.millrace.server.memory.HeapMonitor;
import io.millrace.server.port.PortSecurity;
import io.millrace.server.port.UnauthenticatedPorts;
import io.millrace.partition.housekeeping.Housekeeping;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.feature.iceberg.runtime.DeletedTopics;
import io.millrace.monitoring.prometheus.Telemetry;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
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

    private final BrokerConfig config;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    private final StartupSteps steps = new StartupSteps();
    private final List<String> addresses = new ArrayList<>();
    private Optional<InitialCredentials> newLogin = Optional.empty();
    private final Promise<String> restartWanted = Promise.promise();
    private final Telemetry telemetry = new Telemetry();
    private final HeapBudget heap;
    private final HeapMonitor heapMonitor;
    private final ConnectionCapacity connections;
    private final AuditLog trail;
    private final PortSecurity security;
    private final HttpApi http;

    private MillraceBroker(BrokerConfig config, Clock clock, Consumer<String> exit) throws IOException {
        this.config = config;
        this.clock = clock;
        this.heap = new HeapBudget(Runtime.getRuntime().maxMemory(), config.heapLimits());
        this.connections = ConnectionCapacity.of(heap, clock);
        this.heapMonitor = new HeapMonitor(heap, config.logDirs().get(0), clock, exit);
        this.trail = new AuditLog(config.audit(), config.nodeId(), BuildVersion.text(), clock);
        this.security = new PortSecurity(config, clock);
        this.http = new HttpApi(config, security, heap, heapMonitor.report(), clock, random);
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
        config.withoutEffect().ifPresent(log::warn);
        config.trailingComments().ifPresent(log::warn);
        UnauthenticatedPorts.warning(config).ifPresent(log::warn);
        boolean alone = config.cluster().isStandalone();
        return start(config, clock, exit, alone ? MillraceBroker::alone : MillraceBroker::join);
    }

    /** Starts a clustered broker over a cluster connection that is already open. */
    static MillraceBroker start(BrokerConfig config, Clock clock, ClusterLink link) throws IOException {
        return start(config, clock, SHARED_PROCESS, broker -> {
            broker.listenForHttp(link.vertx());
            ClusterAddress own = ClusterAddress.of(InetAddress.getLoopbackAddress(), 0);
            return new ClusterBootstrap(config, clock, broker.random, broker.heap, link).found(own, broker.steps);
        });
    }

    private static MillraceBroker start(BrokerConfig config, Clock clock, Consumer<String> exit, Groundwork groundwork)
            throws IOException {
        while (true) {
            MillraceBroker broker = new MillraceBroker(config, clock, exit);
            broker.heapMonitor.start();
            broker.steps.done("the heap monitor", broker.heapMonitor::close);
            broker.steps.done("the metrics registry", broker.telemetry::close);
            try {
                broker.start(groundwork.lay(broker));
                return broker;
            } catch (OutOfMemoryError failed) {
                broker.heapMonitor.exitIfOutOfHeap(failed);
                throw failed;
            } catch (IOException | RuntimeException failed) {
                broker.heapMonitor.exitIfOutOfHeap(failed);
                boolean isLost = broker.restartWanted.future().isComplete()
                        || failed instanceof CommitUnknownException
                        || HazelcastNode.isRegrouping(failed);
                broker.steps.undo();
                if (!isLost || failed instanceof NewerVersionException) {
                    throw failed;
                }
                log.warn("Broker {} is restarting to join its cluster: {}", config.nodeId(), failed.getMessage());
            }
        }
    }

    /** Returns this broker's HTTP routes. */
    RouteTable routes() {
        return http.routes().orElseThrow();
    }

    private BrokerResources alone() throws IOException {
        Vertx vertx = telemetry
                .vertx(EventLoops.options(config))
                .withTransport(new GuardedTransport(connections))
                .build();
        steps.done("the event loops", () -> vertx.close().await());
        listenForHttp(vertx);
        return StandaloneBootstrap.found(vertx, config, clock, random, heap, steps);
    }

    private BrokerResources join() throws IOException {
        ClusterAddress own = new ClusterAddressSelector(clock).find(config);
        UnauthenticatedPorts.warningOfCluster(config).ifPresent(warning -> log.warn("This broker is {}", warning));
        ClusterLink link = HazelcastLink.open(
                config,
                own,
                clock,
                random,
                steps,
                telemetry,
                connections,
                this::listenForHttp,
                http::tellOfWaiting,
                restartWanted::tryComplete);
        return new ClusterBootstrap(config, clock, random, heap, link).found(own, steps);
    }

    private void listenForHttp(Vertx vertx) {
        security.askIssuers(vertx);
        steps.done("the identity provider clients", security::leaveIssuers);
        http.listen(vertx);
        steps.done("the HTTP listeners", http::settle);
    }

    /** The part of startup that differs between a standalone and a clustered broker. */
    @FunctionalInterface
    private interface Groundwork {
        BrokerResources lay(MillraceBroker broker) throws IOException;
    }

    /**
     * Startup order: create the components, start them, subscribe them to metadata images, accept clients. Shutdown
     * undoes the registered steps in reverse. Coordinators, replication and reads register their steps after the
     * metadata, so that they stop before it.
     */
    private void start(BrokerResources base) throws IOException {
        BrokerContext node = new BrokerContext(config, clock, random, steps, base, heap);
        NodeMetadata metadata = new NodeMetadata(node);
        OpenPartitions open = OpenPartitions.none(base.vertx());
        Optional<ClusterMember> member = base.cluster().map(part -> new ClusterMember(node, metadata, open, part));
        NodePartitions partitions =
                member.map(ClusterMember::partitions).orElseGet(() -> NodePartitions.alone(node, metadata, open));
        BrokerMetrics figures = new BrokerMetrics(node, metadata, partitions);
        Coordinators coordinators = new Coordinators(node, metadata, open.directory());
        Mirrors mirrors = new Mirrors(node, metadata, open.directory());

        partitions.start();
        member.ifPresent(ClusterMember::startReplication);
        coordinators.start();

        metadata.tell(security::onImage);
        figures.follow();
        DeletedTopics deletedTables = new DeletedTopics(open.directory(), node.nodeId());
        metadata.tell(deletedTables);
        partitions.follow();
        coordinators.follow();
        mirrors.follow();
        member.ifPresent(ClusterMember::follow);
        metadata.start();

        coordinators.endFirst();
        member.ifPresent(ClusterMember::endReplicationFirst);
        partitions.endReadsFirst();

        NodeServices services =
                new ServiceStartup(node, metadata, partitions, coordinators, mirrors, trail, deletedTables).start();
        trail.ruledBy(services.access());
        Housekeeping housekeeping = partitions.housekeeping();
        newLogin = InitialUser.make(config, services);
        KafkaListeners kafka = new KafkaListeners(node, metadata, security, services, connections);
        addresses.addAll(kafka.start());
        housekeeping.start();
        member.ifPresent(ClusterMember::enter);
        openHttp(base, services, figures, kafka.endpoint());
        InitialUser.finish(config);
        AuditLogWiring.noteStart(trail, config.nodeId());
    }

    private void openHttp(BrokerResources base, NodeServices services, BrokerMetrics figures, KafkaEndpoint kafka) {
        BrokerDiagnostics insight = figures.insight(kafka);
        List<MetricsSource> sources = figures.sources(kafka, services, insight);
        addresses.addAll(http.open(base, services, insight, telemetry, sources));
        steps.done("HTTP request handling", http::close);
    }

    @Override
    public List<String> addresses() {
        return List.copyOf(addresses);
    }

    @Override
    public Optional<InitialCredentials> newLogin() {
        return newLogin;
    }

    @Override
    public List<Path> logDirs() {
        return config.logDirs();
    }

    @Override
    public CompletionStage<String> restartWanted() {
        return restartWanted.future().toCompletionStage();
    }

    @Override
    public String stopping() {
        return steps.undoing();
    }

    @Override
    public void close() {
        if (!steps.undo()) {
            throw new IllegalStateException("some components failed to stop; see the log for details");
        }
    }
}
