package io.millrace.security.audit;

/**
 * The outcome of an action. Immutable.
 *
 * @param code the error code that the client receives; never the error message, which may quote data that must not be
 *     stored
 */
public record AuditOutcome(Result result, String code) {
    public static final AuditOutcome SUCCESS = new AuditOutcome(Result.DONE, "");

    /** The kind of outcome. */
    public enum Result {
        DONE,
        /** The action was authorized but failed. */
        FAILED,
        /** Authentication or authorization failed. */
        REFUSED
    }

    public static AuditOutcome failed(String code) {
        return new AuditOutcome(Result.FAILED, code);
    }

    public static AuditOutcome denied(String code) {
        return new AuditOutcome(Result.REFUSED, code);
    }

    public boolean isDenied() {
        return result == Result.REFUSED;
    }
}
