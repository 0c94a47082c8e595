package io.millrace.security.token;

/** The result of validating a token. Immutable; never exposes the token. */
public sealed interface TokenValidationResult {
    /** The token is valid. */
    record Accepted(TokenOwner owner) implements TokenValidationResult {}

    /**
     * The token is invalid.
     *
     * @param user the user named in the token; empty if the name is unverified
     * @param reason for the broker log only; never sent to the client
     */
    record Rejected(String user, String reason) implements TokenValidationResult {
        private static final int MAX_LENGTH = 500;

        /** Both fields quote untrusted input of arbitrary length. */
        public Rejected {
            user = shortened(user);
            reason = shortened(reason);
        }

        private static String shortened(String text) {
            return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "…" : text;
        }
    }

    /**
     * The signing key is not in the provider's key set. It may be a new key.
     *
     * @param fallback the result if the provider has no such key
     */
    record UnknownKey(Rejected fallback) implements TokenValidationResult {}
}
