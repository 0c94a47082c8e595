package io.millrace.security.audit;

import java.util.Locale;

/**
 * The permission that an ACL grants or denies, as represented in events. Immutable.
 *
 * @param permission ALLOW or DENY
 * @param kind the resource type
 * @param host {@code *} for all hosts
 */
public record Privilege(String permission, String operation, String kind, String name, boolean prefixed, String host) {
    private static final String ROLE = "Role:";

    /**
     * Returns a description such as {@code allow read on topic orders}. The Kafka protocol represents a role as an ACL
     * on a user of that name.
     */
    @Override
    public String toString() {
        if (kind.equals("USER") && name.startsWith(ROLE)) {
            return "role " + name.substring(ROLE.length());
        }
        return displayName(permission) + " " + displayName(operation) + " on " + displayName(kind) + " " + name
                + (prefixed ? "*" : "") + (host.equals("*") ? "" : " from " + host);
    }

    private static String displayName(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
