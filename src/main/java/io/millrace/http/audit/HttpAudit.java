package io.millrace.http.audit;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.Endpoint;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.Route;
import io.millrace.http.RoutePermission;
import io.millrace.http.StreamRoute;
import io.millrace.security.access.Caller;
import io.millrace.security.audit.AuditAction;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.audit.AuditOutcome;
import io.millrace.security.audit.AuditedCaller;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records HTTP requests in the audit log. Thread-safe because it is immutable. */
public final class HttpAudit {
    private static final Logger log = LoggerFactory.getLogger(HttpAudit.class);
    private static final int FIRST_ERROR = 400;
    private static final int FORBIDDEN = 403;
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;

    private final AuditLog auditLog;

    public HttpAudit(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    /** Returns the caller and its connection details. */
    public static AuditedCaller auditedCaller(HttpServerRequest request, Caller caller) {
        String program = request.getHeader("User-Agent");
        return new AuditedCaller(
                caller, request.isSSL() ? "HTTPS" : "HTTP", request.isSSL(), program == null ? "" : program);
    }

    /**
     * Records the result of an authentication attempt.
     *
     * @param user empty if unknown
     * @param how the mechanism, such as {@code PASSWORD}
     */
    public void recordAuthentication(HttpServerRequest request, String user, String how, boolean accepted) {
        recordAuthentication(request, user, how, accepted ? "" : "invalid username or password");
    }

    /**
     * Records the result of an authentication attempt with the failure reason.
     *
     * @param refusal empty on success
     */
    public void recordAuthentication(HttpServerRequest request, String user, String how, String refusal) {
        recordAuthentication(request, caller(request, user), how, refusal);
    }

    public void recordAuthentication(HttpServerRequest request, Caller caller, String how, String refusal) {
        auditLog.recordAuthentication(auditedCaller(request, caller), how, refusal);
    }

    /** Records a logout. */
    public void recordLogout(HttpServerRequest request, String user) {
        auditLog.recordLogout(auditedCaller(request, caller(request, user)));
    }

    private static Caller caller(HttpServerRequest request, String user) {
        return new Caller("User:" + user, request.remoteAddress().hostAddress());
    }

    /** Returns why a modifying request cannot proceed now, or empty if it can. */
    public Optional<Problem> checkAuditable(Route route, Map<String, String> path, Map<String, String> query) {
        return auditLog.blockingError()
                .filter(reason -> {
                    // Like a produce request, the registration of a serializer is still accepted.
                    AuditedHttpRequest request = AuditedHttpRequest.of(route, path, query);
                    return request.kind().isChange() && !request.isRegistration();
                })
                .map(reason -> new Problem(ProblemCode.READ_ONLY, reason));
    }

    /** Records the outcome of a request and passes the response through. */
    public Future<ApiReply> recordOutcome(
            AuditedCaller auditedCaller, Route route, ApiRequest request, Future<ApiReply> answer) {
        if (!auditLog.isEnabled()) {
            return answer;
        }
        return answer.onComplete(
                reply -> recordEvents(auditedCaller, route, request, reply.body(), outcomeOf(reply.status())),
                failure -> recordEvents(
                        auditedCaller,
                        route,
                        request,
                        Buffer.buffer(),
                        failure instanceof RequestRejectedException refused
                                ? outcomeOf(refused.problem())
                                : AuditOutcome.failed(ProblemCode.INTERNAL.name())));
    }

    private void recordEvents(
            AuditedCaller auditedCaller, Route route, ApiRequest request, Buffer reply, AuditOutcome auditOutcome) {
        AuditedHttpRequest auditedHttpRequest = AuditedHttpRequest.of(route, request.path(), request.query());
        if (!auditLog.isAudited(auditedHttpRequest.kind()) && !auditOutcome.isDenied()) {
            return;
        }
        try {
            boolean isChange = auditedHttpRequest.kind().isChange();
            JsonObject body = isChange ? json(request.body()) : new JsonObject();
            JsonObject answer = isChange ? json(reply) : new JsonObject();
            List<AuditAction> people =
                    isChange ? AccessAuditEvents.of(auditedHttpRequest, body, answer, auditOutcome) : List.of();
            String requestId = request.header("x-request-id");
            (people.isEmpty() ? RouteAuditEvents.of(auditedHttpRequest, body, answer, auditOutcome) : people)
                    .forEach(auditAction -> {
                        if (auditedHttpRequest.isRegistration()) {
                            auditLog.recordRoutine(auditedCaller, auditAction, requestId);
                        } else {
                            auditLog.record(auditedCaller, auditAction, requestId);
                        }
                    });
        } catch (RuntimeException bug) { // The client still gets its response.
            log.error("Failed to record an audit event for {}", auditedHttpRequest.name(), bug);
        }
    }

    private void recordEvents(AuditedCaller auditedCaller, List<AuditAction> deeds) {
        deeds.forEach(auditAction -> auditLog.record(auditedCaller, auditAction, ""));
    }

    /** Records a request that is rejected before its body is read. Hidden resources are rejected as not found. */
    public void recordRejection(
            AuditedCaller auditedCaller,
            Endpoint endpoint,
            Map<String, String> path,
            Map<String, String> query,
            Problem problem) {
        if (auditLog.isEnabled()) {
            AuditedHttpRequest auditedHttpRequest = AuditedHttpRequest.of(
                    endpoint, path, query, endpoint.needs().of(path, query));
            boolean hidden = problem.code().status() == NOT_FOUND;
            recordEvents(
                    auditedCaller,
                    RouteAuditEvents.of(
                            auditedHttpRequest,
                            new JsonObject(),
                            new JsonObject(),
                            hidden ? AuditOutcome.denied(problem.code().name()) : outcomeOf(problem)));
        }
    }

    /**
     * Records the start of a stream.
     *
     * @param granted the permissions it needed in addition to those of its path and query
     */
    public void recordStreamStart(
            AuditedCaller auditedCaller,
            StreamRoute stream,
            Map<String, String> path,
            Map<String, String> query,
            List<RoutePermission> granted) {
        Set<RoutePermission> rights = new LinkedHashSet<>(stream.needs().of(path, query));
        rights.addAll(granted);
        AuditedHttpRequest auditedHttpRequest = AuditedHttpRequest.of(stream, path, query, List.copyOf(rights));
        if (auditLog.isAudited(auditedHttpRequest.kind())) {
            recordEvents(
                    auditedCaller,
                    RouteAuditEvents.of(auditedHttpRequest, new JsonObject(), new JsonObject(), AuditOutcome.SUCCESS));
        }
    }

    private static AuditOutcome outcomeOf(int status) {
        return status < FIRST_ERROR ? AuditOutcome.SUCCESS : AuditOutcome.failed(Integer.toString(status));
    }

    private static AuditOutcome outcomeOf(Problem problem) {
        int status = problem.code().status();
        return status == FORBIDDEN || status == UNAUTHORIZED
                ? AuditOutcome.denied(problem.code().name())
                : AuditOutcome.failed(problem.code().name());
    }

    private static JsonObject json(Buffer body) {
        try {
            return body.length() == 0 ? new JsonObject() : body.toJsonObject();
        } catch (DecodeException | ClassCastException noObject) {
            return new JsonObject();
        }
    }
}
