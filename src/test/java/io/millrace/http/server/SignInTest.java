package io.millrace.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.PortConfig;
import io.millrace.http.ApiReply;
import io.millrace.http.HttpMemory;
import io.millrace.http.RouteTable;
import io.millrace.security.issuer.IdentityProvider;
import io.millrace.security.issuer.IdentityProviders;
import io.millrace.security.login.ListenerUserDirectory;
import io.millrace.security.login.Users;
import io.millrace.security.token.IdentityProviderConfig;
import io.millrace.security.token.OidcLoginConfig;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.Mint;
import io.millrace.testkit.StubRoutes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jose4j.jwt.JwtClaims;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** People log in to the console at an issuer, which says what a test wants it to say. */
class SignInTest {
    private static final Mint MINT = Mint.named("k1");
    private static final String CLIENT = "console";
    private static final String BEGIN = "/console/login/issuer?to=%2Fconsole%2Ftopics%3Fa%3Db";

    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(Mint.NOW_S * 1000);
    private final Map<String, String> asked = new ConcurrentHashMap<>();
    private volatile Users users = Users.NONE;
    private volatile JwtClaims claims = Mint.good();
    private HttpProbe http = HttpProbe.unvalidated("");
    private String issuer = "";

    @BeforeEach
    void listen() throws Exception {
        int port = vertx.createHttpServer()
                .requestHandler(this::answerAsIssuer)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        issuer = "http://127.0.0.1:" + port;
        claims.setIssuer(issuer);
        claims.setAudience(CLIENT);
        claims.setClaim("groups", List.of("ops"));
        BrokerConfig config = BrokerConfig.defaults()
                .with("http.port", "0")
                .with("http.login", "true")
                .with("sasl.oauthbearer.jwks.endpoint.url", issuer + "/keys")
                .with("sasl.oauthbearer.expected.issuer", issuer)
                .with("sasl.oauthbearer.expected.audience", Mint.AUDIENCE)
                .with("oauth.console.client.id", CLIENT)
                .with("oauth.console.client.secret", "a secret&");
        PortConfig settings = new PortConfig(config, "");
        IdentityProviders identityProviders = new IdentityProviders(clock);
        IdentityProvider known = identityProviders.of(settings).orElseThrow();
        identityProviders.start(vertx);
        HttpServerState gate = new HttpServerState();
        HttpVerticle verticle = new HttpVerticle(config.http(), Optional.empty(), gate, new HttpMemory(1 << 20));
        RouteTable routes = new StubRoutes()
                .get(
                        "/me",
                        request -> Future.succeededFuture(ApiReply.json(new JsonObject()
                                .put("principal", request.header("principal"))
                                .put("groups", request.header("groups")))))
                .build();
        gate.open(
                routes,
                List::of,
                HttpAuthMechanisms.of(
                                new ListenerUserDirectory(() -> users, Map.of(), clock),
                                Optional.of(known),
                                (owner, endMs, nowMs) -> Future.succeededFuture(),
                                clock)
                        .withSingleSignOn(
                                OidcLoginConfig.of(settings, IdentityProviderConfig.of(settings))
                                        .map(known::loginFlow),
                                () -> {
                                    users = Users.NONE.withSecret("shared");
                                    return Future.succeededFuture();
                                }));
        vertx.deployVerticle(verticle).await();
        http = HttpProbe.unvalidated("http://127.0.0.1:" + verticle.boundPort());
    }

