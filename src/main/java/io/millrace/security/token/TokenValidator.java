package io.millrace.security.token;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import io.millrace.security.token.TokenValidationResult.Accepted;
import io.millrace.security.token.TokenValidationResult.Refused;
import io.millrace.security.token.TokenValidationResult.UnknownKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.JoseException;

/**
 * Validates a JWT: it must be signed with one of the identity provider's keys, intended for this cluster, and within
 * its validity period. Takes about a millisecond. Stateless and thread-safe.
 *
 * <p>Key locations in the token are ignored. Only the configured provider is ever contacted.
 */
public final class TokenValidator {
    private static final int MAX_CHARS = 16 << 10;

    /** Asymmetric algorithms only: with a symmetric one, anyone who can verify tokens could also forge them. */
    private static final Set<String> ALGORITHMS =
            Set.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA");

    private static final AlgorithmConstraints PUBLIC_KEYS =
            new AlgorithmConstraints(ConstraintType.PERMIT, ALGORITHMS.toArray(String[]::new));

    private static final Refused FORGED = stranger("the token signature does not match the identity provider's key");
    /**
     * Some providers use a far-future expiry for "never". Clients hold the remaining lifetime in nanoseconds, which
     * overflow after 292 years.
     */
    private static final long CENTURY_SECONDS = 100L * 365 * 24 * 3600;

    private final TokenRequirements rules;
    private final Clock clock;

    public TokenValidator(TokenRequirements rules, Clock clock) {
        this.rules = rules;
        this.clock = clock;
    }

    /** Validates a token against the provider's keys. */
    public TokenValidationResult of(Secret token, KeySet keys) {
        if (token.reveal().length() > MAX_CHARS) {
            return stranger("the token is larger than 16 KB");
        }
        JsonWebSignature signed = new JsonWebSignature();
        try {
            signed.setCompactSerialization(token.reveal());
        } catch (JoseException noToken) {
            return stranger("the token is not a signed JWT");
        }
        String algorithm = String.valueOf(signed.getAlgorithmHeaderValue());
        if (!ALGORITHMS.contains(algorithm)) {
            return stranger("the token is signed with the unsupported algorithm " + algorithm);
        }
        List<JsonWebKey> candidates = keys.of(signed);
        if (candidates.isEmpty()) {
            return new UnknownKey(
                    stranger("the JWKS has no key " + signed.getKeyIdHeaderValue() + " for " + algorithm));
        }
        try {
            return owner(consumer(candidates).processToClaims(token.reveal()));
        } catch (InvalidJwtException invalid) {
            Refused refused = refused(invalid);
            // Some providers reuse the previous key ID for a new key, or set no key ID.
            return refused.equals(FORGED) ? new UnknownKey(refused) : refused;
        } catch (MalformedClaimException malformed) {
            return stranger("the token's claims are malformed");
        }
    }

    /** Returns whether a previously accepted token is still unexpired. */
    public boolean counts(TokenOwner owner) {
        return clock.nowMs() < owner.endMs();
    }

    private static Refused stranger(String reason) {
        return new Refused("", reason);
    }

    private JwtConsumer consumer(List<JsonWebKey> candidates) {
        JwksVerificationKeyResolver resolver = new JwksVerificationKeyResolver(candidates);
        resolver.setDisambiguateWithVerifySignature(true);
        JwtConsumerBuilder consumer = new JwtConsumerBuilder()
                .setVerificationKeyResolver(resolver)
                .setJwsAlgorithmConstraints(PUBLIC_KEYS)
                .setEvaluationTime(NumericDate.fromMilliseconds(clock.nowMs()))
                .setAllowedClockSkewInSeconds(rules.clockSkewSeconds())
                .setRequireExpirationTime()
                .setRequireIssuedAt();
        rules.issuer().ifPresent(consumer::setExpectedIssuer);
        return (rules.audiences().isEmpty()
                        ? consumer.setSkipDefaultAudienceValidation()
                        : consumer.setExpectedAudience(rules.audiences().toArray(String[]::new)))
                .build();
    }

    private TokenValidationResult owner(JwtClaims claims) throws MalformedClaimException {
        Optional<String> name = Claims.text(claims, rules.nameClaim());
        if (name.isEmpty()) {
            return stranger("the token has no user name in claim " + rules.nameClaim() + source(claims));
        }
        if (rules.nonce().isPresent() && !rules.nonce().equals(Claims.text(claims, "nonce"))) {
            return new Refused(
                    name.get(), "the token's nonce claim does not match this login attempt" + source(claims));
        }
        if (claims.getIssuedAt().getValue() < 0) {
            return new Refused(name.get(), "the token was issued before 1970" + source(claims));
        }
        if (!Claims.areScopes(claims.getClaimValue(rules.scopeClaim()))) {
            return new Refused(name.get(), "the token's scopes are not a list of distinct names" + source(claims));
        }
        long lastSecond = clock.nowMs() / 1000 + CENTURY_SECONDS;
        long endSeconds = Math.min(claims.getExpirationTime().getValue(), lastSecond) + rules.clockSkewSeconds();
        return new Accepted(new TokenOwner(
                name.get(), Claims.texts(claims, rules.groupsClaim()), trace(claims), endSeconds * 1000));
    }

    /** Returns the token's issuer and ID, if present: enough to find it in the provider's log, but not to use it. */
    private static String trace(JwtClaims claims) {
        return Stream.of("iss", "jti")
                .filter(claims::hasClaim)
                .map(name -> name + " " + claims.getClaimValue(name))
                .collect(Collectors.joining(", "));
    }

    private static String source(JwtClaims claims) {
        return " (" + trace(claims) + ")";
    }

    /** Uses our own messages, because the library's may quote all the claims of the token. */
    private Refused refused(InvalidJwtException invalid) {
        JwtClaims claims = invalid.getJwtContext().getJwtClaims();
        if (claims == null || invalid.hasErrorCode(ErrorCodes.SIGNATURE_INVALID)) {
            return FORGED;
        }
        int code = invalid.getErrorDetails().get(0).getErrorCode();
        String reason = switch (code) {
            case ErrorCodes.EXPIRED ->
                "the token has expired: exp is " + claims.getClaimValue("exp") + ", and the current time is "
                        + clock.nowMs() / 1000;
            case ErrorCodes.EXPIRATION_MISSING -> "the token has no expiration time (exp claim)";
            case ErrorCodes.ISSUED_AT_MISSING -> "the token has no issue time (iat claim)";
            case ErrorCodes.NOT_YET_VALID ->
                "the token is not yet valid: nbf is " + claims.getClaimValue("nbf") + ", and the current time is "
                        + clock.nowMs() / 1000;
            case ErrorCodes.AUDIENCE_MISSING, ErrorCodes.AUDIENCE_INVALID ->
                "the token's audience is " + claims.getClaimValue("aud") + ", expected "
                        + String.join(" or ", rules.audiences());
            case ErrorCodes.ISSUER_MISSING, ErrorCodes.ISSUER_INVALID ->
                "the token was not issued by " + rules.issuer().orElse("");
            default -> "the token's claims are malformed";
        };
        return new Refused(Claims.text(claims, rules.nameClaim()).orElse(""), reason + source(claims));
    }
}
