package io.millrace.http.user;

import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Roles;
import io.millrace.security.login.Users;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The principals known to the cluster: its users, and any others named in ACLs, such as certificate subjects.
 * Immutable.
 *
 * @param users queried on each use
 * @param open the ports that accept unauthenticated clients
 * @param protocol the security protocol of an authenticated listener, such as {@code SASL_SSL}; empty if there is none
 */
record KnownPrincipals(Supplier<Users> users, List<String> open, Optional<String> protocol) {
    KnownPrincipals {
        open = List.copyOf(open);
    }

    static String principal(String user) {
        return "User:" + user;
    }

    /** Returns the known principals under these ACLs. */
    Set<String> principals(AclSet rules) {
        Set<String> principals = new TreeSet<>();
        users.get().credentials().keySet().forEach(user -> principals.add(principal(user)));
        rules.byPattern().values().forEach(same -> same.forEach(rule -> principals.add(rule.principal())));
        principals.remove(AclEntry.WILDCARD_PRINCIPAL);
        principals.removeIf(Roles::isRole);
        rules.roles().members().values().forEach(principals::addAll);
        if (!open.isEmpty()) {
            principals.add(Caller.ANONYMOUS);
        }
        return principals;
    }
}
