package io.millrace.coordinator.group.common;

/**
 * Looks up the configs of streams groups, which each group can override. Read on every heartbeat, so a change applies
 * from the next one.
 */
@FunctionalInterface
public interface StreamsSettings {
    StreamsGroupConfig of(String groupId);
}
