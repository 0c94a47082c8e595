package io.millrace.kafka.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import io.millrace.common.metrics.RequestMeters;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.connection.ConnectionApis;
import io.millrace.kafka.net.security.ListenerSecurity;
import io.millrace.kafka.net.security.SaslPolicy;
import io.millrace.metadata.ClusterState;
import io.millrace.monitoring.clients.ClientRegistry;
import io.millrace.security.login.JaasFile;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import io.millrace.security.login.TokenDirectory;
import io.millrace.security.login.Users;
import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.WireClient;
import io.millrace.testkit.WireLogin;
import io.netty.buffer.PooledByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a listener with a login answers, request by request. */
class SaslListenerTest {
    private static final Listener LISTENER = new Listener("SASL_PLAINTEXT", "127.0.0.1", 0);
    private static final int LIFETIME_MS = 60_000;

    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(0);
    private Optional<SaslPolicy> policy = Optional.empty();
    private volatile Users users = Users.NONE.with("ann", password("secret")).with("bob", password("secret"));
    private int port;

    private static List<ScramCredential> password(String password) {
        byte[] salt = ("salt of " + password).getBytes(UTF_8);
        return List.of(ScramCredential.of(ScramMechanism.SHA_512, Secret.of(password), salt, 4_096));
    }

