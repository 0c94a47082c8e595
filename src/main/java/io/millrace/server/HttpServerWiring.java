package io.millrace.server;

import io.millrace.cluster.hazelcast.HazelcastClusterStore;
import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.HttpConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.metrics.HttpLatencies;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.BrokerResources;
import io.millrace.feature.BrokerServices;
import io.millrace.http.HealthCheck;
import io.millrace.http.HttpMemory;
import io.millrace.http.RouteTable;
import io.millrace.http.access.HttpAccess;
import io.millrace.http.admin.BrowserCaResource;
import io.millrace.http.admin.HealthMetrics;
import io.millrace.http.admin.MetricsResource;
import io.millrace.http.server.HttpAuthMechanisms;
import io.millrace.http.server.HttpServerState;
import io.millrace.http.server.HttpVerticle;
import io.millrace.http.server.RestartChecks;
import io.millrace.http.user.ApiTokenResource;
import io.millrace.http.user.LocalPasswordClients;
import io.millrace.log.directory.LogManager.LogDirState;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.service.ApiTokenService;
import io.millrace.metadata.service.UserService;
import io.millrace.monitoring.clients.ClientRegistry;
import io.millrace.monitoring.prometheus.Telemetry;
import io.millrace.security.login.ListenerUserDirectory;
import io.millrace.security.transport.TlsPort;
import io.millrace.server.memory.HeapReport;
import io.millrace.server.port.PortSecurity;
import io.millrace.server.port.UnauthenticatedPorts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires the HTTP server of a broker. It listens from early in startup and reports what the broker is waiting for. The
 * routes are enabled when the broker is ready. Confined to the threads that start and stop the broker.
 */
final class HttpServerWiring {
    private static final Logger log = LoggerFactory.getLogger(HttpServerWiring.class);

    private final BrokerConfig config;
    private final Clock clock;

    private final HttpConfig http;
    private final PortSecurity security;
    private final HeapReport heapReport;
    private final Optional<TlsPort> tls;
    private final HttpServerState serverState = new HttpServerState();
    private final HttpMemory memory;
    private final List<HttpVerticle> servers = new ArrayList<>();
    private final Optional<HttpVerticle> registry;
    private List<Future<String>> listening = List.of();
    private Supplier<List<HealthCheck>> health = List::of;

    HttpServerWiring(BrokerConfig config, PortSecurity security, HeapBudget heap, HeapReport heapReport, Clock clock) {

        this.config = config;
        this.clock = clock;
        this.http = config.http();
        this.security = security;
        this.heapReport = heapReport;
        this.tls = security.httpTlsSetup(this::reloadTls);
        this.memory = new HttpMemory(http.maxBufferedBytes(), heap);
        this.registry = http.forSchemaRegistry().map(port -> new HttpVerticle(port, tls, serverState, memory));
    }

    /** Starts listening, without blocking. */
    void listen(Vertx vertx) {
        if (!http.enabled()) {
            return;
        }
        serverState.close("the broker is starting");
        Stream.generate(() -> new HttpVerticle(http, tls, serverState, memory))
                .limit(http.instances())
                .forEach(servers::add);
        registry.ifPresent(servers::add);
        // Start the listeners together, since they may share one random port. They stop with the event loops.

        listening = servers.stream().map(vertx::deployVerticle).toList();
    }

    /**
     * Makes the health endpoint of a starting broker report what it is waiting for.
     *
     * @param metadata supplies the reason why the cluster metadata is not available yet, as a sentence fragment; empty
     *     once it is
     */
    void reportWaitReason(Supplier<String> metadata) {
        serverState.close(() -> {
            String obstacle = metadata.get();
            return obstacle.isEmpty()
                    ? "the broker is starting: loading logs"
                    : "the broker is waiting for the cluster metadata: " + obstacle;
        });
    }

    private void reloadTls() {
        if (listening.stream().anyMatch(Future::failed)) {
            return; // open() reports the failure.
        }
        Stream.concat(Stream.of(servers.get(0)), registry.stream())
                .forEach(server -> server.reloadTls()
                        .onFailure(failure -> log.error("HTTP: failed to apply the new TLS certificate", failure)));
    }

    /**
     * Waits until each listener has started or failed. Otherwise a startup that fails early would stop the event loops
     * while listeners are still starting.
     */
    void awaitListeners() {
        TimedWait.await(
                "the HTTP listeners to start",
                Future.join(listening).otherwiseEmpty()); // open() reports the failure, if startup gets that far.
    }

