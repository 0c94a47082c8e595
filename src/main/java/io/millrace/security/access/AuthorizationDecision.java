package io.millrace.security.access;

import java.util.List;

/**
 * An authorization decision and its reason. Immutable.
 *
 * @param acls the deciding ACLs or, if none decided, those that match the resource
 */
public record AuthorizationDecision(boolean allowed, Reason reason, List<AclEntry> acls) {
    public AuthorizationDecision {
        acls = List.copyOf(acls);
    }

    /** The reason for a decision. */
    public enum Reason {
        SUPER_USER,
        RULE,
        /** No ACL matches the resource. */
        NO_RULES,
        /** The resource has ACLs, but none matches this caller and operation. */
        NO_MATCH,
        /** The caller may write to a schedule topic, but not to its target. */
        SCHEDULE_TARGET,
        /** The ACLs allow the operation on an automatic DLQ, but the caller may not describe or read one of its sources. */
        DLQ_SOURCE
    }
}
