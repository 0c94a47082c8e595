package io.millrace.http.server;

import io.millrace.common.SystemClock;
import io.millrace.common.metrics.HttpLatencies;
import io.millrace.common.metrics.LatencyHistogram;
import io.millrace.http.HealthCheck;
import io.millrace.http.RouteTable;
import io.millrace.http.access.HttpAccess;
import io.millrace.http.audit.HttpAudit;
import io.millrace.metadata.service.ApiTokenService;
import io.millrace.monitoring.clients.ClientRegistry;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.quota.QuotaMeters;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The readiness state between the HTTP sockets and the routes. A broker listens before it is ready, so that health
 * requests can report what it is waiting for. Thread-safe because its state is one immutable value in a volatile field.
 */
public final class HttpServerState {
    private static final HttpAccess ALLOW_ALL = new HttpAccess(AclAuthorizer.DISABLED, Set.of(), () -> {
        throw new IllegalStateException("The metadata is not needed without ACLs.");
    });

    private final HttpLatencies latencies = new HttpLatencies();

    /** The client quotas. Set before requests are accepted. */
    private volatile Optional<HttpQuotas> quotas = Optional.empty();

    /** The audit logger. Set before requests are accepted. */
    private volatile HttpAudit audit = new HttpAudit(AuditLog.DISABLED);

    /** Creates the latency histograms of the routes. Set before requests are accepted. */
    private volatile LatencyHistogram.Factory histograms = (name, help, labels) -> LatencyHistogram.NONE;

    /** Set before requests are accepted. */
    private volatile Optional<RestartChecks> restartChecks = Optional.empty();

    /** Set before requests are accepted. */
    private volatile Optional<ApiTokenService> apiTokens = Optional.empty();

    /** Set before requests are accepted. */
    private volatile ClientRegistry clients = ClientRegistry.disabled(SystemClock.INSTANCE);

    private volatile State state = new State(Optional.empty(), () -> List.of(waiting("starting")));

    /** The routes, once they exist, and the readiness checks. */
    private record State(
            Optional<RouteTable> routes,
            Supplier<List<HealthCheck>> health,
            Optional<HttpAuthMechanisms> authMechanisms,
            HttpAccess access) {
        State(Optional<RouteTable> routes, Supplier<List<HealthCheck>> health) {
            this(routes, health, Optional.empty(), ALLOW_ALL);
        }
    }

    private static HealthCheck waiting(String detail) {
        return HealthCheck.unhealthy("node", detail);
    }

    /** Marks the broker as not ready for the given reason. Only health requests are served meanwhile. */
    public void close(String reason) {
        state = new State(Optional.empty(), () -> List.of(waiting(reason)));
    }

    /** Marks the broker as not ready, with a reason that is evaluated on each request. */
    public void close(Supplier<String> reason) {
        state = new State(Optional.empty(), () -> List.of(waiting(reason.get())));
    }

    /** Starts accepting requests. */
    public void open(RouteTable routes, Supplier<List<HealthCheck>> health) {
        state = new State(Optional.of(routes), health);
    }

    /** Starts accepting requests, authenticating users if required. */
    public void open(RouteTable routes, Supplier<List<HealthCheck>> health, HttpAuthMechanisms authMechanisms) {
        open(routes, health, authMechanisms, ALLOW_ALL);
    }

    /** Starts accepting requests, authenticating users if required and authorizing their requests. */
    public void open(
            RouteTable routes,
            Supplier<List<HealthCheck>> health,
            HttpAuthMechanisms authMechanisms,
            HttpAccess access) {
        state = new State(Optional.of(routes), health, Optional.of(authMechanisms), access);
    }

    HttpAccess access() {
        return state.access();
    }

    Optional<HttpAuthMechanisms> authMechanisms() {
        return state.authMechanisms();
    }

    public void enableApiTokens(ApiTokenService tokens) {
        apiTokens = Optional.of(tokens);
    }

    Optional<ApiTokenService> apiTokens() {
        return apiTokens;
    }

    public void enableClientTracking(ClientRegistry registry) {
        clients = registry;
    }

    ClientRegistry clients() {
        return clients;
    }

    /** Enables quota enforcement. */
    public void enableQuotas(QuotaMeters meters) {
        quotas = Optional.of(new HttpQuotas(meters));
    }

    Optional<HttpQuotas> quotas() {
        return quotas;
    }

    /** Enables auditing of requests and logins. */
    public void enableAudit(AuditLog trail) {
        audit = new HttpAudit(trail);
    }

    HttpAudit audit() {
        return audit;
    }

    /** Enables the latency histograms of the routes. */
    public void enableHistograms(LatencyHistogram.Factory factory) {
        histograms = factory;
    }

    LatencyHistogram.Factory histograms() {
        return histograms;
    }

    public HttpLatencies latencies() {
        return latencies;
    }

    /** Enables the checks for rolling restarts. */
    public void enableRestartChecks(RestartChecks checks) {
        restartChecks = Optional.of(checks);
    }

    /** Returns the checks for rolling restarts, or empty while the broker is starting or stopping. */
    Optional<RestartChecks> restartChecks() {
        return isOpen() ? restartChecks : Optional.empty();
    }

    /** Returns whether requests are accepted. */
    public boolean isOpen() {
        return state.routes().isPresent();
    }

    /** Returns the routes, or empty while only health requests are served. */
    public Optional<RouteTable> routes() {
        return state.routes();
    }

    List<HealthCheck> health() {
        return state.health().get();
    }
}
