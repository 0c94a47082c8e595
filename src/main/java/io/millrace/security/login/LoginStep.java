package io.millrace.security.login;

import java.util.Optional;
import java.util.Set;

/** The server's response to one message of a SASL exchange. Strings are sent in {@link LoginExchange#charset}. Immutable. */
public sealed interface LoginStep {
    /** The exchange continues: the client must respond to this challenge. */
    record Challenge(String message) implements LoginStep {
        @Override
        public String toString() {
            return "Challenge[hidden]";
        }
    }

    /**
     * Authentication succeeded.
     *
     * @param groups the names of the user's groups, as reported by the authenticating party, such as an identity
     *     provider
     * @param lifetimeMs how long the authentication remains valid; 0 for no limit
     * @param token the ID of the delegation token that the client used instead of a password; normally empty
     * @param credential the stored credential that the client's password matched, if any
     * @param message the final server message
     */
    record Success(
            String user,
            Set<String> groups,
            long lifetimeMs,
            Optional<String> token,
            Optional<ScramCredential> credential,
            String message)
            implements LoginStep {
        public Success {
            groups = Set.copyOf(groups);
        }

        public Success(String user, Set<String> groups, long lifetimeMs, String message) {
            this(user, groups, lifetimeMs, Optional.empty(), Optional.empty(), message);
        }

        public Success(String user, Set<String> groups, String message) {
            this(user, groups, 0, message);
        }

        /** Creates the result for a user of the cluster, who has no groups. */
        public Success(VerifiedPassword password, String message) {
            this(password.user(), Set.of(), 0, Optional.empty(), password.credential(), message);
        }

        @Override
        public String toString() {
            return "Done[" + user + "]";
        }
    }

    /**
     * Authentication failed, and the mechanism has its own error message for that. The client responds to the message
     * and is then rejected, whatever it sends.
     */
    record ErrorChallenge(String message, Failure failure) implements LoginStep {}

    /**
     * The exchange cannot decide yet. Retry the same message after the next update.
     *
     * @param fallback the result if no update arrives
     */
    record Deferred(ErrorChallenge fallback) implements LoginStep {}

    /**
     * Authentication failed.
     *
     * @param reason for the broker log
     * @param isDisclosed whether the client is told the reason; normally not, because it may reveal which users exist
     */
    record Failure(String user, String reason, boolean isDisclosed) implements LoginStep {
        public Failure(String user, String reason) {
            this(user, reason, false);
        }

        public static Failure disclosed(String user, String reason) {
            return new Failure(user, reason, true);
        }
    }
}
