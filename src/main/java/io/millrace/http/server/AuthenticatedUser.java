package io.millrace.http.server;

import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.VerifiedPassword;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The authenticated user of a request. Immutable.
 *
 * @param groups the groups that the identity provider assigned to the user
 * @param stillValid whether the authentication is still valid, for streams; if empty, it is valid for the lifetime of the
 *     connection
 * @param credential the stored credential of the password that was used, if any
 */
record AuthenticatedUser(
        String user, Set<String> groups, Optional<BooleanSupplier> stillValid, Optional<ScramCredential> credential) {
    AuthenticatedUser {
        groups = Set.copyOf(groups);
    }

    AuthenticatedUser(String user, Set<String> groups, BooleanSupplier stillValid) {
        this(user, groups, Optional.of(stillValid), Optional.empty());
    }

    static AuthenticatedUser of(VerifiedPassword password, BooleanSupplier stillValid) {
        return new AuthenticatedUser(password.user(), Set.of(), Optional.of(stillValid), password.credential());
    }
}
