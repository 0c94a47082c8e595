package io.millrace.security.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.PortConfig;
import io.millrace.security.login.LoginStep;
import io.millrace.security.login.OidcSessions;
import io.millrace.security.login.Users;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.Mint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jose4j.jwt.JwtClaims;
import org.junit.jupiter.api.Test;

/** Whatever is ever put into a log line or a message says nothing of tokens, nor of the secrets by which people log in. */
class ShownTokensTest {
    private static final String MARK = "marked-secret-73";

    @Test
    void nothingThatHoldsATokenShowsIt() {
        Mint mint = Mint.named("k1");
        ManualClock clock = new ManualClock(Mint.NOW_S * 1000);
        JwtClaims foreign = Mint.good();
        foreign.setAudience("mail");
        List<Secret> tokens = List.of(
                mint.sign(Mint.good()),
                mint.sign(foreign),
                Mint.named("k1").sign(Mint.good()),
                Mint.named("k2").sign(Mint.good()),
                Secret.of(MARK),
                Secret.of(MARK + "." + MARK + "." + MARK));
        PortConfig port = new PortConfig(
                BrokerConfig.defaults()
                        .with("sasl.oauthbearer.jwks.endpoint.url", "https://login.example/keys")
                        .with("sasl.oauthbearer.expected.issuer", Mint.ISSUER)
                        .with("sasl.oauthbearer.expected.audience", Mint.AUDIENCE)
                        .with("oauth.console.client.id", "console")
                        .with("oauth.console.client.secret", MARK)
                        .with("oauth.truststore.password", MARK),
                "");
        Optional<IdentityProviderConfig> settings = IdentityProviderConfig.of(port);
        TokenValidator check = new TokenValidator(settings.orElseThrow().requirements(), clock);
        BearerExchange exchange = new BearerExchange(check, mint::keys, clock);
        ValidatedTokenCache known = new ValidatedTokenCache(clock);
        known.add(tokens.get(0), new TokenOwner("ann", Set.of(), "", 0), mint.keys());
        OidcSessions sessions = new OidcSessions(() -> Users.NONE.withSecret(MARK), clock);
        Optional<Secret> session = sessions.issue(new OidcSessions.OidcUser("ann", Set.of(), 0));
        LoginAttempt attempt = LoginAttempt.begin();
        Stream<Object> judged = tokens.stream().map(token -> check.validate(token, mint.keys()));
        Stream<LoginStep> answered = tokens.stream()
                .map(token -> exchange.evaluateResponse("n,,\u0001auth=Bearer " + token.reveal() + "\u0001\u0001"));

        List<String> hidden = Stream.concat(
                        Stream.of(
                                MARK,
                                attempt.seed().reveal(),
                                session.orElseThrow().reveal()),
                        tokens.stream().map(token -> token.reveal().replaceFirst(".*\\.", "")))
                .toList();
        Stream.of(
                        judged,
                        answered,
                        Stream.of(
                                settings,
                                OidcLoginConfig.of(port, settings),
                                check,
                                exchange,
                                known,
                                sessions,
                                session,
                                attempt,
                                mint.keys()))
                .flatMap(all -> all)
                .map(String::valueOf)
                .forEach(shown -> assertThat(hidden).noneMatch(shown::contains));
    }
}