    private void answerAsIssuer(HttpServerRequest request) {
        if (request.path().equals("/keys")) {
            request.response().end(MINT.published());
        } else if (request.path().equals("/.well-known/openid-configuration")) {
            request.response()
                    .end(new JsonObject()
                            .put("authorization_endpoint", issuer + "/authorize?tenant=1")
                            .put("token_endpoint", issuer + "/token")
                            .encode());
        } else {
            asked.put("authorization", String.valueOf(request.getHeader("Authorization")));
            request.setExpectMultipart(true).endHandler(end -> {
                request.formAttributes().forEach(field -> asked.put(field.getKey(), field.getValue()));
                request.response()
                        .end(new JsonObject()
                                .put("id_token", MINT.sign(claims).reveal())
                                .encode());
            });
        }
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private static String location(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(303);
        URI target = answer.response()
                .uri()
                .resolve(answer.response().headers().firstValue("Location").orElseThrow());
        return target.getPath().startsWith("/console/")
                ? target.getRawPath() + "?" + target.getRawQuery()
                : target.toString();
    }

    /** A cookie that an answer sets: that of a login on its way, or that of one that is done. */
    private static String cookie(Answer answer, boolean onItsWay) {
        return answer.response().headers().allValues("Set-Cookie").stream()
                .filter(cookie -> cookie.contains("-login=") == onItsWay)
                .findFirst()
                .orElseThrow();
    }

    private Answer me(Answer back) {
        return http.send("GET", "/me", "", "", "Cookie", cookie(back, false).replaceFirst(";.*", ""));
    }

    private static String parameter(String address, String name) {
        Matcher found = Pattern.compile("[?&]" + name + "=([^&]*)").matcher(address);
        assertThat(found.find()).as(name + " in " + address).isTrue();
        return URLDecoder.decode(found.group(1), StandardCharsets.UTF_8);
    }

    private Answer comeBack(Answer begun, String query) {
        return http.send(
                "GET",
                "/console/login/issuer/back?" + query,
                "",
                "",
                "Cookie",
                cookie(begun, true).replaceFirst(";.*", ""));
    }

    /** Goes there and back, with a token of this very login. */
    private Answer logIn() {
        Answer begun = http.get(BEGIN);
        String page = location(begun);
        claims.setClaim("nonce", parameter(page, "nonce"));
        return comeBack(begun, "code=c1&state=" + parameter(page, "state"));
    }

    @Test
    void whoComesBackFromTheIssuerIsLoggedInWithItsGroups() {
        String page = location(http.get(BEGIN));
        assertThat(page).startsWith(issuer + "/authorize?tenant=1&response_type=code&client_id=console&");
        assertThat(parameter(page, "redirect_uri")).isEqualTo(http.uri() + "/console/login/issuer/back");
        assertThat(parameter(page, "scope")).isEqualTo("openid");

        Answer back = logIn();

        assertThat(location(back)).isEqualTo("/console/login?to=%2Fconsole%2Ftopics%3Fa%3Db");
        assertThat(asked)
                .containsEntry("code", "c1")
                .containsEntry("grant_type", "authorization_code")
                .containsEntry("authorization", "Basic Y29uc29sZTphK3NlY3JldCUyNg==")
                .containsKey("code_verifier");
        assertThat(cookie(back, true)).contains("Max-Age=0");
        assertThat(cookie(back, false)).contains("HTTPOnly", "SameSite=Strict", "Max-Age=3630");
        assertThat(me(back).json())
                .isEqualTo(new JsonObject().put("principal", "User:ann").put("groups", "ops"));
        clock.advanceMs(3_630_000);
        assertThat(me(back).status()).as("when the token has ended").isEqualTo(401);
    }

    @Test
    void aLoginThatTheBrowserHasNotBegunIsNone() {
        Answer begun = http.get(BEGIN);
        String state = parameter(location(begun), "state");

        assertThat(location(http.get("/console/login/issuer/back?code=c1&state=" + state)))
                .endsWith("&problem=late");
        assertThat(location(comeBack(begun, "code=c1&state=another"))).endsWith("&problem=late");
        String damaged = cookie(begun, true).replaceFirst("\\..*", ".A");
        assertThat(location(http.send(
                        "GET", "/console/login/issuer/back?code=c1&state=" + state, "", "", "Cookie", damaged)))
                .endsWith("&problem=late");
        assertThat(asked).isEmpty();
    }

    @Test
    void aTokenOfAnotherLoginOrForAnotherProgramDoesNotCount() {
        Answer begun = http.get(BEGIN);
        claims.setClaim("nonce", "another");
        assertThat(location(comeBack(begun, "code=c1&state=" + parameter(location(begun), "state"))))
                .endsWith("&problem=refused");

        claims.setAudience(Mint.AUDIENCE);
        assertThat(location(logIn())).endsWith("&problem=refused");
    }

    @Test
    void whatTheIssuerSaysGoesIntoNoPage() {
        Answer begun = http.get(BEGIN);
        String state = parameter(location(begun), "state");

        Answer back = comeBack(begun, "error=access_denied&error_description=%3Cscript%3E%0d%0aX:&state=" + state);

        assertThat(location(back)).isEqualTo("/console/login?to=%2Fconsole%2Ftopics%3Fa%3Db&problem=refused");
    }

    @Test
    void theLoginPageKnowsWhereToSendPeople() {
        JsonObject session = http.get("/console/session").json();

        assertThat(session.getString("issuer")).isEqualTo("127.0.0.1");
        assertThat(session.getValue("user")).isNull();
    }
}
