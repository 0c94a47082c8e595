package io.millrace.coordinator.group.event;

/** A protocol (client-side assignor) that a member supports, with its subscription for that protocol. Immutable. */
public record MemberProtocol(String name, OpaqueBytes metadata) {}
