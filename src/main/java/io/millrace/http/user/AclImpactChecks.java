package io.millrace.http.user;

import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.Caller;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.Roles;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Enumerates the principal and pattern pairs that an ACL change may affect. It considers only what the ACLs name: the
 * principal of a changed ACL and, for a deny, everyone who is allowed something that it covers. Confined to its
 * request.
 */
final class AclImpactChecks {
    /**
     * The limit on checks, which take some ten milliseconds in total. One extra check signals that the limit was
     * exceeded.
     */
    static final int MAX = 20_000;

    private final AclSet before;
    private final AclSet after;
    private final Set<String> principals;
    private final Caller caller;
    private final Set<Check> checks = new LinkedHashSet<>();

    /** A check of a principal's permissions on a resource pattern. */
    record Check(Caller caller, ResourcePattern pattern) {}

    /**
     * Creates an empty set of checks.
     *
     * @param principals all principals that a wildcard ACL may apply to
     * @param caller the principal that makes the change
     */
    AclImpactChecks(AclSet before, AclSet after, Set<String> principals, Caller caller) {
        this.before = before;
        this.after = after;
        this.principals = principals;
        this.caller = caller;
    }

    /**
     * Returns the checks for a set of added and removed ACLs.
     *
     * @param concernsAll whether even principals that no ACL names lose access to a pattern; a resource without ACLs
     *     may be open to everyone
     */
    Set<Check> checksFor(Collection<AclEntry> changed, Predicate<ResourcePattern> concernsAll) {
        for (AclEntry rule : changed) {
            if (checks.size() > MAX) {
                return checks;
            }
            Set<String> named = concernsAll.test(rule.pattern()) ? principals : named(rule.principal());
            named.forEach(principal -> addCheck(principal, rule));
            if (!rule.allows() && isWide(rule.pattern())) {
                addCoveredChecks(rule, named);
            }
        }
        return checks;
    }

    /** Returns all principals that an ACL's principal matches. */
    private Set<String> named(String principal) {
        if (principal.equals(AclEntry.WILDCARD_PRINCIPAL)) {
            return Collections.unmodifiableSet(principals);
        }
        if (!Roles.isRole(principal)) {
            return Set.of(principal);
        }
        Set<String> members = new TreeSet<>();
        for (AclSet rules : List.of(before, after)) {
            for (Map.Entry<String, Set<String>> role : rules.roles().members().entrySet()) {
                if (Roles.principal(role.getKey()).equals(principal)) {
                    members.addAll(role.getValue());
                }
            }
        }
        return Collections.unmodifiableSet(members);
    }

    private void addCoveredChecks(AclEntry denial, Set<String> denied) {
        before.byPattern().forEach((pattern, rules) -> {
            if (covers(denial.pattern(), pattern)) {
                rules.stream()
                        .filter(AclEntry::allows)
                        .forEach(rule -> named(rule.principal()).stream()
                                .filter(denied::contains)
                                .forEach(principal -> addCheck(principal, rule)));
            }
        });
    }

    private void addCheck(String principal, AclEntry rule) {
        Caller who = principal.equals(caller.principal()) ? caller : new Caller(principal, someHost(rule));
        if (checks.size() <= MAX) {
            checks.add(new Check(who, rule.pattern()));
        }
    }

    private static boolean isWide(ResourcePattern pattern) {
        return pattern.prefixed() || pattern.name().equals(ResourcePattern.WILDCARD);
    }

    private static boolean covers(ResourcePattern wide, ResourcePattern pattern) {
        return wide.kind() == pattern.kind()
                && (!wide.prefixed() || pattern.name().startsWith(wide.name()));
    }

    /** Returns a host address that the ACL matches. */
    private static String someHost(AclEntry rule) {
        return rule.host().equals(AclEntry.ANY_HOST) ? "" : rule.host().replaceFirst("/.*", "");
    }
}
