package io.millrace.security.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * One try of a person to log in at an issuer (OpenID Connect, RFC 7636). The browser keeps the seed, out of which everything else follows,
 * so that any node can finish what another has begun. Immutable.
 */
public record LoginAttempt(Secret seed) {
    private static final int SEED_BYTES = 32;

    /** A new one, which nobody can guess. */
    public static LoginAttempt begin() {
        byte[] seed = new byte[SEED_BYTES];
        new SecureRandom().nextBytes(seed);
        return new LoginAttempt(Secret.of(base64(seed)));
    }

    /** What the issuer gives back to the browser: only who began the attempt has it. */
    public String state() {
        return derived("state");
    }

    /** What the token has to repeat, so that it is not one of another attempt. */
    public String nonce() {
        return derived("nonce");
    }

    /** What only this node tells the issuer, and not through the browser, when it asks for the token. */
    public Secret verifier() {
        return Secret.of(derived("verifier"));
    }

    /** By which the issuer knows the verifier again. */
    public String challenge() {
        return hash(verifier().reveal());
    }

    private String derived(String purpose) {
        return hash(purpose + " " + seed.reveal());
    }

    private static String hash(String text) {
        try {
            return base64(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("this JDK does not support SHA-256", impossible);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
