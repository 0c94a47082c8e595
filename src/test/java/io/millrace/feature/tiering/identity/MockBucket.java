package io.millrace.feature.tiering.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.testkit.FreePorts;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A bucket on loopback that verifies signatures and tokens, records requests and stores nothing. The secret of {@code KEY-N} is
 * {@code hush-key-N}. Thread-safe.
 */
final class MockBucket {
    private static final String SSE = "x-amz-server-side-encryption";
    private static final Pattern AUTHORIZATION = Pattern.compile(
            "AWS4-HMAC-SHA256 Credential=KEY-(\\d+)/(\\d+/([^/]+)/s3/aws4_request), SignedHeaders=(\\S+), Signature=(\\w+)");

    /** A received request. */
    record Request(String line, MultiMap headers) {}

    private final HttpServer server;
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private volatile Predicate<String> validToken;
    private volatile String region = "us-east-1";
    private volatile boolean encrypts = true;

    MockBucket(Vertx vertx, Predicate<String> validToken) {
        this.validToken = validToken;
        this.server = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> serve(request)))
                .listen(FreePorts.next(), "127.0.0.1")
                .await();
    }

    String url() {
        return "http://127.0.0.1:" + server.actualPort();
    }

    List<Request> requests() {
        return List.copyOf(requests);
    }

    void acceptTokens(Predicate<String> valid) {
        validToken = valid;
    }

    void moveTo(String other) {
        region = other;
    }

    void ignoreEncryption() {
        encrypts = false;
    }

    private void serve(HttpServerRequest request) {
        requests.add(new Request(request.method() + " " + request.uri(), request.headers()));
        String authorization = request.getHeader("authorization");
        String token = request.getHeader("x-amz-security-token");
        Matcher signed = AUTHORIZATION.matcher(authorization);
        if (authorization.startsWith("Bearer ")) {
            if (validToken.test(authorization.substring("Bearer ".length()))) {
                succeed(request);
            } else {
                fail(request, 401, "AuthenticationRequired", "");
            }
        } else if (!signed.matches() || !isSigned(request, signed)) {
            fail(request, 403, "SignatureDoesNotMatch", "");
        } else if (!signed.group(3).equals(region)) {
            fail(request, 400, "AuthorizationHeaderMalformed", "<Region>" + region + "</Region>");
        } else if (token != null && !validToken.test(token)) {
            fail(request, 400, "ExpiredToken", "<Token-0>" + token + "</Token-0>");
        } else {
            succeed(request);
        }
    }

    private static void fail(HttpServerRequest request, int status, String code, String more) {
        request.response().setStatusCode(status).end("<Error><Code>" + code + "</Code>" + more + "</Error>");
    }

    private void succeed(HttpServerRequest request) {
        HttpServerResponse response = request.response().putHeader("etag", "\"not-a-digest\"");
        if (encrypts && request.headers().contains(SSE)) {
            response.putHeader(SSE, request.getHeader(SSE));
        }
        response.end(
                switch (request.method().name()) {
                    case "GET" -> "content";
                    case "POST" ->
                        request.params().contains("uploads")
                                ? "<InitiateMultipartUploadResult><UploadId>u</UploadId></InitiateMultipartUploadResult>"
                                : "<CompleteMultipartUploadResult><ETag>e</ETag></CompleteMultipartUploadResult>";
                    default -> "";
                });
    }

    private static boolean isSigned(HttpServerRequest request, Matcher signed) {
        List<String> names = List.of(signed.group(4).split(";"));
        StringBuilder canonical = new StringBuilder(request.method() + "\n" + request.path() + "\n");
        canonical.append(request.query() == null ? "" : request.query()).append('\n');
        names.forEach(name -> canonical.append(name + ":" + request.getHeader(name) + "\n"));
        canonical.append("\n" + signed.group(4) + "\n" + request.getHeader("x-amz-content-sha256"));
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(canonical.toString().getBytes(UTF_8));
            byte[] key = ("AWS4hush-key-" + signed.group(1)).getBytes(UTF_8);
            for (String part : signed.group(2).split("/", -1)) {
                key = hmac(key, part);
            }
            String text = String.join(
                    "\n",
                    "AWS4-HMAC-SHA256",
                    request.getHeader("x-amz-date"),
                    signed.group(2),
                    HexFormat.of().formatHex(digest));
            return HexFormat.of().formatHex(hmac(key, text)).equals(signed.group(5))
                    && request.headers().names().stream()
                            .allMatch(name -> !name.startsWith("x-amz-") || names.contains(name));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException(missing);
        }
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }
}
