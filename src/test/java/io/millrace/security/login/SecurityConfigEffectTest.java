package io.millrace.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.OAuthNode;
import io.millrace.testkit.WireClient;
import io.millrace.testkit.WireLogin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each authentication and authorizer config changes what a client observes, compared with a broker without it. */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class SecurityConfigEffectTest {
    private static final String OAUTH = "sasl.oauthbearer.";
    /** The configs that need a KDC, a plugin or a system property, or that only set a time, and the tests that cover them. */
    private static final Map<String, String> ELSEWHERE = Map.of(
            "sasl.kerberos.principal.to.local.rules",
            "KerberosIT",
            "sasl.kerberos.service.name",
            "KerberosConfigTest",
            "sasl.jaas.file.users.enable",
            "PortSecurityTest",
            "sasl.plugin.dir",
            "LinkPluginsTest",
            OAUTH + "jwks.endpoint.refresh.ms",
            "JwksRefreshTest",
            OAUTH + "jwks.endpoint.retry.backoff.ms",
            "JwksRefreshTest",
            OAUTH + "jwks.endpoint.retry.backoff.max.ms",
            "JwksRefreshTest");

    private final OAuthNode control;

    record Effect(Predicate<OAuthNode> isObserved, List<String> configs) {
        Effect(Predicate<OAuthNode> isObserved, String... configs) {
            this(isObserved, List.of(configs));
        }

        @Override
        public String toString() {
            return configs.get(0);
        }
    }

    SecurityConfigEffectTest(@TempDir Path home) throws IOException {
        control = new OAuthNode(home);
    }

    @AfterAll
    void stop() {
        control.close();
    }

    static List<Effect> effects() {
        long anHourAgoS = SystemClock.INSTANCE.nowMs() / 1000 - 3_600;
        return List.of(
                new Effect(accepts(Map.of()).negate(), OAUTH + "jwks.endpoint.url="),
                new Effect(accepts(Map.of("iss", "other")), OAUTH + "expected.issuer=other"),
                new Effect(accepts(Map.of("aud", "b")), OAUTH + "expected.audience=a,b"),
                new Effect(
                        accepts(Map.of("iss", "any")),
                        OAUTH + "allow.unverified.issuer=true",
                        OAUTH + "expected.issuer="),
                new Effect(
                        accepts(Map.of("aud", "any")),
                        OAUTH + "allow.unverified.audience=true",
                        OAUTH + "expected.audience="),
                new Effect(accepts(Map.of("iat", anHourAgoS, "exp", anHourAgoS)), OAUTH + "clock.skew.seconds=86400"),
                new Effect(accepts(Map.of("scp", List.of("a", "a"))).negate(), OAUTH + "scope.claim.name=scp"),
                new Effect(isAdmin(Map.of("oid", "root")), OAUTH + "sub.claim.name=oid"),
                new Effect(isAdmin(Map.of("roles", "ops")), "oauth.groups.claim=roles", "super.users=Group:ops"),
                new Effect(isAdmin(Map.of()), "super.users=User:bob; User:ann"),
                new Effect(isAdmin(Map.of()), "allow.everyone.if.no.acl.found=true"),
                new Effect(isAdmin(Map.of()), "authorizer.class.name="),
                new Effect(overKafka(bearer(Map.of())).negate(), "sasl.enabled.mechanisms=PLAIN"),
                new Effect(
                        overKafka(bearer(Map.of("name", "x".repeat(2_000)))).negate(),
                        "sasl.server.max.receive.size=2048"),
                new Effect(
                        overKafka(wire -> WireLogin.plain(wire, "ann", "pw")),
                        "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"pw\";"),
                new Effect(createsToken(token -> token.errorCode() != 0), "delegation.token.secret.key="),
                new Effect(
                        createsToken(token -> token.expiryTimestampMs() - token.issueTimestampMs() == 90_000),
                        "delegation.token.expiry.time.ms=90000"),
                new Effect(
                        createsToken(token -> token.maxTimestampMs() - token.issueTimestampMs() == 90_000),
                        "delegation.token.max.lifetime.ms=90000"));
    }

    @ParameterizedTest
    @MethodSource("effects")
    void takesEffect(Effect effect, @TempDir Path home) throws IOException {
        try (OAuthNode configured = new OAuthNode(home, effect.configs().toArray(String[]::new))) {
            assertThat(effect.isObserved().test(control))
                    .as("without the config")
                    .isFalse();
            assertThat(effect.isObserved().test(configured))
                    .as("with the config")
                    .isTrue();
        }
    }

    @Test
    void theAnonymousPrincipalAppliesToItsListener(@TempDir Path home) throws IOException {
        int inside = FreePorts.next();
        int outside = FreePorts.next();
        try (OAuthNode node = new OAuthNode(
                        home,
                        "listeners=INSIDE://127.0.0.1:" + inside + ",OUTSIDE://127.0.0.1:" + outside,
                        "listener.name.inside.anonymous.principal=User:root");
                WireClient trusted = new WireClient(inside);
                WireClient other = new WireClient(outside)) {
            assertThat(listsUsers(trusted)).isTrue();
            assertThat(listsUsers(other)).isFalse();
            assertThat(node.http().get("/admin/users").status()).isEqualTo(401);
        }
    }

    @Test
    void everySaslConfigHasATest() {
        Set<String> covered = new HashSet<>(ELSEWHERE.keySet());
        effects().forEach(effect -> covered.add(effect.configs().get(0).split("=", 2)[0]));

        assertThat(ConfigTable.BROKER.keys())
                .map(ConfigKey::name)
                .filteredOn(name -> name.startsWith("sasl."))
                .isSubsetOf(covered);
    }

    private static Predicate<OAuthNode> accepts(Map<String, ?> claims) {
        return onBothPorts(bearer(claims), claims, status -> status != 401);
    }

    private static Predicate<OAuthNode> isAdmin(Map<String, ?> claims) {
        return onBothPorts(bearer(claims).and(SecurityConfigEffectTest::listsUsers), claims, status -> status == 200);
    }

    private static Predicate<OAuthNode> onBothPorts(
            Predicate<WireClient> kafka, Map<String, ?> claims, IntPredicate http) {
        return node -> {
            boolean observed = http.test(node.get(OAuthNode.MINT.token("ann", claims), "/admin/users")
                    .status());
            assertThat(overKafka(kafka).test(node)).as("Kafka agrees with HTTP").isEqualTo(observed);
            return observed;
        };
    }

    private static Predicate<OAuthNode> createsToken(Predicate<CreateDelegationTokenResponseData> check) {
        return overKafka(bearer(Map.of())
                .and(wire -> check.test((CreateDelegationTokenResponseData)
                        wire.ask(ApiKeys.CREATE_DELEGATION_TOKEN, 3, new CreateDelegationTokenRequestData()))));
    }

    private static Predicate<WireClient> bearer(Map<String, ?> claims) {
        return wire -> WireLogin.bearer(wire, OAuthNode.MINT.token("ann", claims));
    }

    private static boolean listsUsers(WireClient wire) {
        ApiMessage response =
                wire.ask(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, new DescribeUserScramCredentialsRequestData());
        return ((DescribeUserScramCredentialsResponseData) response).errorCode() == 0;
    }

    private static Predicate<OAuthNode> overKafka(Predicate<WireClient> succeeds) {
        return node -> {
            try (WireClient wire = node.connect()) {
                return succeeds.test(wire);
            } catch (UncheckedIOException disconnected) {
                return false;
            }
        };
    }
}
