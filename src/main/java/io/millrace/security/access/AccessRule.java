package io.millrace.security.access;

/**
 * Allows or refuses one operation to one principal. Immutable.
 *
 * @param principal as {@code type:name}, or {@link #EVERYBODY}
 * @param host an address, a range of addresses such as {@code 10.0.0.0/8}, or {@link #ANY_HOST}
 */
public record AccessRule(ResourcePattern pattern, String principal, String host, Operation operation, boolean allows) {
    public static final String EVERYBODY = "User:*";
    public static final String ANY_HOST = "*";

    /** Whether the rule is about a caller who is all of these. */
    boolean isFor(Identities caller) {
        return (caller.principals().contains(principal) || principal.equals(EVERYBODY))
                && (host.equals(ANY_HOST) || host.equals(caller.host()) || AddressRange.contains(host, caller.host()));
    }

    /** The operations that this rule decides, as bits. */
    int decides() {
        return allows ? operation.allowed() : operation.refused();
    }

    @Override
    public String toString() {
        return principal + (allows ? " is allowed to " : " is not allowed to ") + operation + " " + pattern
                + (host.equals(ANY_HOST) ? "" : " from " + host);
    }
}
