package io.millrace.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.PortConfig;
import io.millrace.http.ApiReply;
import io.millrace.http.HttpMemory;
import io.millrace.http.RouteTable;
import io.millrace.security.issuer.IdentityProviders;
import io.millrace.security.login.ListenerUserDirectory;
import io.millrace.security.login.Users;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.Mint;
import io.millrace.testkit.StubRoutes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jose4j.jwt.JwtClaims;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests with a token of an issuer, whose keys are in a file. */
class HttpTokenTest {
    private static final Mint MINT = Mint.named("k1");
    private static final String CHALLENGE = "WWW-Authenticate";

    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(Mint.NOW_S * 1000);
    private HttpProbe http = HttpProbe.unvalidated("");

    @BeforeEach
    void listen(@TempDir Path directory) throws Exception {
        Path keys = Files.writeString(directory.resolve("keys.json"), MINT.published());
        BrokerConfig config = BrokerConfig.defaults()
                .with("http.port", "0")
                .with("http.login", "true")
                .with("sasl.oauthbearer.jwks.endpoint.url", keys.toUri().toString())
                .with("sasl.oauthbearer.expected.issuer", Mint.ISSUER)
                .with("sasl.oauthbearer.expected.audience", Mint.AUDIENCE);
        IdentityProviders identityProviders = new IdentityProviders(clock);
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
                        new ListenerUserDirectory(() -> Users.NONE, Map.of(), clock),
                        identityProviders.of(new PortConfig(config, "")),
                        (owner, endMs, nowMs) -> Future.succeededFuture(),
                        clock));
        identityProviders.start(vertx);
        vertx.deployVerticle(verticle).await();
        http = HttpProbe.unvalidated("http://127.0.0.1:" + verticle.boundPort());
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private Answer me(Secret token) {
        return http.send("GET", "/me", "", "", "Authorization", "Bearer " + token.reveal());
    }

    @Test
    void aTokenSaysWhoAsksUntilItEnds() {
        JwtClaims claims = Mint.good();
        claims.setClaim("groups", List.of("ops & more"));
        Secret token = MINT.sign(claims);

        assertThat(me(token).json())
                .isEqualTo(new JsonObject().put("principal", "User:ann").put("groups", "ops+%26+more"));
        clock.advanceMs(3_600_000);
        assertThat(me(token).status()).isEqualTo(200);
        clock.advanceMs(30_000);
        assertThat(me(token).status()).isEqualTo(401);
    }

    @Test
    void whoeverHasNoTokenThatCountsIsToldSoAndNotWhy() {
        JwtClaims claims = Mint.good();
        claims.setAudience("mail");
        Answer foreign = me(MINT.sign(claims));
        Answer nonsense = me(Secret.of("abc"));
        Answer none = http.get("/me");

        assertThat(foreign.status()).isEqualTo(401);
        assertThat(foreign.response().headers().allValues(CHALLENGE))
                .containsExactly("Bearer realm=\"millrace\", error=\"invalid_token\"");
        assertThat(nonsense.body()).isEqualTo(foreign.body());
        assertThat(none.status()).isEqualTo(401);
        assertThat(none.response().headers().allValues(CHALLENGE))
                .containsExactly("Basic realm=\"millrace\", charset=\"UTF-8\"", "Bearer realm=\"millrace\"");
    }
}
