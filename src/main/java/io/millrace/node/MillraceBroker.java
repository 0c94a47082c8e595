package io.millrace.node;

import io.millrace.audit.AuditTrail;
import io.millrace.cli.start.NewLogin;
import io.millrace.cli.start.RunningNode;
import io.millrace.cli.terminal.BuildVersion;
import io.millrace.cluster.UndecidedCommit;
import io.millrace.cluster.hazelcast.HazelcastNode;
import io.millrace.cluster.journal.NewerVersionException;
import io.millrace.common.Clock;
import io.millrace.common.memory.HeapBudget;
import io.millrace.config.BrokerConfig;
import io.millrace.http.RouteTable;
import io.millrace.logging.LogFormat;
import io.millrace.logging.LogSettings;
import io.millrace.metrics.FigureSource;
import io.millrace.net.GuardedTransport;
import io.millrace.net.KafkaEndpoint;
import io.millrace.net.memory.ConnectionCapacity;
import io.millrace.node.address.AddressSearch;
import io.millrace.node.address.ClusterAddress;
import io.millrace.node.memory.HeapMonitor;
import io.millrace.node.port.OpenPorts;
import io.millrace.node.port.PortSecurity;
import io.millrace.partition.housekeeping.Housekeeping;
import io.millrace.service.figures.NodeInsight;
import io.millrace.tables.DeletedTopics;
import io.millrace.telemetry.Telemetry;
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
 * One node, put together: the composition root and the only code that sees every package.
 *
 * <p>Started and closed on threads of the command line, step by step; a start that fails undoes the steps before it.
 */
public final class MillraceBroker implements RunningNode {
    private static final Logger log = LoggerFactory.getLogger(MillraceBroker.class);
    private static final Consumer<String> SHARED_PROCESS = log::error;

    private final BrokerConfig config;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    private final StartSteps steps = new StartSteps();
    private final List<String> addresses = new ArrayList<>();
    private Optional<NewLogin> newLogin = Optional.empty();
    private final Promise<String> restartWanted = Promise.promise();
    private final Telemetry telemetry = new Telemetry();
    private final HeapBudget heap;
    private final HeapMonitor heapMonitor;
    private final ConnectionCapacity connections;
    private final AuditTrail trail;
    private final PortSecurity security;
    private final HttpApi http;

    private MillraceBroker(BrokerConfig config, Clock clock, Consumer<String> exit) throws IOException {
        this.config = config;
        this.clock = clock;
        this.heap = new HeapBudget(Runtime.getRuntime().maxMemory(), config.heapLimits());
        this.connections = ConnectionCapacity.of(heap, clock);
        this.heapMonitor = new HeapMonitor(heap, config.logDirs().get(0), clock, exit);
        this.trail = new AuditTrail(config.audit(), config.nodeId(), BuildVersion.text(), clock);
        this.security = new PortSecurity(config, clock);
        this.http = new HttpApi(config, security, heap, heapMonitor.report(), clock, random);
    }

    /** Starts a node in a process that it shares with other work, and that it therefore never ends. */
    public static MillraceBroker start(BrokerConfig config, Clock clock) throws IOException {
        return start(config, clock, SHARED_PROCESS);
    }

    /**
     * Starts a node, alone or as one of several as its config says, and returns when clients can use it.
     *
     * @param exit ends the process at once with this message; called when the heap is exhausted
     * @throws IOException with a sentence for a person: directories that cannot be used, no way to the other nodes
     * @throws io.millrace.common.ListenException with a sentence for a person: a port in use
     */
    public static MillraceBroker start(BrokerConfig config, Clock clock, Consumer<String> exit) throws IOException {
        LogSettings.apply(config.logsJson() ? LogFormat.JSON : LogFormat.TEXT);
        config.withoutEffect().ifPresent(log::warn);
        config.trailingComments().ifPresent(log::warn);
        OpenPorts.warning(config).ifPresent(log::warn);
        boolean alone = config.cluster().isStandalone();
        return start(config, clock, exit, alone ? MillraceBroker::alone : MillraceBroker::join);
    }

