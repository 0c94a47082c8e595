package io.millrace.node;

import io.millrace.cluster.BrokerRegistration;
import io.millrace.cluster.hazelcast.HazelcastClusterStore;
import io.millrace.common.Clock;
import io.millrace.common.memory.HeapBudget;
import io.millrace.config.BrokerConfig;
import io.millrace.config.HttpConfig;
import io.millrace.http.HealthCheck;
import io.millrace.http.HttpMemory;
import io.millrace.http.RouteTable;
import io.millrace.http.access.HttpAccess;
import io.millrace.http.admin.HealthFigures;
import io.millrace.http.admin.MetricsResource;
import io.millrace.http.server.HttpGate;
import io.millrace.http.server.HttpTls;
import io.millrace.http.server.HttpUsers;
import io.millrace.http.server.HttpVerticle;
import io.millrace.metrics.FigureSource;
import io.millrace.net.TlsPort;
import io.millrace.node.memory.HeapReport;
import io.millrace.node.port.OpenPorts;
import io.millrace.node.port.PortSecurity;
import io.millrace.security.login.KnownUsers;
import io.millrace.service.figures.NodeInsight;
import io.millrace.service.metadata.UserService;
import io.millrace.storage.directory.LogManager.LogDirState;
import io.millrace.telemetry.Telemetry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * HTTP of one node, put together. It listens from early in the start on and says what the node waits for; routes are let in
 * when the node is ready. Confined to the threads that start and stop the node.
 */
final class HttpApi {
    private static final Logger log = LoggerFactory.getLogger(HttpApi.class);

    private final BrokerConfig config;
    private final Clock clock;
    private final RandomGenerator random;
    private final HttpConfig http;
    private final PortSecurity security;
    private final HeapReport heapReport;
    private final Optional<HttpTls> tls;
    private final HttpGate gate = new HttpGate();
    private final HttpMemory memory;
    private final List<HttpVerticle> servers = new ArrayList<>();
    private final Optional<HttpVerticle> registry;
    private List<Future<String>> listening = List.of();

    HttpApi(
            BrokerConfig config,
            PortSecurity security,
            HeapBudget heap,
            HeapReport heapReport,
            Clock clock,
            RandomGenerator random)
            throws IOException {
        this.random = random;
        this.config = config;
        this.clock = clock;
        this.http = config.http();
        this.security = security;
        this.heapReport = heapReport;
        this.tls = security.ofHttp(this::renew);
        this.memory = new HttpMemory(http.maxBufferedBytes(), heap);
        this.registry = http.ofRegistry().map(port -> new HttpVerticle(port, tls, gate, memory));
    }

    /** Begins to listen; returns at once. */
    void listen(Vertx vertx) {
        if (!http.enabled()) {
            return;
        }
        gate.close("the broker is starting");
        Stream.generate(() -> new HttpVerticle(http, tls, gate, memory))
                .limit(http.instances())
                .forEach(servers::add);
        registry.ifPresent(servers::add);
        // Close to one another, since all may ask for the one random port; the end of the event loops ends them.
        Future<Boolean> loaded =
                tls.isPresent() ? vertx.executeBlocking(TlsPort::isNative, false) : Future.succeededFuture(false);
        listening = servers.stream()
                .map(server -> loaded.compose(ready -> vertx.deployVerticle(server)))
                .toList();
    }

    /**
     * Has whoever asks for the health of a starting node told what it waits for.
     *
     * @param metadata why the cluster's metadata is not known yet, as part of a sentence; empty once it is
     */
    void tellOfWaiting(Supplier<String> metadata) {
        gate.close(() -> {
            String obstacle = metadata.get();
            return obstacle.isEmpty()
                    ? "the broker is starting: loading logs"
                    : "the broker is waiting for the cluster metadata: " + obstacle;
        });
    }

    private void renew(HttpTls keys) {
        Stream.concat(Stream.of(servers.get(0)), registry.stream())
                .forEach(server -> server.renew(keys)
                        .onFailure(failure -> log.error("HTTP: failed to apply the new TLS certificate", failure)));
    }

    /**
     * Waits until each listener has begun or failed: a start that is refused at once would otherwise end the event loops under
     * those that are about to begin.
     */
    void settle() {
        Future.join(listening).otherwiseEmpty().await(); // What failed is told by open, if it comes to that.
    }

