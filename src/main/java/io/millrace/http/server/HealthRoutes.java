package io.millrace.http.server;

import io.millrace.http.ApiReply;
import io.millrace.http.HealthCheck;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Serves the broker's health checks with their details, even during startup and shutdown. Immutable. */
final class HealthRoutes {
    private static final int NOT_READY = 503;

    private final HttpServerState serverState;
    private final Function<HealthCheck, String> shown;

    /**
     * @param login whether authentication is enabled; health requests are unauthenticated, so file system paths are
     *     then omitted
     */
    HealthRoutes(HttpServerState serverState, boolean login) {
        this.serverState = serverState;
        this.shown = login ? HealthCheck::publicDetail : HealthCheck::detail;
    }

    void addTo(Router router) {
        add(router, "/health/live", this::live);
        add(router, "/healthy", this::live);
        add(router, "/health/ready", this::ready);
        add(router, "/ready", this::ready);
        add(router, "/health/in-sync", this::inSync);
        add(router, "/health/safe-to-stop", this::safeToStop);
    }

    /** Returns whether a request target is that of a health check, without resolving dot segments or escapes. */
    static boolean serves(String target) {
        return target.matches("/(health/[a-z-]+|healthy|ready)(\\?.*)?");
    }

    /** Also registers HEAD, which load balancers and monitors use. */
    private static void add(Router router, String path, Handler<RoutingContext> handler) {
        router.route(path).method(HttpMethod.GET).method(HttpMethod.HEAD).handler(handler);
    }

    /** A broker is live if an event loop responds and the JVM is not stuck in garbage collection. */
    private void live(RoutingContext context) {
        List<HealthCheck> checks = serverState.health();
        boolean live = checks.stream().noneMatch(check -> check.name().equals(HealthCheck.GARBAGE_COLLECTION));
        send(
                context,
                live ? 200 : NOT_READY,
                new JsonObject().put("status", live ? "live" : "not live").put("reasons", reasons(checks)));
    }

    private void ready(RoutingContext context) {
        report(context, "ready", serverState.health());
    }

    private void inSync(RoutingContext context) {
        Optional<RestartChecks> restart = serverState.restartChecks();
        List<HealthCheck> checks = new ArrayList<>(serverState.health());
        checks.add(restart.map(RestartChecks::inSync)
                .orElseGet(() -> HealthCheck.unhealthy(RestartChecks.IN_SYNC, "this broker is not serving")));
        report(context, "in sync", checks);
    }

    /** A broker that is not serving can always be stopped. */
    private void safeToStop(RoutingContext context) {
        Context caller = context.vertx().getOrCreateContext();
        serverState
                .restartChecks()
                .map(restart -> restart.storedData().map(stored -> List.of(restart.safeToStop(), stored)))
                .orElseGet(() -> Future.succeededFuture(List.of()))
                .onComplete(
                        checks -> caller.runOnContext(ignored -> report(context, "safe to stop", checks)),
                        context::fail);
    }

    private void report(RoutingContext context, String status, List<HealthCheck> checks) {
        boolean passed = checks.stream().allMatch(HealthCheck::healthy);
        send(
                context,
                passed ? 200 : NOT_READY,
                new JsonObject()
                        .put("status", passed ? status : "not " + status)
                        .put("reasons", reasons(checks)));
    }

    /** Built without {@code ApiJson}, because probes arrive during startup. */
    private JsonArray reasons(List<HealthCheck> checks) {
        JsonArray reasons = new JsonArray();
        for (HealthCheck check : checks) {
            reasons.add(new JsonObject()
                    .put("name", check.name())
                    .put("healthy", check.healthy())
                    .put("detail", shown.apply(check)));
        }
        return reasons;
    }

    private static void send(RoutingContext context, int status, JsonObject body) {
        context.response()
                .setStatusCode(status)
                .putHeader("Content-Type", ApiReply.JSON)
                .putHeader("Cache-Control", "no-store")
                .end(body.toBuffer());
    }
}
