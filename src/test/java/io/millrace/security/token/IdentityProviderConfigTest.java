package io.millrace.security.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.PortConfig;
import io.millrace.testkit.Mint;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityProviderConfigTest {
    private static final String KEYS = "sasl.oauthbearer.jwks.endpoint.url";

    private static PortConfig settings(String... pairs) {
        BrokerConfig config = BrokerConfig.defaults()
                .with("sasl.oauthbearer.expected.issuer", Mint.ISSUER)
                .with("sasl.oauthbearer.expected.audience", Mint.AUDIENCE);
        for (int i = 0; i < pairs.length; i += 2) {
            config = config.with(pairs[i], pairs[i + 1]);
        }
        return new PortConfig(config, "");
    }

    private static Optional<OidcLoginConfig> signIn(String... pairs) {
        PortConfig settings = settings(pairs);
        return OidcLoginConfig.of(settings, IdentityProviderConfig.of(settings));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://login.example/keys",
                "HTTPS://login.example/keys",
                "http://localhost:8080/keys",
                "http://127.0.0.1/keys",
                "http://[::1]:80/keys",
                "file:///etc/keys.json",
                " /etc/keys.json "
            })
    void asksWhereNobodyOnTheWayCanChangeTheAnswer(String address) {
        assertThat(IdentityProviderConfig.of(settings(KEYS, address))).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://login.example/keys",
                "http://127.0.0.1.example/keys",
                "http://localhost@login.example/keys",
                "ftp://login.example/keys",
                "https:///keys",
                "login.example",
                "https://a b"
            })
    void asksNowhereElse(String address) {
        assertThatThrownBy(() -> IdentityProviderConfig.of(settings(KEYS, address)))
                .hasMessageStartingWith("Invalid value '" + address + "' for " + KEYS + ": it must be an https:// URL");
    }

    @Test
    void aFileIsLookedAtOften() {
        IdentityProviderConfig file =
                IdentityProviderConfig.of(settings(KEYS, "/etc/keys.json")).orElseThrow();
        IdentityProviderConfig address = IdentityProviderConfig.of(settings(KEYS, "https://login.example/keys"))
                .orElseThrow();

        assertThat(file.refreshMs()).isEqualTo(10_000);
        assertThat(address.refreshMs()).isEqualTo(3_600_000);
    }

    @Test
    void peopleLogInWhereTheIssuerSaysOrTheSettings() {
        String id = "oauth.console.client.id";
        OidcLoginConfig asked =
                signIn(KEYS, "https://login.example/keys", id, "console").orElseThrow();
        OidcLoginConfig told = signIn(
                        KEYS,
                        "https://login.example/keys",
                        id,
                        "console",
                        "oauth.console.authorization.url",
                        "https://a.example",
                        "oauth.console.token.url",
                        "https://b.example")
                .orElseThrow();

        assertThat(signIn(KEYS, "https://login.example/keys")).isEmpty();
        assertThat(asked.discovery().orElseThrow()).hasToString(Mint.ISSUER + "/.well-known/openid-configuration");
        assertThat(told.discovery()).isEmpty();
        assertThatThrownBy(() -> signIn(id, "console"))
                .hasMessageStartingWith("oauth.console.client.id requires " + KEYS);
    }
}
