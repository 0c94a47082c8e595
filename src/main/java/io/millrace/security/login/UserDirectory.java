package io.millrace.security.login;

import io.millrace.common.Secret;
import java.util.List;
import java.util.Optional;

/** Looks up the users that can authenticate. Thread-safe. Results may change between calls. */
public interface UserDirectory {
    /** Returns a user's valid credentials for a mechanism, the current one first. They have the same salt. */
    List<ScramCredential> credentials(String user, ScramMechanism mechanism);

    /** Returns the credentials that a plaintext password is verified against, one for each valid password. */
    List<ScramCredential> plainCredentials(String user);

    /** Returns the user's plaintext password from the config, if any. */
    Optional<Secret> password(String user);

    /** Returns whether the user can authenticate with a password. */
    default boolean hasPassword(String user) {
        return password(user).isPresent() || !plainCredentials(user).isEmpty();
    }

    /**
     * Returns a decoy credential for a user who does not exist or has no credential for this mechanism. It is stable
     * per name and resembles real credentials, which prevents user enumeration.
     */
    ScramCredential decoyCredential(String user, ScramMechanism mechanism);

    /**
     * Returns the decoy against which the plaintext password of a nonexistent user is verified, so that verification
     * takes as long as for a real user.
     */
    ScramCredential decoyCredential(String user);
}
