package io.millrace.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.common.config.BrokerConfig;
import io.millrace.http.ApiReply;
import io.millrace.http.HttpMemory;
import io.millrace.http.RouteTable;
import io.millrace.security.login.ListenerUserDirectory;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import io.millrace.security.login.SessionTokens;
import io.millrace.security.login.Users;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.StubRoutes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpAuthenticatorTest {
    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(0);
    private volatile Users users = Users.NONE.withSecret("secret").with("ann", password("a:b"));
    private HttpProbe http = HttpProbe.unvalidated("");

    private static List<ScramCredential> password(String password) {
        return List.of(ScramCredential.of(ScramMechanism.SHA_512, Secret.of(password), new byte[9], 4_096));
    }

    @BeforeEach
    void listen() {
        HttpServerState gate = new HttpServerState();
        HttpVerticle verticle = new HttpVerticle(
                BrokerConfig.defaults()
                        .with("http.port", "0")
                        .with("http.login", "true")
                        .http(),
                Optional.empty(),
                gate,
                new HttpMemory(1 << 20));
        vertx.deployVerticle(verticle).await();
        RouteTable routes = new StubRoutes()
                .get(
                        "/me",
                        request -> Future.succeededFuture(
                                ApiReply.json(new JsonObject().put("principal", request.header("principal")))))
                .post(
                        "/echo",
                        request -> Future.succeededFuture(ApiReply.json(
                                new JsonObject().put("size", request.body().length()))))
                .build();
        gate.open(
                routes,
                List::of,
                HttpAuthMechanisms.of(
                        new ListenerUserDirectory(() -> users, Map.of("config", Secret.of("in config")), clock),
                        Optional.empty(),
                        (owner, endMs, nowMs) -> {
                            users = users.withRevokedSessions(
                                    users.revokedSessions().with(owner, endMs, nowMs));
                            return Future.succeededFuture();
                        },
                        clock));
        http = HttpProbe.unvalidated("http://127.0.0.1:" + verticle.boundPort());
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private Answer ask(String method, String path, String body, String login) {
        String header = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
        return http.send(method, path, "application/json", body, "Authorization", header);
    }

    @Test
    void tellsResourcesWhoAsks() {
        assertThat(ask("GET", "/me", "", "ann:a:b").json().getString("principal"))
                .isEqualTo("User:ann");
    }

    @Test
    void bodiesWaitForThePassword() {
        String body = "{\"text\":\"" + "x".repeat(200_000) + "\"}";

        assertThat(ask("POST", "/echo", body, "ann:a:b").json().getInteger("size"))
                .isEqualTo(body.length());
    }

    @Test
    void asksForALoginAndTellsNobodyWhoExists() {
        Answer without = http.get("/me");
        Answer wrong = ask("GET", "/me", "", "ann:wrong");
        Answer unknown = ask("GET", "/me", "", "bob:wrong");

        assertThat(without.errorCode()).isEqualTo(40101);
        assertThat(without.response().headers().firstValue("WWW-Authenticate"))
                .contains("Basic realm=\"millrace\", charset=\"UTF-8\"");
        assertThat(wrong.errorCode()).isEqualTo(40101);
        assertThat(unknown.body()).isEqualTo(wrong.body());
    }

    @Test
    @RequiresFeature("iceberg")
    void readersOfTablesAreToldInTheirOwnForm() {
        JsonObject error = http.get("/iceberg/v1/config").json().getJsonObject("error");

        assertThat(error.getString("type")).isEqualTo("NotAuthorizedException");
        assertThat(error.getString("message")).contains("header.Authorization=Basic");
    }

    @Test
    void tellsItsHealthToEverybody() {
        assertThat(http.get("/ready").status()).isEqualTo(200);
        assertThat(http.get("/health/live").status()).isEqualTo(200);
    }

    private Answer logIn(String password, String... headers) {
        String body =
                new JsonObject().put("user", "ann").put("password", password).encode();
        return http.send("POST", "/console/session", "application/json", body, headers);
    }

    private static String cookie(Answer login) {
        return login.response().headers().firstValue("Set-Cookie").orElseThrow();
    }

    private Answer me(String cookie, String... headers) {
        List<String> all = new ArrayList<>(List.of("Cookie", cookie.replaceFirst(";.*", "")));
        all.addAll(List.of(headers));
        return http.send("GET", "/me", "", "", all.toArray(String[]::new));
    }

    @Test
    void theConsoleStaysLoggedInByACookieThatScriptsCannotRead() {
        Answer login = logIn("a:b");
        String cookie = cookie(login);

        assertThat(login.status()).isEqualTo(204);
        assertThat(cookie).contains("HTTPOnly", "SameSite=Strict", "Path=/").doesNotContain("Secure");
        assertThat(me(cookie).json().getString("principal")).isEqualTo("User:ann");
        assertThat(me(cookie.replaceFirst("=", "=A")).status()).isEqualTo(401);
        clock.advanceMs(SessionTokens.LIFETIME.toMillis());
        assertThat(me(cookie).status()).as("after twelve hours").isEqualTo(401);
    }

    @Test
    void aNewPasswordEndsTheSession() {
        String cookie = cookie(logIn("a:b"));

        users = users.with("ann", password("another"));

        assertThat(me(cookie).status()).isEqualTo(401);
        assertThat(logIn("a:b").errorCode()).isEqualTo(40101);
    }

    @Test
    void pagesOfOtherSitesCannotUseTheSession() {
        String cookie = cookie(logIn("a:b"));

        assertThat(me(cookie, "Sec-Fetch-Site", "same-site", "Sec-Fetch-Mode", "no-cors")
                        .errorCode())
                .isEqualTo(40302);
        assertThat(me(cookie, "Origin", "http://localhost:3000").errorCode()).isEqualTo(40302);
        assertThat(me(cookie, "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate")
                        .status())
                .as("a link")
                .isEqualTo(200);
        assertThat(logIn("a:b", "Origin", "http://localhost:3000").errorCode()).isEqualTo(40302);
    }

    @Test
    void peopleAreSentToTheLoginPageAndBrowsersAskForNothing() {
        Answer page = http.send("GET", "/me?a=b", "", "", "Accept", "text/html");
        Answer script = http.send("GET", "/me", "", "", "User-Agent", "Mozilla/5.0");

        assertThat(page.status()).isEqualTo(303);
        assertThat(page.response().headers().firstValue("Location")).contains("./console/login?to=%2Fme%3Fa%3Db");
        assertThat(script.status()).isEqualTo(401);
        assertThat(script.response().headers().firstValue("WWW-Authenticate")).isEmpty();
    }

    @Test
    void loggingOutEndsTheLoginAndEarlierOnes() {
        String earlier = cookie(logIn("a:b"));
        clock.advanceMs(1);
        String cookie = cookie(logIn("a:b"));
        clock.advanceMs(1);
        String later = cookie(logIn("a:b"));

        Answer out = http.send("DELETE", "/console/session", "", "", "Cookie", cookie.replaceFirst(";.*", ""));

        assertThat(out.status()).isEqualTo(204);
        assertThat(cookie(out)).contains("Max-Age=0");
        assertThat(me(cookie).status()).as("the old cookie").isEqualTo(401);
        assertThat(me(earlier).status()).as("another browser, from before").isEqualTo(401);
        assertThat(me(later).status()).as("a login from after").isEqualTo(200);
    }

    @Test
    void usersOfTheSettingsLogIn() {
        assertThat(ask("GET", "/me", "", "config:in config").json().getString("principal"))
                .isEqualTo("User:config");
        String body = new JsonObject()
                .put("user", "config")
                .put("password", "in config")
                .encode();

        Answer login = http.send("POST", "/console/session", "application/json", body);

        assertThat(me(cookie(login)).json().getString("principal")).isEqualTo("User:config");
    }

    @Test
    void refusesALoginThatIsNone() {
        for (String body : List.of("", "[]", "{}", "{\"user\": 1, \"password\": 2}", "{\"user\": \"ann\"}")) {
            assertThat(http.send("POST", "/console/session", "application/json", body)
                            .errorCode())
                    .as(body)
                    .isEqualTo(40001);
        }
        assertThat(logIn("x".repeat(20_000)).errorCode()).isEqualTo(41301);
    }
}
