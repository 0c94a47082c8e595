package io.millrace.coordinator.group.event;

/** A member's client ID and its address in Kafka's format, such as {@code /127.0.0.1}. Immutable. */
public record ClientIdentity(String clientId, String clientHost) {}