    @BeforeEach
    void start() {
        BrokerConfig config = BrokerConfig.defaults()
                .with("connections.max.reauth.ms", Integer.toString(LIFETIME_MS))
                .with("connection.failed.authentication.delay.ms", "1");
        policy = Optional.of(new SaslPolicy(
                config.of(LISTENER),
                LISTENER,
                () -> users,
                TokenDirectory.NONE,
                Optional.empty(),
                JaasFile.NONE,
                clock));
        ApiTable.Builder apis = ApiTable.builder();
        ConnectionApis.addTo(apis, () -> ClusterState.empty(1).image(), 1);
        ApiHandler<MetadataRequestData, MetadataResponseData> who = (context, request) ->
                Future.succeededFuture(new MetadataResponseData().setClusterId(context.principal()));
        ApiHandler<EndTxnRequestData, EndTxnResponseData> endTxn =
                (context, request) -> Future.succeededFuture(new EndTxnResponseData());
        KafkaServerVerticle server = new KafkaServerVerticle(new KafkaEndpoint(
                List.of(LISTENER),
                Map.of(LISTENER.name(), new ListenerSecurity(Optional.empty(), policy)),
                apis.add(ApiKeys.METADATA, 0, 13, who)
                        .add(ApiKeys.END_TXN, 0, 3, endTxn)
                        .build(),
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

    private static SaslHandshakeResponseData choose(WireClient client, int version, String mechanism) {
        return (SaslHandshakeResponseData)
                client.ask(ApiKeys.SASL_HANDSHAKE, version, new SaslHandshakeRequestData().setMechanism(mechanism));
    }

    private static SaslAuthenticateResponseData send(WireClient client, String user, String password) {
        return (SaslAuthenticateResponseData) client.ask(
                ApiKeys.SASL_AUTHENTICATE, 2, new SaslAuthenticateRequestData().setAuthBytes(plain(user, password)));
    }

    private static byte[] plain(String user, String password) {
        return ("\0" + user + "\0" + password).getBytes(UTF_8);
    }

    private static String who(WireClient client) {
        var answer = (MetadataResponseData) client.ask(ApiKeys.METADATA, 9, new MetadataRequestData());
        return String.valueOf(answer.clusterId());
    }

    private WireClient loggedIn(String user) {
        WireClient client = new WireClient(port);
        assertThat(choose(client, 1, "PLAIN").errorCode()).isZero();
        assertThat(send(client, user, "secret").errorCode()).isZero();
        return client;
    }

    @Test
    void asksForALoginBeforeAnythingElse() {
        try (WireClient client = new WireClient(port)) {
            assertThat(versions(client).errorCode()).isZero();

            client.send(ApiKeys.METADATA, 9, 1, new MetadataRequestData());

            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    private static ApiVersionsResponseData versions(WireClient client) {
        return (ApiVersionsResponseData) client.ask(
                ApiKeys.API_VERSIONS,
                3,
                new ApiVersionsRequestData().setClientSoftwareName("test").setClientSoftwareVersion("1"));
    }

    @Test
    void tellsItsVersionsBeforeALoginAndAfterItOnly() {
        try (WireClient client = loggedIn("ann");
                WireClient hasty = new WireClient(port)) {
            assertThat(versions(client).errorCode()).isZero();
            choose(hasty, 1, "PLAIN");

            assertThat(versions(hasty).errorCode()).isEqualTo(Errors.ILLEGAL_SASL_STATE.code());
            assertThat(hasty.isClosedByServer()).isTrue();
        }
    }

    @Test
    void namesWhatThereIsToWhoeverWantsAnotherMechanism() {
        try (WireClient client = new WireClient(port)) {
            SaslHandshakeResponseData answer = choose(client, 1, "GSSAPI");

            assertThat(answer.errorCode()).isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM.code());
            assertThat(answer.mechanisms()).containsExactly("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN");
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @Test
    void tellsWhoLoggedInAndForHowLong() {
        try (WireClient client = new WireClient(port)) {
            assertThat(send(client, "ann", "secret").errorCode()).isEqualTo(Errors.ILLEGAL_SASL_STATE.code());
            choose(client, 1, "PLAIN");

            SaslAuthenticateResponseData answer = send(client, "ann", "secret");

            assertThat(answer.sessionLifetimeMs()).isEqualTo(LIFETIME_MS);
            assertThat(who(client)).isEqualTo("User:ann");
        }
    }

    @Test
    void answersWrongPasswordsAndUnknownUsersAlikeAndCloses() {
        for (String user : List.of("ann", "nobody")) {
            try (WireClient client = new WireClient(port)) {
                choose(client, 1, "PLAIN");

                SaslAuthenticateResponseData answer = send(client, user, "wrong");

                assertThat(answer.errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
                assertThat(answer.errorMessage())
                        .isEqualTo("Authentication failed during authentication due to invalid credentials with SASL"
                                + " mechanism PLAIN");
                assertThat(client.isClosedByServer()).isTrue();
            }
        }
    }

    @Test
    void oldClientsSendTheirMessagesWithoutHeaders() {
        try (WireClient client = new WireClient(port)) {
            choose(client, 0, "PLAIN");
            byte[] message = plain("ann", "secret");

            client.send(ByteBuffer.allocate(4 + message.length)
                    .putInt(message.length)
                    .put(message)
                    .array());

            assertThat(client.receiveFrame()).isEmpty();
            assertThat(who(client)).isEqualTo("User:ann");
        }
    }

    @Test
    void loginsAreRenewedOnTheLivingConnectionByTheSameUser() {
        try (WireClient client = loggedIn("ann");
                WireClient late = loggedIn("ann");
                WireClient other = loggedIn("ann")) {
            assertThat(choose(client, 1, "PLAIN").errorCode())
                    .as("at most once a second")
                    .isEqualTo(Errors.ILLEGAL_SASL_STATE.code());
            clock.advanceMs(LIFETIME_MS - 1);

            assertThat(choose(client, 1, "PLAIN").errorCode()).isZero();
            assertThat(send(client, "ann", "secret").errorCode()).isZero();
            choose(other, 1, "PLAIN");
            assertThat(send(other, "bob", "secret").errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
            clock.advanceMs(2);

            assertThat(who(client)).isEqualTo("User:ann");
            late.send(ApiKeys.METADATA, 9, 1, new MetadataRequestData());
            assertThat(late.isClosedByServer()).isTrue();
        }
    }

    @Test
    void aNewPasswordEndsConnectionsOfTheUserAndOfNobodyElse() {
        try (WireClient ann = loggedIn("ann");
                WireClient bob = loggedIn("bob")) {
            users = users.with("ann", password("another"));

            ann.send(ApiKeys.METADATA, 9, 1, new MetadataRequestData());

            assertThat(ann.isClosedByServer()).isTrue();
            assertThat(who(bob)).isEqualTo("User:bob");
        }
    }

    @Test
    void aRevokedPasswordAllowsAProducerOnlyToLocateLeadersForAWhile() {
        disconnectProducerByPasswordChange();

        assertClosedWithoutError("secret");

        try (WireClient revoked = loggedIn("ann")) {
            var allTopics =
                    (MetadataResponseData) revoked.ask(ApiKeys.METADATA, 9, new MetadataRequestData().setTopics(null));
            assertThat(allTopics.clusterId()).isNull();
            assertThat(who(revoked)).isEqualTo("User:ann");
            var commit = (EndTxnResponseData)
                    revoked.ask(ApiKeys.END_TXN, 3, new EndTxnRequestData().setTransactionalId("tx"));
            assertThat(commit.errorCode()).isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code());
        }
        clock.advanceMs(601_000);
        try (WireClient later = new WireClient(port)) {
            choose(later, 1, "PLAIN");
            assertThat(send(later, "ann", "secret").errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
        }
    }

    @Test
    void aProducerThatRestartsWithTheNewPasswordGetsNoAuthenticationError() {
        disconnectProducerByPasswordChange();
        assertClosedWithoutError("secret");

        try (WireClient restarted = new WireClient(port)) {
            choose(restarted, 1, "PLAIN");
            send(restarted, "ann", "another");
            assertThat(who(restarted)).isEqualTo("User:ann");
        }
    }

    @Test
    void aScramClientThatDoesNotRetryIsAlwaysSentTheCurrentSalt() throws Exception {
        try (WireClient producer = new WireClient(port)) {
            assertThat(WireLogin.scram(producer, "ann", "secret")).isTrue();
            users = users.with("ann", password("another"));
            producer.send(ApiKeys.END_TXN, 3, 1, new EndTxnRequestData().setTransactionalId("tx"));
            assertThat(producer.isClosedByServer()).isTrue();
        }

        try (WireClient outdated = new WireClient(port);
                WireClient restarted = new WireClient(port)) {
            assertThat(WireLogin.scram(outdated, "ann", "secret")).isFalse();
            assertThat(WireLogin.scram(restarted, "ann", "another")).isTrue();
        }
    }

    private void disconnectProducerByPasswordChange() {
        try (WireClient producer = loggedIn("ann")) {
            users = users.with("ann", password("another"));
            producer.send(ApiKeys.END_TXN, 3, 1, new EndTxnRequestData().setTransactionalId("tx"));
            assertThat(producer.isClosedByServer()).isTrue();
        }
    }

    private void assertClosedWithoutError(String password) {
        try (WireClient client = new WireClient(port)) {
            choose(client, 1, "PLAIN");
            client.send(
                    ApiKeys.SASL_AUTHENTICATE,
                    2,
                    1,
                    new SaslAuthenticateRequestData().setAuthBytes(plain("ann", password)));
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @Test
    void connectionsOfAUserWhoIsGoneEndAtOnce() {
        try (WireClient ann = loggedIn("ann");
                WireClient bob = loggedIn("bob");
                WireClient nobody = new WireClient(port)) {
            users = users.with("ann", List.of());

            policy.orElseThrow().usersChanged();

            assertThat(ann.isClosedByServer()).isTrue();
            assertThat(who(bob)).isEqualTo("User:bob");
            assertThat(choose(nobody, 1, "PLAIN").errorCode()).isZero();
        }
    }

    @Test
    void aPasswordThatIsReplacedDuringTheLoginLetsNobodyIn() {
        try (WireClient ann = new WireClient(port)) {
            choose(ann, 1, "PLAIN");
            users = users.with("ann", password("another"));

            assertThat(send(ann, "ann", "secret").errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
        }
    }
}
