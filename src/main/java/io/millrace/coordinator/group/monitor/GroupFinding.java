package io.millrace.coordinator.group.monitor;

/** The result of one check of a group, for one kind of alert. Immutable. */
record GroupFinding(GroupAlert.Kind kind, Hysteresis.Level level, String message) {}
