package io.millrace.coordinator.group.common;

import java.util.Locale;

/**
 * The values of {@code group.consumer.migration.policy}, which controls whether a non-empty group may change its
 * protocol.
 */
public enum MigrationPolicy {
    /** Both upgrade and downgrade are allowed. */
    BIDIRECTIONAL(true, true),

    /** A classic group may become a consumer group. */
    UPGRADE(true, false),

    /** A consumer group may become a classic group. */
    DOWNGRADE(false, true),

    /** Only groups without members change their protocol. */
    DISABLED(false, false);

    private final boolean allowsUpgrade;
    private final boolean allowsDowngrade;

    MigrationPolicy(boolean allowsUpgrade, boolean allowsDowngrade) {
        this.allowsUpgrade = allowsUpgrade;
        this.allowsDowngrade = allowsDowngrade;
    }

    /** Parses a config value. */
    public static MigrationPolicy of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    public boolean allowsUpgrade() {
        return allowsUpgrade;
    }

    public boolean allowsDowngrade() {
        return allowsDowngrade;
    }
}
