package io.millrace.security.access;

import java.util.List;

/**
 * Searches for any resource name on which an operation would be allowed. As in Kafka, only the operation as named in
 * the ACLs is considered; implied operations are not.
 */
record AllowedResourceSearch(AclSet acls, CallerPrincipals caller, Operation operation, ResourceKind kind) {
    boolean anyAllowed() {
        if (hasAcl(new ResourcePattern(kind, ResourcePattern.WILDCARD, false), false)) {
            return false;
        }
        return acls.byPattern().keySet().stream()
                .anyMatch(pattern -> pattern.kind() == kind && hasAcl(pattern, true) && !isFullyDenied(pattern));
    }

    /** Returns whether an ACL with exactly this pattern allows (or denies) the operation to the caller. */
    private boolean hasAcl(ResourcePattern pattern, boolean allows) {
        List<AclEntry> same = acls.of(pattern);
        return same.stream()
                .anyMatch(rule -> rule.allows() == allows
                        && (rule.operation() == operation || rule.operation() == Operation.ALL)
                        && rule.appliesTo(caller));
    }

    /** Returns whether everything that a pattern allows is denied by another pattern. */
    private boolean isFullyDenied(ResourcePattern allowed) {
        if (allowed.isWildcard()) {
            return false;
        }
        if (!allowed.prefixed() && hasAcl(allowed, false)) {
            return true;
        }
        for (int length = 1; length <= allowed.name().length(); length++) {
            if (hasAcl(new ResourcePattern(kind, allowed.name().substring(0, length), true), false)) {
                return true;
            }
        }
        return false;
    }
}
