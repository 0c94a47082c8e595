package io.millrace.common.config.topic;

import java.util.Arrays;
import java.util.List;

/**
 * The configs that make a topic's retention wait for groups. Immutable.
 *
 * @param maxBytes the most expired data that one partition keeps for them
 */
public record HoldSettings(List<String> groups, long maxBytes) {
    public static final String GROUPS_KEY = "retention.hold.groups";
    public static final String MAX_BYTES_KEY = "retention.hold.max.bytes";
    public static final int MAX_GROUPS = 32;
    public static final long DEFAULT_MAX_BYTES = 10L << 30;

    /** The value of {@link #MAX_BYTES_KEY} with which only free disk space limits a hold. */
    public static final String UNLIMITED = Long.toString(Long.MAX_VALUE);

    public HoldSettings {
        groups = List.copyOf(groups);
    }

    /** Returns the groups in a value of {@link #GROUPS_KEY}. */
    public static List<String> groupsIn(String value) {
        return Arrays.stream(value.split(",", -1))
                .map(String::trim)
                .filter(group -> !group.isEmpty())
                .toList();
    }

    public boolean enabled() {
        return !groups.isEmpty();
    }

    /** Returns whether the other settings can hold records that these do not. */
    public boolean holdsLessThan(HoldSettings other) {
        return other.enabled() && (maxBytes < other.maxBytes || !groups.containsAll(other.groups));
    }
}