    /**
     * Lets requests in: those of clients, where there is a port for them, and those that other nodes took and that are about what is
     * here. So the routes are made on every node.
     *
     * @return the addresses for people; none where there is no HTTP
     * @throws io.millrace.common.ListenException with a sentence for a person
     */
    List<String> open(
            Foundation base,
            NodeServices services,
            NodeInsight insight,
            Telemetry telemetry,
            List<FigureSource> figures) {
        Future.all(listening).await();
        List<FigureSource> sources = new ArrayList<>(figures);
        sources.add(heapReport);
        List<HealthCheck> openPorts = OpenPorts.checks(config); // Once: it may have to ask for the addresses of names.
        Supplier<List<HealthCheck>> health = () -> health(base, services, openPorts);
        RouteTable routes = new HttpRoutes(config, clock, random, memory, services, insight)
                .table(
                        base.vertx(),
                        Peers.of(base, config.nodeId()),
                        metrics(base.vertx(), telemetry, sources, health),
                        health,
                        gate::isOpen);
        UserService accounts = new UserService(services.metadata(), services.cluster());
        HttpUsers users = HttpUsers.of(
                        new KnownUsers(accounts::users, security.passwords(config)),
                        security.issuerOfHttp(),
                        accounts::endSessions,
                        clock)
                .with(security.signIn(), accounts::shareSecret);
        HttpAccess access = new HttpAccess(services.access(), http.metricsOpen() ? Set.of("/metrics") : Set.of());
        gate.limit(services.quotas());
        gate.note(services.trail());
        gate.open(routes, health, users, access);
        return http.enabled() ? addresses() : List.of();
    }

    /** What is answered; empty while requests are not let in. */
    Optional<RouteTable> routes() {
        return gate.routes();
    }

    private List<String> addresses() {
        List<String> addresses = new ArrayList<>();
        addresses.add((tls.isPresent() ? "https " : "http ") + http.host() + ":"
                + servers.get(0).boundPort() + OpenPorts.markOfHttp(config));
        registry.ifPresent(server -> addresses.add("schema registry " + http.host() + ":" + server.boundPort()));
        return addresses;
    }

    /** The figures of the JVM are bound in the background: nobody waits for them but who asks at once. */
    private static MetricsResource metrics(
            Vertx vertx, Telemetry telemetry, List<FigureSource> figures, Supplier<List<HealthCheck>> health) {
        List<FigureSource> all = new ArrayList<>(figures);
        all.add(new HealthFigures(health));
        Future<Void> bound = vertx.executeBlocking(
                () -> {
                    telemetry.bind(all);
                    return null;
                },
                false);
        return new MetricsResource(vertx, bound, telemetry::scrape);
    }

    private List<HealthCheck> health(Foundation base, NodeServices services, List<HealthCheck> openPorts) {
        List<HealthCheck> checks = new ArrayList<>();
        for (LogDirState directory : base.logs().directories()) {
            checks.add(directory
                    .offlineReason()
                    .map(reason -> new HealthCheck(
                            "log dir",
                            false,
                            directory.path() + " is offline: " + reason,
                            "a log directory is offline: see the broker log for details"))
                    .orElseGet(() -> {
                        String state = " is online" + room(directory, services);
                        return new HealthCheck("log dir", true, directory.path() + state, "a log directory" + state);
                    }));
        }
        if (base.store() instanceof HazelcastClusterStore store) {
            String obstacle = store.waitingFor();
            checks.add(new HealthCheck(
                    "metadata",
                    obstacle.isEmpty(),
                    obstacle.isEmpty() ? "is writable" : "is unavailable: " + obstacle));
        }
        BrokerRegistration own = services.cluster().image().brokers().get(config.nodeId());
        boolean active = own != null && own.active();
        checks.add(new HealthCheck(
                "registration", active, "this broker is " + (own == null ? "not registered" : own.state())));
        checks.addAll(heapReport.checks());
        checks.addAll(openPorts);
        checks.addAll(security.checks());
        return checks;
    }

    /** A node that refuses producers is ready nevertheless: consumers read from it. */
    private static String room(LogDirState directory, NodeServices services) {
        return services.disks()
                .reserve()
                .of(directory.path())
                .map(room -> "; " + room.describe())
                .orElse("");
    }

    /** Lets no more requests in; the node says that it stops. */
    void close() {
        gate.close("the broker is shutting down");
    }
}