    /**
     * Starts serving requests, both from clients (if there is an HTTP port) and forwarded by other brokers. Because of
     * forwarding, every broker builds the routes.
     *
     * @return the addresses to display; empty if HTTP is disabled
     * @throws io.millrace.common.ListenException with a user-facing message
     */
    List<String> open(
            BrokerResources resources,
            BrokerServices services,
            RouteWiring httpRoutes,
            ClientRegistry clients,
            Telemetry telemetry,
            List<MetricsSource> metrics,
            Supplier<Optional<OperationError>> staleLeaderError) {
        TimedWait.await("the HTTP listeners to start", Future.all(listening));
        List<MetricsSource> sources = new ArrayList<>(metrics);
        sources.add(heapReport);
        List<HealthCheck> openPorts =
                UnauthenticatedPorts.healthChecks(config); // Computed once, because it may need DNS lookups.
        health = () -> health(resources, services, openPorts, staleLeaderError.get());
        UserService accounts = new UserService(services.metadata(), services.cluster());
        ListenerUserDirectory directory = new ListenerUserDirectory(accounts::users, security.passwords(config), clock);
        ApiTokenService tokens = new ApiTokenService(services.metadata(), services.cluster(), directory, config, clock);
        HttpAuthMechanisms users = HttpAuthMechanisms.of(
                        directory, security.httpIdentityProvider(), accounts::revokeSessions, clock)
                .withSingleSignOn(security.signIn(), accounts::ensureSharedSecret);
        RouteTable routes = httpRoutes.table(
                resources.vertx(),
                Peers.of(resources, config.nodeId()),
                metrics(resources.vertx(), telemetry, sources, health),
                new ApiTokenResource(tokens, services.access()),
                new BrowserCaResource(services.cluster(), security.generatedHttpCertificate()),
                new LocalPasswordClients(
                        resources.vertx(), services.cluster(), security::logins, users.logins(), clock),
                health,
                serverState::isOpen);
        HttpAccess access = new HttpAccess(
                services.access(), http.metricsOpen() ? Set.of("/metrics") : Set.of(), services.cluster()::image);
        serverState.enableApiTokens(tokens);
        serverState.enableClientTracking(clients);
        serverState.enableQuotas(services.quotas());
        serverState.enableAudit(services.auditLog());
        serverState.enableHistograms(telemetry);
        serverState.enableRestartChecks(new RestartChecks(
                config.nodeId(),
                services.cluster()::image,
                services.configs().minInsyncReplicas(),
                services.partitions().dataCheck()));
        serverState.open(routes, health, users, access);
        return http.enabled() ? addresses() : List.of();
    }

    HttpLatencies latencies() {
        return serverState.latencies();
    }

    HttpMemory memory() {
        return memory;
    }

    /** Returns the route table, or empty while requests are not being served. */
    Optional<RouteTable> routes() {
        return serverState.routes();
    }

    private List<String> addresses() {
        List<String> addresses = new ArrayList<>();
        addresses.add((tls.isPresent() ? "https " : "http ") + http.host() + ":"
                + servers.get(0).boundPort() + UnauthenticatedPorts.httpSecurityLabel(config));
        registry.ifPresent(server -> addresses.add("schema registry " + http.host() + ":" + server.boundPort()));
        return addresses;
    }

    /** JVM metrics are bound in the background, so only a very early scrape has to wait for them. */
    private static MetricsResource metrics(
            Vertx vertx, Telemetry telemetry, List<MetricsSource> metrics, Supplier<List<HealthCheck>> health) {
        List<MetricsSource> all = new ArrayList<>(metrics);
        all.add(new HealthMetrics(health));
        telemetry.startClock(vertx);
        return new MetricsResource(vertx, vertx.executeBlocking(() -> telemetry.bind(all), false));
    }

    /** Returns the broker's readiness checks. Call after {@link #open}. */
    Supplier<List<HealthCheck>> health() {
        return health;
    }

    private List<HealthCheck> health(
            BrokerResources resources,
            BrokerServices services,
            List<HealthCheck> openPorts,
            Optional<OperationError> staleLeaderError) {
        List<HealthCheck> checks = new ArrayList<>();
        for (LogDirState directory : resources.logs().directories()) {
            checks.add(directory
                    .offlineReason()
                    .map(reason -> new HealthCheck(
                            "log dir",
                            false,
                            directory.path() + " is offline: " + reason,
                            "a log directory is offline: see the broker log for details"))
                    .orElseGet(() -> {
                        String state = " is online" + diskSpaceStatus(directory, services);
                        return new HealthCheck("log dir", true, directory.path() + state, "a log directory" + state);
                    }));
        }
        if (resources.store() instanceof HazelcastClusterStore store) {
            String obstacle = staleLeaderError.map(OperationError::message).orElseGet(store::waitingFor);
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
        checks.addAll(security.healthChecks());
        return checks;
    }

    /** A broker that rejects produce requests is still ready, because it serves consumers. */
    private static String diskSpaceStatus(LogDirState directory, BrokerServices services) {
        return services.disks()
                .lowSpaceState()
                .of(directory.path())
                .map(room -> "; " + room.describe())
                .orElse("");
    }

    /** Stops serving requests and reports that the broker is shutting down. */
    void close() {
        serverState.close("the broker is shutting down");
    }
}
