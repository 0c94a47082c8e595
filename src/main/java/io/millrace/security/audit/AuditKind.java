package io.millrace.security.audit;

import java.util.Locale;

/** An event category, as selected by {@code audit.events}. */
public enum AuditKind {
    /** Changes to topics, their configs and records, and committed offsets. */
    MANAGEMENT,
    /** Changes to users, ACLs, quotas and the cluster itself; broker startup and shutdown. */
    ADMIN,
    /** Authentication and logout. */
    AUTHENTICATE,
    PRODUCE,
    CONSUME,
    /** Reads of anything other than records. */
    DESCRIBE;

    /** Returns whether this category changes anything other than records. */
    public boolean isChange() {
        return this == MANAGEMENT || this == ADMIN;
    }

    /** Returns whether this category is high-volume, so that its events may be dropped when capacity runs out. */
    boolean isHighVolume() {
        return this == PRODUCE || this == CONSUME || this == DESCRIBE;
    }

    /** Returns the name used in the config. */
    String configName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
