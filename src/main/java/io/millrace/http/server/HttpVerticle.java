package io.millrace.http.server;

import io.millrace.common.ListenException;
import io.millrace.common.SystemClock;
import io.millrace.common.config.HttpConfig;
import io.millrace.http.HttpMemory;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RouteTable;
import io.millrace.security.issuer.OidcLoginFlow;
import io.millrace.security.login.FailedLogins;
import io.millrace.security.tls.SocketPurpose;
import io.millrace.security.transport.TlsPort;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event-loop verticle that serves the broker's HTTP port. N instances share the port, and each connection stays on
 * the event loop of the instance that accepted it. Each instance builds its own router when the {@link HttpServerState} opens.
 */
public final class HttpVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(HttpVerticle.class);
    private static final String EVERY_INTERFACE = "0.0.0.0";
    /**
     * Vert.x binds all servers with the same negative port to one random port. The Kafka listeners count down from -1.
     */
    private static final int SHARED_RANDOM_PORT = -1000;

    /**
     * Longer than load balancers keep an idle connection, up to the 600 s of Google Cloud. Otherwise one could send a request on a connection
     * that the broker is closing, and report 502.
     */
    private static final int IDLE_TIMEOUT_S = 620;

    /** The HTTP/2 streams that a connection can have in addition to the polls that the broker allows. */
    private static final int SPARE_STREAMS = 1_000;

    /** Allows long filters and topic lists in a URL, and browsers that repeat it as the referrer. */
    private static final int MAX_TARGET_BYTES = 64 << 10;

    private static final int FAILURE_DELAY_MS = 100;
    private static final int MAX_HEADER_BYTES = MAX_TARGET_BYTES + (32 << 10);
    private static final int MAX_WEB_SOCKET_FRAME_BYTES = 1 << 20;
    private static final int MAX_CHUNK_BYTES = 64 << 10;

    private final HttpConfig config;
    private final Optional<TlsPort> tls;
    private final HostGuard hosts;
    private final HttpServerState serverState;
    private final HttpMemory memory;
    private final FailedLogins failures = new FailedLogins(SystemClock.INSTANCE, FAILURE_DELAY_MS);
    private @Nullable HttpServer server;
    private @Nullable Router closedRouter;
    private @Nullable Router openRouter;
    private @Nullable RouteTable openRoutes;

    public HttpVerticle(HttpConfig config, Optional<TlsPort> tls, HttpServerState serverState, HttpMemory memory) {
        this.config = config;
        this.tls = tls;
        this.hosts = new HostGuard(config);
        this.serverState = serverState;
        this.memory = memory;
    }

    @Override
    public Future<?> start() {
        HttpServerOptions options = new HttpServerOptions()
                .setTcpNoDelay(true)
                .setIdleTimeout(IDLE_TIMEOUT_S)
                .setIdleTimeoutUnit(TimeUnit.SECONDS)
                .setMaxInitialLineLength(MAX_TARGET_BYTES)
                .setMaxHeaderSize(MAX_HEADER_BYTES)
                .setMaxChunkSize(MAX_CHUNK_BYTES)
                .setMaxWebSocketFrameSize(MAX_WEB_SOCKET_FRAME_BYTES)
                .setMaxWebSocketMessageSize(MAX_WEB_SOCKET_FRAME_BYTES)
                // Compressing a large record would hold up the other connections of the event loop.
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setHandle100ContinueAutomatically(true);
        // Java's HttpClient uses one connection, fails requests beyond this limit, and resets the stream of each one
        // that it cancels.
        int maxStreams = config.maxConsumers() + SPARE_STREAMS;
        options.setInitialSettings(options.getInitialSettings()
                .setMaxHeaderListSize(MAX_HEADER_BYTES)
                .setMaxConcurrentStreams(maxStreams));
        options.setHttp2RstFloodMaxRstFramePerWindow(maxStreams);
        options.setTcpUserTimeout(SocketPurpose.HTTP.userTimeout());
        tls.ifPresent(keys -> keys.addTo(options));
        closedRouter = closedRouter();
        HttpServer listening = vertx.createHttpServer(options)
                .requestHandler(this::handle)
                .invalidRequestHandler(this::rejectMalformed)
                .exceptionHandler(HttpVerticle::logConnectionFailure);
        server = listening;
        String host = config.host().isEmpty() ? EVERY_INTERFACE : config.host();
        int port = config.port() == 0 && config.instances() > 1 ? SHARED_RANDOM_PORT : config.port();
        return listening
                .listen(port, host)
                .recover(cause -> Future.failedFuture(new ListenException(
                        "http://" + host + ":" + config.port(),
                        config.portKey() + "=, or disable it with " + config.portKey() + "=-1",
                        cause)));
    }

    /** Logs a failure that occurs before any request. TLS handshake failures are already logged in more detail. */
    private static void logConnectionFailure(Throwable cause) {
        log.debug("Failed to establish an HTTP connection: {}", cause.toString());
    }

    /** Makes all instances on this port use new keys for new connections. */
    public Future<?> reloadTls() {
        return tls.orElseThrow().refresh(Objects.requireNonNull(server, "not started"));
    }

    /** Returns the bound port. Valid only after startup. */
    public int boundPort() {
        return Objects.requireNonNull(server, "not started").actualPort();
    }

    private void handle(HttpServerRequest request) {
        RequestDrainer.after(vertx, request, RequestDrainer.BOUNDS);
        Optional<Problem> refused = TargetGuard.rejection(request).or(() -> hosts.rejection(request));
        if (refused.isPresent()) {
            reject(request, refused.get());
            return;
        }
        CrossSiteGuard.addSecurityHeaders(request.response());
        Optional<RouteTable> routes = serverState.routes();
        Router router = routes.isPresent() ? routerOf(routes.get()) : Objects.requireNonNull(closedRouter);
        router.handle(NormalizedRequest.of(request));
    }

    private void rejectMalformed(HttpServerRequest request) {
        RequestDrainer.after(vertx, request, RequestDrainer.BOUNDS);
        reject(request, MalformedRequests.problemFor(request, MAX_TARGET_BYTES, MAX_HEADER_BYTES));
    }

    /** Responds and accepts no more requests on this connection, because the rest of this one may still be arriving. */
    private static void reject(HttpServerRequest request, Problem problem) {
        CrossSiteGuard.addSecurityHeaders(request.response());
        ClosingResponse.mark(request.response())
                .setStatusCode(problem.code().status())
                .putHeader("Content-Type", Problem.MEDIA_TYPE)
                .end(problem.toReply().body());
    }

    private Router routerOf(RouteTable routes) {
        Router ready = openRouter;
        if (ready != null && openRoutes == routes) {
            return ready;
        }
        Router made = newRouter();
        serverState
                .apiTokens()
                .ifPresent(tokens -> new ApiTokenAuthenticator(tokens, serverState.audit()).addTo(made, routes));
        if (config.authenticationRequired()) {
            addLogin(made, serverState.authMechanisms().orElseThrow());
        } else {
            SessionRoutes.addOpenTo(made);
        }
        new ApiDispatch(
                        vertx,
                        memory,
                        config.maxBodyBytes(),
                        config.readOnly(),
                        serverState.access(),
                        serverState.quotas(),
                        serverState.audit(),
                        new HttpClientTracker(context, serverState.clients(), SystemClock.INSTANCE))
                .addTo(made, routes, serverState.histograms(), serverState.latencies());
        openRouter = made;
        openRoutes = routes;
        return made;
    }

    private void addLogin(Router router, HttpAuthMechanisms users) {
        HttpPasswordVerifier passwords = new HttpPasswordVerifier(context, users.passwords(), failures);
        BrowserSessions sessions = new BrowserSessions(
                users.sessions(), users.loginFlow().map(way -> users.oidcSessions()), users.revoker());
        users.loginFlow()
                .ifPresent(way ->
                        new SignInRoutes(context, way, sessions, users.secret(), serverState.audit()).addTo(router));
        new SessionRoutes(
                        vertx,
                        memory,
                        passwords,
                        sessions,
                        users.secret(),
                        users.loginFlow().map(OidcLoginFlow::host),
                        serverState.audit())
                .addTo(router);
        Set<String> open = config.metricsOpen() ? Set.of("/metrics") : Set.of();
        Optional<HttpTokenVerifier> tokens = users.identityProvider()
                .map(identityProvider -> new HttpTokenVerifier(context, identityProvider, failures));
        router.route()
                .handler(new HttpAuthenticator(users, passwords, tokens, sessions, tls, open, serverState.audit()));
    }

    /** Returns a router with the handlers that do not depend on the broker's readiness. */
    private Router newRouter() {
        Router router = Router.router(vertx);
        new HealthRoutes(serverState, config.authenticationRequired()).addTo(router);
        router.route().handler(new CorsPolicy(config.allowedOrigins()));
        return router;
    }

    private Router closedRouter() {
        Router router = newRouter();
        router.route().handler(this::rejectNotReady);
        return router;
    }

    private void rejectNotReady(RoutingContext context) {
        Problem problem = new Problem(
                ProblemCode.NOT_READY,
                "The broker is not ready: " + serverState.health().get(0).detail()
                        + ". Poll /ready to check its readiness.");
        if (Replies.askToReconnect(context, problem)) {
            return;
        }
        context.response()
                .setStatusCode(problem.code().status())
                .putHeader("Content-Type", Problem.MEDIA_TYPE)
                .putHeader("Retry-After", "1")
                .end(problem.toReply().body());
    }
}
