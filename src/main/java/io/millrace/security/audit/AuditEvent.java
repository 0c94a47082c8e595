package io.millrace.security.audit;

/**
 * One entry of the audit log. Immutable.
 *
 * @param uid stays the same if the event is written twice
 * @param requestId the ID of the first request that the event covers; empty if there is none
 * @param basis a description of the deciding ACL; empty if authorization is disabled
 */
record AuditEvent(String uid, AuditedCaller who, AuditAction deed, String requestId, String basis, Span span) {
    AuditEvent {
        requestId = AuditAction.cut(requestId);
    }

    /**
     * The number of occurrences and their time range. Immutable.
     *
     * @param endMs the wall-clock time of the last occurrence
     */
    record Span(long count, long startMs, long endMs) {
        static Span once(long timeMs) {
            return new Span(1, timeMs, timeMs);
        }

        Span and(long timeMs) {
            return new Span(count + 1, startMs, timeMs);
        }
    }
}
