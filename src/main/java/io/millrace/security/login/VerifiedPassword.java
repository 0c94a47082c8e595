package io.millrace.security.login;

import java.util.Optional;

/**
 * The password that a client has proven to know. Immutable.
 *
 * @param credential the stored credential that it matched; empty for a password in the config, which cannot change
 */
public record VerifiedPassword(String user, Optional<ScramCredential> credential) {
    public VerifiedPassword(String user, ScramCredential credential) {
        this(user, Optional.of(credential));
    }
}
