package io.millrace.feature.schemas.type;

import io.millrace.log.record.SchemaTag;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A key or value together with its schema identifier. A view of the record's buffers, which must not be repositioned.
 *
 * @param tag the schema ID or GUID
 * @param headerIndexes the Protobuf message indexes if the tag is in a header; otherwise they are at the start of the
 *     payload
 * @param payload the bytes after the tag, or all bytes if the tag is in a header
 */
public record FramedPayload(SchemaTag tag, @Nullable ByteBuffer headerIndexes, ByteBuffer payload) {}
