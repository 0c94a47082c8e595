package io.millrace.security.token;

import io.millrace.common.Secret;
import io.millrace.config.PortConfig;
import java.net.URI;
import java.util.Optional;

/**
 * How people log in at an issuer and come back to the console. Immutable.
 *
 * @param clientId what the issuer calls this cluster
 * @param secret empty for a client without one
 * @param discovery where the issuer tells its addresses; asked for those that are not set
 * @param authorization where the browser is sent
 * @param token where codes are changed into tokens
 * @param origin of the console as browsers know it; empty: as they ask for it
 * @param sessionMs how long a login lasts; 0: as long as its token
 */
public record SignInSettings(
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
     * Reads the settings; empty where people log in by passwords alone.
     *
     * @throws IllegalArgumentException with a sentence about what is missing or cannot be used
     */
    public static Optional<SignInSettings> of(PortConfig port, Optional<IssuerSettings> issuer) {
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
        Optional<String> name = issuer.get().rules().issuer();
        if (name.isEmpty() && (authorization.isEmpty() || token.isEmpty())) {
            throw new IllegalArgumentException(
                    "The identity provider's login endpoints are unknown. Set sasl.oauthbearer.expected.issuer,"
                            + " or both " + PREFIX + "authorization.url and " + PREFIX + "token.url.");
        }
        boolean isTold = authorization.isPresent() && token.isPresent();
        return Optional.of(new SignInSettings(
                client.get(),
                port.secret(PREFIX + "client.secret"),
                text(port, "scope").orElse("openid"),
                isTold ? Optional.empty() : name.map(SignInSettings::discovery),
                authorization,
                token,
                address(port, "url").map(address -> address.toString().replaceFirst("/+$", "")),
                port.number(PREFIX + "session.ms")));
    }

    private static URI discovery(String issuer) {
        return IssuerSettings.address(
                "sasl.oauthbearer.expected.issuer",
                issuer.replaceFirst("/+$", "") + "/.well-known/openid-configuration");
    }

    private static Optional<String> text(PortConfig port, String key) {
        return port.text(PREFIX + key).map(String::trim).filter(text -> !text.isEmpty());
    }

    private static Optional<URI> address(PortConfig port, String key) {
        return text(port, key).map(text -> IssuerSettings.address(PREFIX + key, text));
    }
}
