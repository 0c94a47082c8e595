package io.millrace.security.access;

import java.util.List;

/**
 * Searches for any resource name on which an operation would be allowed. As in Kafka, only the operation as named in
 * the ACLs is considered; implied operations are not.
 */
record AllowedResourceSearch(AclSet rules, CallerPrincipals caller, Operation operation, ResourceKind kind) {
    boolean finds() {
        if (names(new ResourcePattern(kind, ResourcePattern.ANY, false), false)) {
            return false;
        }
        return rules.byPattern().keySet().stream()
                .anyMatch(pattern -> pattern.kind() == kind && names(pattern, true) && !isCovered(pattern));
    }

    /** Returns whether an ACL with exactly this pattern allows (or denies) the operation to the caller. */
    private boolean names(ResourcePattern pattern, boolean allows) {
        List<AclEntry> same = rules.of(pattern);
        return same.stream()
                .anyMatch(rule -> rule.allows() == allows
                        && (rule.operation() == operation || rule.operation() == Operation.ALL)
                        && rule.isFor(caller));
    }

    /** Returns whether everything that a pattern allows is denied by another pattern. */
    private boolean isCovered(ResourcePattern allowed) {
        if (allowed.isEverything()) {
            return false;
        }
        if (!allowed.prefixed() && names(allowed, false)) {
            return true;
        }
        for (int length = 1; length <= allowed.name().length(); length++) {
            if (names(new ResourcePattern(kind, allowed.name().substring(0, length), true), false)) {
                return true;
            }
        }
        return false;
    }
}
