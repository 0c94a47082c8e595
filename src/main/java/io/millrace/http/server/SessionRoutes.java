package io.millrace.http.server;

import io.millrace.common.Secret;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.http.ApiReply;
import io.millrace.http.HttpMemory;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.audit.HttpAudit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The console's session routes: password login, current user and logout. Used by the event loops of one instance. */
final class SessionRoutes {
    private static final Logger log = LoggerFactory.getLogger(SessionRoutes.class);
    private static final String PATH = "/console/session";
    private static final int MAX_BODY_BYTES = 16 << 10;
    private static final int NO_CONTENT = 204;

    private final Vertx vertx;
    private final HttpMemory memory;
    private final HttpPasswordVerifier passwords;
    private final BrowserSessions sessions;
    private final Supplier<Future<Void>> secret;
    /** The single sign-on provider; empty if there is none. */
    private final Optional<String> issuer;

    private final HttpAudit audit;

    /**
     * Creates the routes of one instance.
     *
     * @param secret creates the shared cluster secret that signs sessions, if it does not exist yet
     */
    SessionRoutes(
            Vertx vertx,
            HttpMemory memory,
            HttpPasswordVerifier passwords,
            BrowserSessions sessions,
            Supplier<Future<Void>> secret,
            Optional<String> issuer,
            HttpAudit audit) {
        this.issuer = issuer;
        this.audit = audit;
        this.vertx = vertx;
        this.memory = memory;
        this.passwords = passwords;
        this.sessions = sessions;
        this.secret = secret;
    }

    void addTo(Router router) {
        router.route(HttpMethod.GET, PATH)
                .handler(context -> sendCurrentUser(
                        context,
                        new JsonObject()
                                .put("login", true)
                                .put(
                                        "user",
                                        sessions.authenticatedUser(context.request())
                                                .map(AuthenticatedUser::user)
                                                .orElse(null))
                                .put("issuer", issuer.orElse(null))));
        router.route(HttpMethod.POST, PATH).handler(this::logIn);
        router.route(HttpMethod.DELETE, PATH).handler(this::logOut);
    }

    /** Adds the routes for a broker without authentication. */
    static void addOpenTo(Router router) {
        router.route(HttpMethod.GET, PATH)
                .handler(context -> sendCurrentUser(
                        context, new JsonObject().put("login", false).putNull("user")));
    }

    private static void sendCurrentUser(RoutingContext context, JsonObject who) {
        send(context, ApiReply.json(who));
    }

    private void logIn(RoutingContext context) {
        HttpServerRequest request = context.request();
        Optional<Problem> foreign = CrossSiteGuard.rejection(request);
        if (foreign.isPresent()) {
            send(context, foreign.get().toReply());
            return;
        }
        RequestBodyReader reading = new RequestBodyReader(vertx, request, memory, MAX_BODY_BYTES);
        reading.read()
                .compose(body -> accepted(request, body))
                .onSuccess(done -> request.response().setStatusCode(NO_CONTENT).end())
                .onFailure(failure -> send(context, problem(failure).toReply()))
                .onComplete(done -> reading.release());
    }

    private Future<Boolean> accepted(HttpServerRequest request, Buffer body) {
        JsonObject login = login(body);
        String user = login.getString("user", "");
        return passwords
                .verify(request.remoteAddress().hostAddress(), user, Secret.of(login.getString("password", "")))
                .compose(verified ->
                        verified.isPresent() ? secret.get().map(verified) : Future.succeededFuture(verified))
                .map(verified -> {
                    audit.recordAuthentication(request, user, "CONSOLE", verified.isPresent());
                    if (verified.isEmpty() || !sessions.begin(request, verified.get())) {
                        throw new RequestRejectedException(ProblemCode.LOGIN_NEEDED, "Invalid username or password.");
                    }
                    return true;
                });
    }

    private static JsonObject login(Buffer body) {
        try {
            JsonObject login = body.toJsonObject();
            if (login.getValue("user") instanceof String && login.getValue("password") instanceof String) {
                return login;
            }
        } catch (DecodeException | ClassCastException noObject) {
            // Falls through to the error for any other invalid body.
        }
        throw new RequestRejectedException(
                ProblemCode.BAD_JSON, "Send a username and password: {\"user\": \"ann\", \"password\": \"…\"}.");
    }

    private static Problem problem(Throwable failure) {
        if (!(failure instanceof RequestRejectedException refused)) {
            log.error("Unexpected error during an HTTP login", failure);
            return new Problem(
                    ProblemCode.INTERNAL, "The login failed with an internal error. See the broker log for details.");
        }
        return refused.problem().code() == ProblemCode.BODY_TOO_LARGE
                ? new Problem(
                        ProblemCode.BODY_TOO_LARGE, "A login request must not exceed " + MAX_BODY_BYTES + " bytes.")
                : refused.problem();
    }

    private void logOut(RoutingContext context) {
        Optional<Problem> foreign = CrossSiteGuard.rejection(context.request());
        if (foreign.isPresent()) {
            send(context, foreign.get().toReply());
            return;
        }
        HttpServerRequest request = context.request();
        sessions.authenticatedUser(request)
                .ifPresent(authenticatedUser -> audit.recordLogout(request, authenticatedUser.user()));
        sessions.end(request)
                .onSuccess(ended -> context.response().setStatusCode(NO_CONTENT).end())
                .onFailure(failure -> {
                    log.warn(
                            "A session was cleared in the browser but could not be revoked in the cluster: {}",
                            failure.getMessage());
                    Problem problem = new Problem(
                            ProblemCode.NOT_READY,
                            "This browser is logged out, but the cluster could not revoke the session: "
                                    + EmbeddedMessage.asSentence(failure.getMessage())
                                    + " Any copy of the session cookie remains valid until it expires.");
                    send(context, problem.toReply());
                });
    }

    private static void send(RoutingContext context, ApiReply reply) {
        context.response()
                .setStatusCode(reply.status())
                .putHeader("Content-Type", reply.mediaType())
                .putHeader("Cache-Control", "no-store")
                .end(reply.body());
    }
}
