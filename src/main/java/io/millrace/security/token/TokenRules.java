package io.millrace.security.token;

import io.millrace.config.PortConfig;
import java.util.List;
import java.util.Optional;

/**
 * What a token has to say to count. Immutable.
 *
 * @param audiences one of which it must be for; empty: anybody
 * @param issuer empty: whoever has signed it
 * @param nameClaim claim with the name of the user
 * @param groupsClaim claim with the user's groups; empty: none are looked at
 * @param nonce what the token has to repeat, where it is for one login of a person
 */
public record TokenRules(
        List<String> audiences,
        Optional<String> issuer,
        int clockSkewSeconds,
        String nameClaim,
        String scopeClaim,
        String groupsClaim,
        Optional<String> nonce) {
    private static final String PREFIX = "sasl.oauthbearer.";

    public TokenRules {
        audiences = List.copyOf(audiences);
    }

    /** Rules for tokens that count until they end. */
    public TokenRules(
            List<String> audiences,
            Optional<String> issuer,
            int clockSkewSeconds,
            String nameClaim,
            String scopeClaim,
            String groupsClaim) {
        this(audiences, issuer, clockSkewSeconds, nameClaim, scopeClaim, groupsClaim, Optional.empty());
    }

    /**
     * The same for the ID token of one login.
     *
     * @param clientId whom it must be for
     */
    public TokenRules ofLogin(String clientId, String once) {
        return new TokenRules(
                List.of(clientId), issuer, clockSkewSeconds, nameClaim, scopeClaim, groupsClaim, Optional.of(once));
    }

    /**
     * Reads the settings of a port.
     *
     * @throws IllegalArgumentException with a sentence when they leave open whose tokens count
     */
    public static TokenRules of(PortConfig port) {
        List<String> audiences = port.texts(PREFIX + "expected.audience").stream()
                .filter(name -> !name.isBlank())
                .toList();
        Optional<String> issuer = port.text(PREFIX + "expected.issuer").filter(name -> !name.isBlank());
        require(port, !audiences.isEmpty(), "audience", "the required value of the aud claim");
        require(port, issuer.isPresent(), "issuer", "the required value of the iss claim");
        return new TokenRules(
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
