package io.millrace.log.record;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A record header, whose value may be null. Immutable as long as the value buffer's position and content are not
 * changed.
 */
public record RecordHeader(String key, @Nullable ByteBuffer value) {}
