package io.millrace.kafka.api.admin;

/**
 * A config resource exactly as a request names it. Two are equal only if the client sent the same values. Immutable.
 *
 * @param type the resource type code, which may be invalid
 */
record ResourceName(byte type, String name) {}
