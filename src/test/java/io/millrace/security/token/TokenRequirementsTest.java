package io.millrace.security.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TokenRequirementsTest {
    private static final Listener LISTENER = new Listener("SASL_SSL", "127.0.0.1", 0);
    private static final BrokerConfig KEYS =
            BrokerConfig.defaults().with("sasl.oauthbearer.jwks.endpoint.url", "https://login.example/keys");

    @Test
    void hasToBeToldWhoseTokensCount() {
        BrokerConfig withAudience = KEYS.with("sasl.oauthbearer.expected.audience", "millrace");

        assertThatThrownBy(() -> TokenRequirements.of(KEYS.of(LISTENER)))
                .hasMessageContainingAll(
                        "sasl.oauthbearer.jwks.endpoint.url",
                        "requires sasl.oauthbearer.expected.audience",
                        "aud claim");
        assertThatThrownBy(() -> TokenRequirements.of(withAudience.of(LISTENER)))
                .hasMessageContaining("requires sasl.oauthbearer.expected.issuer")
                .hasMessageEndingWith("set sasl.oauthbearer.allow.unverified.issuer=true.");
    }

    @Test
    void mayBeToldThatEverybodysCount() {
        TokenRequirements rules = TokenRequirements.of(KEYS.with("sasl.oauthbearer.allow.unverified.audience", "true")
                .with("sasl.oauthbearer.allow.unverified.issuer", "true")
                .of(LISTENER));

        assertThat(rules).isEqualTo(new TokenRequirements(List.of(), Optional.empty(), 30, "sub", "scope", "groups"));
    }

    @Test
    void aListenerMayHaveItsOwn() {
        TokenRequirements rules = TokenRequirements.of(KEYS.with("sasl.oauthbearer.expected.audience", "millrace")
                .with("sasl.oauthbearer.expected.issuer", "https://login.example")
                .with("listener.name.sasl_ssl.sasl.oauthbearer.expected.audience", "a, b")
                .with("listener.name.sasl_ssl.oauth.groups.claim", "roles")
                .of(LISTENER));

        assertThat(rules.audiences()).containsExactly("a", "b");
        assertThat(rules.issuer()).contains("https://login.example");
        assertThat(rules.groupsClaim()).isEqualTo("roles");
    }
}
