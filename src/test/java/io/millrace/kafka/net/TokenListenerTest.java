package io.millrace.kafka.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import io.millrace.common.config.PortConfig;
import io.millrace.common.metrics.RequestMeters;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.connection.ConnectionApis;
import io.millrace.kafka.net.security.ListenerSecurity;
import io.millrace.kafka.net.security.SaslPolicy;
import io.millrace.metadata.ClusterState;
import io.millrace.monitoring.clients.ClientRegistry;
import io.millrace.security.issuer.IdentityProviders;
import io.millrace.security.login.JaasFile;
import io.millrace.security.login.TokenDirectory;
import io.millrace.security.login.Users;
import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.testkit.Await;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.Mint;
import io.millrace.testkit.WireClient;
import io.netty.buffer.PooledByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jose4j.jwt.JwtClaims;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a listener that takes tokens of an issuer answers, request by request. The issuer's keys are in a file. */
class TokenListenerTest {
    private static final Listener LISTENER = new Listener("SASL_PLAINTEXT", "127.0.0.1", 0);
    private static final Mint MINT = Mint.named("k1");
    private static final int SKEW_S = 30;

    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(Mint.NOW_S * 1000);
    private final IdentityProviders identityProviders = new IdentityProviders(clock);
    private Path keys = Path.of("");
    private int port;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        keys = directory.resolve("keys.json");
        BrokerConfig config = BrokerConfig.defaults()
                .with("sasl.oauthbearer.jwks.endpoint.url", keys.toString())
                .with("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "100")
                .with("sasl.oauthbearer.expected.issuer", Mint.ISSUER)
                .with("sasl.oauthbearer.expected.audience", Mint.AUDIENCE)
                .with("connection.failed.authentication.delay.ms", "1");
        PortConfig own = config.of(LISTENER);
        SaslPolicy policy = new SaslPolicy(
                own, LISTENER, () -> Users.NONE, TokenDirectory.NONE, identityProviders.of(own), JaasFile.NONE, clock);
        identityProviders.start(vertx);
        ApiTable.Builder apis = ApiTable.builder();
        ConnectionApis.addTo(apis, () -> ClusterState.empty(1).image(), 1);
        ApiHandler<MetadataRequestData, MetadataResponseData> who = (context, request) ->
                Future.succeededFuture(new MetadataResponseData().setClusterId(context.principal()));
        KafkaServerVerticle server = new KafkaServerVerticle(new KafkaEndpoint(
                List.of(LISTENER),
                Map.of(LISTENER.name(), new ListenerSecurity(Optional.empty(), Optional.of(policy))),
                apis.add(ApiKeys.METADATA, 0, 13, who).build(),
                new ConnectionLimits(1 << 20, 1 << 20, 1 << 20, 0, 60_000, 50, 0, 0),
                TestNetwork.memory(),
                TestNetwork.capacity(),
                () -> config,
                PooledByteBufAllocator.DEFAULT,
                new RequestMeters(List.of()),
                new QuotaMeters(() -> ClientQuotas.NONE, 1_000, clock),
                ClientRegistry.disabled(clock),
                clock));
        vertx.deployVerticle(server).await();
        port = server.boundPorts().get(0);
    }

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    private void tell(Mint mint) throws Exception {
        Files.writeString(keys, mint.published());
    }

    private static SaslAuthenticateResponseData send(WireClient client, String message) {
        return (SaslAuthenticateResponseData) client.ask(
                ApiKeys.SASL_AUTHENTICATE, 2, new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8)));
    }

    private static SaslAuthenticateResponseData logIn(WireClient client, Secret token) {
        var chosen = (SaslHandshakeResponseData)
                client.ask(ApiKeys.SASL_HANDSHAKE, 1, new SaslHandshakeRequestData().setMechanism("OAUTHBEARER"));
        assertThat(chosen.errorCode()).isZero();
        return send(client, "n,,\u0001auth=Bearer " + token.reveal() + "\u0001\u0001");
    }

    private static String who(WireClient client) {
        var answer = (MetadataResponseData) client.ask(ApiKeys.METADATA, 9, new MetadataRequestData());
        return String.valueOf(answer.clusterId());
    }

    @Test
    void aSessionEndsWithItsToken() throws Exception {
        tell(MINT);
        try (WireClient client = new WireClient(port)) {
            SaslAuthenticateResponseData answer = logIn(client, MINT.sign(Mint.good()));

            assertThat(answer.errorCode()).isZero();
            assertThat(answer.sessionLifetimeMs()).isEqualTo((3_600 + SKEW_S) * 1_000);
            assertThat(who(client)).isEqualTo("User:ann");
            clock.advanceMs(3_000_000);
            JwtClaims next = Mint.good();
            next.setClaim("exp", Mint.NOW_S + 7_200);
            assertThat(logIn(client, MINT.sign(next)).errorCode()).isZero();
            clock.advanceMs(3_000_000);
            assertThat(who(client)).isEqualTo("User:ann");
            clock.advanceMs(3_000_000);
            client.send(ApiKeys.METADATA, 9, 1, new MetadataRequestData());
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @Test
    void aTokenThatDoesNotCountIsAnsweredAsByKafka() throws Exception {
        tell(MINT);
        try (WireClient client = new WireClient(port)) {
            JwtClaims claims = Mint.good();
            claims.setAudience("mail");

            SaslAuthenticateResponseData first = logIn(client, MINT.sign(claims));
            SaslAuthenticateResponseData second = send(client, "\u0001");

            assertThat(first.errorCode()).isZero();
            assertThat(new String(first.authBytes(), UTF_8)).isEqualTo("{\"status\":\"invalid_token\"}");
            assertThat(second.errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
            assertThat(second.errorMessage()).isEqualTo("{\"status\":\"invalid_token\"}");
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @Test
    void aLoginWaitsForKeysThatAreNewOrMissing() throws Exception {
        Mint rotated = Mint.named("k2");
        Await.until(
                "the issuer is missed",
                () -> identityProviders.errors().toString().contains("does not exist"));
        tell(MINT);
        try (WireClient client = new WireClient(port);
                WireClient later = new WireClient(port)) {
            assertThat(new String(logIn(client, MINT.sign(Mint.good())).authBytes(), UTF_8))
                    .isEmpty();
            assertThat(identityProviders.errors()).isEmpty();

            tell(rotated);
            clock.advanceMs(10_000);

            assertThat(new String(logIn(later, rotated.sign(Mint.good())).authBytes(), UTF_8))
                    .isEmpty();
            assertThat(who(later)).isEqualTo("User:ann");
        }
    }
}
