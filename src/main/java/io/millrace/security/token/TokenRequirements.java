package io.millrace.security.token;

import io.millrace.common.config.PortConfig;
import java.util.List;
import java.util.Optional;

/**
 * The claims that a token must have to be valid. Immutable.
 *
 * @param audiences the token must name one of these; empty to accept any audience
 * @param issuer the expected issuer; empty to accept any
 * @param nameClaim the claim that holds the user name
 * @param groupsClaim the claim that holds the user's groups; empty to ignore groups
 * @param nonce the nonce that the token must echo, if it belongs to a browser login
 */
public record TokenRequirements(
        List<String> audiences,
        Optional<String> issuer,
        int clockSkewSeconds,
        String nameClaim,
        String scopeClaim,
        String groupsClaim,
        Optional<String> nonce) {
    private static final String PREFIX = "sasl.oauthbearer.";

    public TokenRequirements {
        audiences = List.copyOf(audiences);
    }

    /** Creates the requirements for tokens that are valid until they expire, without a nonce. */
    public TokenRequirements(
            List<String> audiences,
            Optional<String> issuer,
            int clockSkewSeconds,
            String nameClaim,
            String scopeClaim,
            String groupsClaim) {
        this(audiences, issuer, clockSkewSeconds, nameClaim, scopeClaim, groupsClaim, Optional.empty());
    }

    /**
     * Returns these requirements adapted for the ID token of one browser login.
     *
     * @param clientId the required audience
     */
    public TokenRequirements forIdToken(String clientId, String once) {
        return new TokenRequirements(
                List.of(clientId), issuer, clockSkewSeconds, nameClaim, scopeClaim, groupsClaim, Optional.of(once));
    }

    /**
     * Reads the requirements from a listener's config.
     *
     * @throws IllegalArgumentException if the config does not specify which tokens to accept
     */
    public static TokenRequirements of(PortConfig port) {
        List<String> audiences = port.texts(PREFIX + "expected.audience").stream()
                .filter(name -> !name.isBlank())
                .toList();
        Optional<String> issuer = port.text(PREFIX + "expected.issuer").filter(name -> !name.isBlank());
        require(port, !audiences.isEmpty(), "audience", "the required value of the aud claim");
        require(port, issuer.isPresent(), "issuer", "the required value of the iss claim");
        return new TokenRequirements(
                audiences,
                issuer,
                port.integer(PREFIX + "clock.skew.seconds"),
                port.text(PREFIX + "sub.claim.name").orElseThrow(),
                port.text(PREFIX + "scope.claim.name").orElseThrow(),
                port.text("oauth.groups.claim").orElseThrow());
    }

    private static void require(PortConfig port, boolean isSet, String what, String meaning) {
        if (!isSet && !port.flag(PREFIX + "allow.unverified." + what)) {
            throw new IllegalArgumentException(port.nameOf(PREFIX + "jwks.endpoint.url") + " requires " + PREFIX
                    + "expected." + what + ". Set it to " + meaning + ". To accept tokens with any value, set " + PREFIX
                    + "allow.unverified." + what + "=true.");
        }
    }
}
