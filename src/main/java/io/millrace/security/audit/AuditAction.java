package io.millrace.security.audit;

/**
 * An action that a caller performed or attempted. Immutable. Equal actions can be aggregated.
 *
 * @param name the target's name; truncated if it is too long to be valid
 * @param detail a description of the change; never contains secrets or record data
 * @param before a description of the previous state; empty if unknown
 */
public record AuditAction(AuditedApi api, String name, String detail, String before, AuditOutcome outcome) {
    private static final int MAX_NAME = 256;
    private static final int MAX_DETAIL = 2_000;

    public AuditAction {
        name = truncate(name, MAX_NAME);
        detail = truncate(detail, MAX_DETAIL);
        before = truncate(before, MAX_DETAIL);
    }

    public AuditAction(AuditedApi api, String name, String detail, AuditOutcome outcome) {
        this(api, name, detail, "", outcome);
    }

    public AuditAction(AuditedApi api, String name, AuditOutcome outcome) {
        this(api, name, "", outcome);
    }

    static String truncate(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most) + "…";
    }

    static String truncate(String text) {
        return truncate(text, MAX_NAME);
    }
}
