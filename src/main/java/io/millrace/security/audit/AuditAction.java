package io.millrace.security.audit;

/**
 * An action that a caller performed or attempted. Immutable. Equal actions are aggregated.
 *
 * @param name the target's name; truncated if it is too long to be valid
 * @param detail a description of the change; never contains secrets or record data
 * @param before a description of the previous state; empty if unknown
 */
public record AuditAction(AuditedApi api, String name, String detail, String before, AuditOutcome ending) {
    private static final int MAX_NAME = 256;
    private static final int MAX_DETAIL = 2_000;

    public AuditAction {
        name = cut(name, MAX_NAME);
        detail = cut(detail, MAX_DETAIL);
        before = cut(before, MAX_DETAIL);
    }

    public AuditAction(AuditedApi api, String name, String detail, AuditOutcome ending) {
        this(api, name, detail, "", ending);
    }

    public AuditAction(AuditedApi api, String name, AuditOutcome ending) {
        this(api, name, "", ending);
    }

    static String cut(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most) + "…";
    }

    static String cut(String text) {
        return cut(text, MAX_NAME);
    }
}
