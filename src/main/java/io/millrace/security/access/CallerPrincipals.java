package io.millrace.security.access;

import java.util.HashSet;
import java.util.Set;

/**
 * All principals that a caller matches in ACLs: its own, its groups, and the roles of both. Immutable.
 *
 * @param principals each in the form {@code type:name}
 */
record CallerPrincipals(Set<String> principals, String host) {
    static final String GROUP = "Group:";

    CallerPrincipals {
        principals = Set.copyOf(principals);
    }

    static CallerPrincipals of(Caller caller, Roles roles) {
        Set<String> own = withoutRoles(caller);
        Set<String> all = new HashSet<>(own);
        all.addAll(roles.of(own));
        return new CallerPrincipals(all, caller.host());
    }

    /** Returns the caller's principals, excluding roles. */
    static Set<String> withoutRoles(Caller caller) {
        Set<String> principals = new HashSet<>();
        principals.add(caller.principal());
        caller.groups().forEach(group -> principals.add(GROUP + group));
        return principals;
    }

    /** Returns whether any of these principals is in the given set. */
    boolean intersects(Set<String> others) {
        return principals.stream().anyMatch(others::contains);
    }
}
