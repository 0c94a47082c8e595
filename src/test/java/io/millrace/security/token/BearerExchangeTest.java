package io.millrace.security.token;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.security.login.LoginStep;
import io.millrace.security.login.LoginStep.Deferred;
import io.millrace.security.login.LoginStep.ErrorChallenge;
import io.millrace.security.login.LoginStep.Failure;
import io.millrace.security.login.LoginStep.Success;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.Mint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslClient;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SaslExtensions;
import org.apache.kafka.common.security.auth.SaslExtensionsCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClient;
import org.jose4j.jwt.JwtClaims;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server's side of OAUTHBEARER against the client's side of Kafka. */
class BearerExchangeTest {
    private static final Mint MINT = Mint.named("k1");

    private final ManualClock clock = new ManualClock(Mint.NOW_S * 1000);
    private final TokenValidator check = new TokenValidator(
            new TokenRequirements(List.of(Mint.AUDIENCE), Optional.of(Mint.ISSUER), 0, "sub", "scope", "groups"),
            clock);
    private KeySet keys = MINT.keys();
    private final BearerExchange exchange = new BearerExchange(check, () -> keys, clock);

    @Test
    void letsKafkasClientInUntilItsTokenEnds() throws Exception {
        JwtClaims claims = Mint.good();
        claims.setClaim("groups", List.of("ops"));
        SaslClient client = client(MINT.sign(claims), Map.of("logicalCluster", "orders", "pool", "a b"));

        LoginStep step = exchange.evaluateResponse(next(client, ""));

        assertThat(step).isEqualTo(new Success("ann", Set.of("ops"), 3_600_000, ""));
        assertThat(client.evaluateChallenge(new byte[0])).isNullOrEmpty();
        assertThat(client.isComplete()).isTrue();
    }

    @Test
    void tellsKafkasClientThatItsTokenDoesNotCount() throws Exception {
        JwtClaims claims = Mint.good();
        claims.setAudience("mail");
        SaslClient client = client(MINT.sign(claims), Map.of());

        LoginStep step = exchange.evaluateResponse(next(client, ""));

        assertThat(step).isInstanceOf(ErrorChallenge.class);
        String message = ((ErrorChallenge) step).message();
        assertThat(message).isEqualTo("{\"status\":\"invalid_token\"}");
        assertThat(next(client, message)).isEqualTo("\u0001");
    }

    @Test
    void asksForTimeWhenTheKeyMayBeNew() {
        Mint rotated = Mint.named("k2");
        String message = message(rotated.sign(Mint.good()), "n,,");

        assertThat(exchange.evaluateResponse(message)).isInstanceOf(Deferred.class);
        keys = rotated.keys();
        assertThat(exchange.evaluateResponse(message)).isInstanceOf(Success.class);
    }

    @Test
    void nobodyLogsInAsSomebodyElse() {
        Secret token = MINT.sign(Mint.good());

        assertThat(exchange.evaluateResponse(message(token, "n,a=ann,"))).isInstanceOf(Success.class);
        assertThat(exchange.evaluateResponse(message(token, "n,a=bob,")))
                .isEqualTo(new Failure("ann", "the authorization ID differs from the token's principal"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "n,,\u0001\u0001",
                "n,,\u0001auth=Basic abc\u0001\u0001",
                "y,,\u0001auth=Bearer abc\u0001\u0001",
                "n,,\u0001auth=Bearer \u0001\u0001",
                "n,,\u0001auth=Bearer a b\u0001\u0001",
                "n,,\u0001auth=Bearer abc\u0001"
            })
    void refusesWhatIsNotOfTheForm(String message) {
        assertThat(exchange.evaluateResponse(message)).isInstanceOf(Failure.class);
    }

    private static String message(Secret token, String head) {
        return head + "\u0001auth=Bearer " + token.reveal() + "\u0001\u0001";
    }

    private static String next(SaslClient client, String challenge) throws Exception {
        return new String(client.evaluateChallenge(challenge.getBytes(UTF_8)), UTF_8);
    }

    private static SaslClient client(Secret token, Map<String, String> extensions) {
        return new OAuthBearerSaslClient(new Answers(token, extensions));
    }

    /** What Kafka's client asks its application for. */
    private record Answers(Secret token, Map<String, String> extensions)
            implements AuthenticateCallbackHandler, OAuthBearerToken {
        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public void handle(Callback[] callbacks) {
            for (Callback callback : callbacks) {
                if (callback instanceof OAuthBearerTokenCallback wanted) {
                    wanted.token(this);
                } else if (callback instanceof SaslExtensionsCallback wanted) {
                    wanted.extensions(new SaslExtensions(extensions));
                }
            }
        }

        @Override
        public void close() {}

        @Override
        public String value() {
            return token.reveal();
        }

        @Override
        public Set<String> scope() {
            return Set.of();
        }

        @Override
        public long lifetimeMs() {
            return Long.MAX_VALUE;
        }

        @Override
        public String principalName() {
            return "ann";
        }

        @Override
        public Long startTimeMs() {
            return 0L;
        }
    }
}
