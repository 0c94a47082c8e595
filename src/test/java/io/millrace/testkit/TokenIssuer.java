package io.millrace.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An issuer of tokens (OpenID Connect) as a process of its own, on loopback. It has a new key after each start. What a token says depends
 * on the scope it is asked for with. Owned by one test thread.
 */
public final class TokenIssuer implements AutoCloseable {
    /** Client id of people who log in on its page; they are of the group ops. */
    public static final String CONSOLE = "console";

    private static final String AUDIENCE = "millrace";
    private static final long LONG_AGO_S = 1_600_000_000;

    private final int port = FreePorts.next();
    private @Nullable ChildProcess process;

    /** Who issues its tokens: also the beginning of all its addresses. */
    public String url() {
        return "http://127.0.0.1:" + port + "/orders";
    }

    /** Starts it, and waits until it answers. */
    public void start() throws IOException {
        List<String> command = ChildProcess.smallJvm(
                "-Xmx128m",
                "-cp",
                PeerClasspath.of("issuer").toString(),
                "no.nav.security.mock.oauth2.StandaloneMockOAuth2ServerKt");
        Map<String, String> settings =
                Map.of("SERVER_HOSTNAME", "127.0.0.1", "SERVER_PORT", Integer.toString(port), "JSON_CONFIG", config());
        process = ChildProcess.start("issuer", command, Path.of("."), settings);
        Await.until("the issuer listens", this::listens);
    }

    private boolean listens() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        }
    }

    private static String config() {
        JsonArray claims = new JsonArray()
                .add(claims("scope", "ops", Map.of("sub", "ann", "groups", List.of("ops"))))
                .add(claims("scope", "nothing", Map.of("sub", "bob")))
                .add(claims("scope", "expired", Map.of("sub", "ann", "exp", LONG_AGO_S)))
                .add(claims("grant_type", "authorization_code", Map.of("aud", CONSOLE, "groups", List.of("ops"))));
        return new JsonObject()
                .put("interactiveLogin", true)
                .put("httpServer", "NettyWrapper")
                .put("tokenProvider", new JsonObject().put("keyProvider", new JsonObject().put("algorithm", "RS256")))
                .put(
                        "tokenCallbacks",
                        new JsonArray()
                                .add(new JsonObject()
                                        .put("issuerId", "orders")
                                        .put("tokenExpiry", 600)
                                        .put("requestMappings", claims)))
                .encode();
    }

    private static JsonObject claims(String parameter, String value, Map<String, Object> claims) {
        return new JsonObject()
                .put("requestParam", parameter)
                .put("match", value)
                .put("claims", new JsonObject().put("aud", AUDIENCE).mergeIn(new JsonObject(claims)));
    }

    /**
     * A token for a program.
     *
     * @param scope {@code ops} for ann, who is of that group, {@code nothing} for bob, {@code expired} for ann long ago
     */
    public String token(String scope) {
        String form = "grant_type=client_credentials&client_id=program&client_secret=secret&scope="
                + URLEncoder.encode(scope, UTF_8);
        HttpProbe.Answer answer =
                HttpProbe.unvalidated(url()).send("POST", "/token", "application/x-www-form-urlencoded", form);
        return answer.json().getString("access_token");
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
