package io.millrace.feature.tiering.identity;

import io.millrace.common.Clock;
import io.millrace.testkit.FreePorts;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * STS, a container agent and the metadata services of EC2 and Google Cloud on one loopback port. A request that deviates from its
 * protocol gets status 400. Session N consists of {@code KEY-N}, {@code hush-key-N} and {@code hush-token-N}. Thread-safe.
 */
final class MockIssuers {
    static final String ROLE = "arn:aws:iam::123456789012:role/path/broker+a";
    static final long LIFETIME_MS = 3_600_000;

    private static final String ROLES = "/latest/meta-data/iam/security-credentials/";

    private final Clock clock;
    private final HttpServer server;
    private final AtomicInteger issued = new AtomicInteger();
    private final Map<String, Long> expirations = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile String token = "hush-jwt+/=";
    private volatile @Nullable Handler<HttpServerRequest> fault;

    MockIssuers(Vertx vertx, Clock clock) {
        this.clock = clock;
        this.server = vertx.createHttpServer()
                .requestHandler(request ->
                        request.setExpectMultipart(isForm(request)).end().onSuccess(end -> serve(request)))
                .listen(FreePorts.next(), "127.0.0.1")
                .await();
    }

    private static boolean isForm(HttpServerRequest request) {
        return String.valueOf(request.getHeader("content-type")).startsWith("application/x-www-form-urlencoded");
    }

    String url() {
        return "http://127.0.0.1:" + server.actualPort();
    }

    /** The web identity or authorization token that requests must carry. */
    String token() {
        return token;
    }

    void expectToken(String next) {
        token = next;
    }

    /** Replaces all responses, or restores them if the handler is null. */
    void fault(@Nullable Handler<HttpServerRequest> handler) {
        fault = handler;
    }

    void respond(int status, String body) {
        fault(request -> request.response().setStatusCode(status).end(body));
    }

    int issued() {
        return issued.get();
    }

    /** The method and path of each request so far. */
    List<String> requests() {
        return List.copyOf(requests);
    }

    boolean isValid(String sessionToken) {
        return clock.nowMs() < expirations.getOrDefault(sessionToken, 0L);
    }

    void expireAll() {
        expirations.clear();
    }

    private void serve(HttpServerRequest request) {
        String line = request.method() + " " + request.uri();
        requests.add(line);
        Handler<HttpServerRequest> replacement = fault;
        if (replacement != null) {
            replacement.handle(request);
            return;
        }
        boolean inSession = "hush-imds".equals(request.getHeader("x-aws-ec2-metadata-token"));
        String body = switch (line) {
            case "POST /" -> isAssumeRole(request) ? xml(session("SessionToken")) : null;
            case "GET /v1/credentials?id=7" ->
                token.equals(request.getHeader("authorization"))
                        ? session("Token").encode()
                        : null;
            case "PUT /latest/api/token" ->
                String.valueOf(request.getHeader("x-aws-ec2-metadata-token-ttl-seconds"))
                                .matches("[1-9]\\d{0,3}")
                        ? "hush-imds"
                        : null;
            case "GET " + ROLES -> inSession ? "broker-role\n" : null;
            case "GET " + ROLES + "broker-role" ->
                inSession ? session("Token").put("Code", "Success").encodePrettily() : null;
            case "GET /computeMetadata/v1/instance/service-accounts/default/token" ->
                "Google".equals(request.getHeader("metadata-flavor")) ? accessToken() : null;
            default -> null;
        };
        request.response().setStatusCode(body == null ? 400 : 200).end(body == null ? "protocol violation" : body);
    }

    private boolean isAssumeRole(HttpServerRequest request) {
        MultiMap form = request.formAttributes();
        return request.getHeader("authorization") == null
                && form.size() == 5
                && "AssumeRoleWithWebIdentity".equals(form.get("Action"))
                && "2011-06-15".equals(form.get("Version"))
                && ROLE.equals(form.get("RoleArn"))
                && String.valueOf(form.get("RoleSessionName")).matches("[\\w+=,.@-]{2,64}")
                && token.equals(form.get("WebIdentityToken"));
    }

    private JsonObject session(String tokenField) {
        int number = issued.incrementAndGet();
        long expirationMs = clock.nowMs() + LIFETIME_MS;
        expirations.put("hush-token-" + number, expirationMs);
        return new JsonObject()
                .put("AccessKeyId", "KEY-" + number)
                .put("SecretAccessKey", "hush-key-" + number)
                .put(tokenField, "hush-token-" + number)
                .put("Expiration", Instant.ofEpochMilli(expirationMs).toString());
    }

    private String accessToken() {
        return new JsonObject()
                .put("access_token", session("Token").getString("Token"))
                .put("expires_in", LIFETIME_MS / 1_000)
                .put("token_type", "Bearer")
                .encode();
    }

    private static String xml(JsonObject session) {
        StringBuilder fields = new StringBuilder();
        session.forEach(field -> fields.append("<%1$s>%2$s</%1$s>".formatted(field.getKey(), field.getValue())));
        return "<AssumeRoleWithWebIdentityResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\">"
                + "<AssumeRoleWithWebIdentityResult><Credentials>" + fields
                + "</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>";
    }
}
