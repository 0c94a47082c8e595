package io.millrace.security.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * One browser login attempt at an identity provider (OpenID Connect, RFC 7636). The browser stores the seed, from which
 * all other values are derived, so any broker can complete an attempt that another started. Immutable.
 */
public record LoginAttempt(Secret seed) {
    private static final int SEED_BYTES = 32;

    /** Starts an attempt with an unguessable seed. */
    public static LoginAttempt begin() {
        byte[] seed = new byte[SEED_BYTES];
        new SecureRandom().nextBytes(seed);
        return new LoginAttempt(Secret.of(base64(seed)));
    }

    /**
     * Returns the {@code state} parameter that the provider passes back to the browser. Only the initiator of the
     * attempt has it.
     */
    public String state() {
        return derived("state");
    }

    /** Returns the nonce that the token must echo, which binds the token to this attempt. */
    public String nonce() {
        return derived("nonce");
    }

    /**
     * Returns the PKCE code verifier, which the broker sends directly to the provider in the token request, never
     * through the browser.
     */
    public Secret verifier() {
        return Secret.of(derived("verifier"));
    }

    /** Returns the PKCE code challenge, against which the provider checks the verifier. */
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
