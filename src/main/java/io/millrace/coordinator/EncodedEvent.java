package io.millrace.coordinator;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The record key and value of an event. The buffers are read-only and at position 0. Immutable.
 *
 * @param value null for a tombstone
 */
public record EncodedEvent(ByteBuffer key, @Nullable ByteBuffer value) {}