    /** Starts one of several nodes over a way to the others that is open already. */
    static MillraceBroker start(BrokerConfig config, Clock clock, ClusterLink link) throws IOException {
        return start(config, clock, SHARED_PROCESS, broker -> {
            broker.listenForHttp(link.vertx());
            ClusterAddress own = ClusterAddress.of(InetAddress.getLoopbackAddress(), 0);
            return new ClusterStart(config, clock, broker.random, broker.heap, link).found(own, broker.steps);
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
                        || failed instanceof UndecidedCommit
                        || HazelcastNode.isRegrouping(failed);
                broker.steps.undo();
                if (!isLost || failed instanceof NewerVersionException) {
                    throw failed;
                }
                log.warn("Broker {} is restarting to join its cluster: {}", config.nodeId(), failed.getMessage());
            }
        }
    }

    /** What this node answers over HTTP. */
    RouteTable routes() {
        return http.routes().orElseThrow();
    }

    private Foundation alone() throws IOException {
        Vertx vertx = telemetry
                .vertx(EventLoops.options(config))
                .withTransport(new GuardedTransport(connections))
                .build();
        steps.done("the event loops", () -> vertx.close().await());
        listenForHttp(vertx);
        return StandaloneStart.found(vertx, config, clock, random, heap, steps);
    }

    private Foundation join() throws IOException {
        ClusterAddress own = new AddressSearch(clock).find(config);
        OpenPorts.warningOfCluster(config).ifPresent(warning -> log.warn("This broker is {}", warning));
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
        return new ClusterStart(config, clock, random, heap, link).found(own, steps);
    }

    private void listenForHttp(Vertx vertx) {
        security.askIssuers(vertx);
        steps.done("the identity provider clients", security::leaveIssuers);
        http.listen(vertx);
        steps.done("the HTTP listeners", http::settle);
    }

    /** The part of a start that differs between a node of its own and one of several. */
    @FunctionalInterface
    private interface Groundwork {
        Foundation lay(MillraceBroker broker) throws IOException;
    }

    /**
     * The order of a start: parts are made, they start, they follow the images, clients come. A stop undoes the steps that the parts
     * note, the last one first; coordinators, replication and reads note theirs behind the metadata, to end before it.
     */
    private void start(Foundation base) throws IOException {
        NodeBasis node = new NodeBasis(config, clock, random, steps, base, heap);
        NodeMetadata metadata = new NodeMetadata(node);
        OpenPartitions open = OpenPartitions.none(base.vertx());
        Optional<ClusterMember> member = base.cluster().map(part -> new ClusterMember(node, metadata, open, part));
        NodePartitions partitions =
                member.map(ClusterMember::partitions).orElseGet(() -> NodePartitions.alone(node, metadata, open));
        NodeFigures figures = new NodeFigures(node, metadata, partitions);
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
                new ServiceStart(node, metadata, partitions, coordinators, mirrors, trail, deletedTables).start();
        trail.ruledBy(services.access());
        Housekeeping housekeeping = partitions.housekeeping();
        newLogin = FirstLogin.make(config, services);
        KafkaListeners kafka = new KafkaListeners(node, metadata, security, services, connections);
        addresses.addAll(kafka.start());
        housekeeping.start();
        member.ifPresent(ClusterMember::enter);
        openHttp(base, services, figures, kafka.endpoint());
        FirstLogin.finish(config);
        TrailKeeping.noteStart(trail, config.nodeId());
    }

    private void openHttp(Foundation base, NodeServices services, NodeFigures figures, KafkaEndpoint kafka) {
        NodeInsight insight = figures.insight(kafka);
        List<FigureSource> sources = figures.sources(kafka, services, insight);
        addresses.addAll(http.open(base, services, insight, telemetry, sources));
        steps.done("HTTP request handling", http::close);
    }

    @Override
    public List<String> addresses() {
        return List.copyOf(addresses);
    }

    @Override
    public Optional<NewLogin> newLogin() {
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
