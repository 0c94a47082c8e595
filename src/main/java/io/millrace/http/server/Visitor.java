package io.millrace.http.server;

import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The authenticated user of a request. Immutable.
 *
 * @param groups the groups that the identity provider assigned to the user
 * @param stands whether the authentication is still valid, for streams; if empty, it is valid for the lifetime of the
 *     connection
 */
record Visitor(String user, Set<String> groups, Optional<BooleanSupplier> stands) {
    Visitor {
        groups = Set.copyOf(groups);
    }

    Visitor(String user, Set<String> groups, BooleanSupplier stands) {
        this(user, groups, Optional.of(stands));
    }
}
