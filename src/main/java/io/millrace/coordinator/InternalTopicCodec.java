package io.millrace.coordinator;

/**
 * The codec of one internal topic, for tools that display its records. Each coordinator provides one as an extension.
 * Immutable.
 */
public record InternalTopicCodec(String topic, EventCodec<?> codec) {}
