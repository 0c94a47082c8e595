package io.millrace.http.server;

import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The authenticated user of a request. Immutable.
 *
 * @param groups the groups that the identity provider assigned to the user
 * @param stillValid whether the authentication is still valid, for streams; if empty, it is valid for the lifetime of the
 *     connection
 */
record AuthenticatedUser(String user, Set<String> groups, Optional<BooleanSupplier> stillValid) {
    AuthenticatedUser {
        groups = Set.copyOf(groups);
    }

    AuthenticatedUser(String user, Set<String> groups, BooleanSupplier stillValid) {
        this(user, groups, Optional.of(stillValid));
    }
}
