package io.millrace.security.token;

import io.millrace.common.Secret;
import io.millrace.common.config.PortConfig;
import java.net.URI;
import java.util.Optional;

/**
 * The config for logging in to the console through an identity provider. Immutable.
 *
 * @param clientId this cluster's OAuth client ID
 * @param secret the client secret; empty for a public client
 * @param discovery the discovery URL, queried for endpoints that are not configured
 * @param authorization the authorization endpoint, to which the browser is redirected
 * @param token the token endpoint, which exchanges codes for tokens
 * @param origin the console's origin as browsers see it; empty to derive it from the request
 * @param sessionMs the session lifetime; 0 for the lifetime of the token
 */
public record OidcLoginConfig(
        String clientId,
        Secret secret,
        String scope,
        Optional<URI> discovery,
        Optional<URI> authorization,
        Optional<URI> token,
        Optional<String> origin,
        long sessionMs) {
    private static final String PREFIX = "oauth.console.";

    /**
     * Reads the config, or returns empty if only password login is enabled.
     *
     * @throws IllegalArgumentException if a value is missing or invalid
     */
    public static Optional<OidcLoginConfig> of(PortConfig port, Optional<IdentityProviderConfig> issuer) {
        Optional<String> client = text(port, "client.id");
        if (client.isEmpty()) {
            return Optional.empty();
        }
        if (issuer.isEmpty()) {
            throw new IllegalArgumentException(
                    PREFIX + "client.id requires sasl.oauthbearer.jwks.endpoint.url. Set it to the identity provider's"
                            + " JWKS URL.");
        }
        Optional<URI> authorization = address(port, "authorization.url");
        Optional<URI> token = address(port, "token.url");
        Optional<String> name = issuer.get().requirements().issuer();
        if (name.isEmpty() && (authorization.isEmpty() || token.isEmpty())) {
            throw new IllegalArgumentException(
                    "The identity provider's login endpoints are unknown. Set sasl.oauthbearer.expected.issuer,"
                            + " or both " + PREFIX + "authorization.url and " + PREFIX + "token.url.");
        }
        boolean isTold = authorization.isPresent() && token.isPresent();
        return Optional.of(new OidcLoginConfig(
                client.get(),
                port.secret(PREFIX + "client.secret"),
                text(port, "scope").orElse("openid"),
                isTold ? Optional.empty() : name.map(OidcLoginConfig::discovery),
                authorization,
                token,
                address(port, "url").map(address -> address.toString().replaceFirst("/+$", "")),
                port.number(PREFIX + "session.ms")));
    }

    private static URI discovery(String issuer) {
        return IdentityProviderConfig.parseUrl(
                "sasl.oauthbearer.expected.issuer",
                issuer.replaceFirst("/+$", "") + "/.well-known/openid-configuration");
    }

    private static Optional<String> text(PortConfig port, String key) {
        return port.text(PREFIX + key).map(String::trim).filter(text -> !text.isEmpty());
    }

    private static Optional<URI> address(PortConfig port, String key) {
        return text(port, key).map(text -> IdentityProviderConfig.parseUrl(PREFIX + key, text));
    }
}
