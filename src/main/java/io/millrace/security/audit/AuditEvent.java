package io.millrace.security.audit;

/**
 * One entry of the audit log. Immutable.
 *
 * @param uid stays the same if the event is written twice
 * @param requestId the ID of the first request that the event covers; empty if there is none
 * @param authorizationReason a description of the deciding ACL; empty if authorization is disabled
 */
record AuditEvent(
        String uid,
        AuditedCaller caller,
        AuditAction action,
        String requestId,
        String authorizationReason,
        Occurrences span) {
    AuditEvent {
        requestId = AuditAction.truncate(requestId);
    }

    /**
     * The number of occurrences and their time range. Immutable.
     *
     * @param endMs the wall-clock time of the last occurrence
     */
    record Occurrences(long count, long startMs, long endMs) {
        static Occurrences once(long timeMs) {
            return new Occurrences(1, timeMs, timeMs);
        }

        Occurrences plus(long timeMs) {
            return new Occurrences(count + 1, startMs, timeMs);
        }
    }
}
