package io.millrace.http.decoding;

import io.millrace.filter.FieldHistory;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A record key or value prepared for display. Immutable by convention: the buffer's position and contents are never
 * changed.
 *
 * @param shown UTF-8 JSON if a schema describes the bytes; otherwise the raw bytes
 * @param schema the schema that the payload refers to, if any
 * @param history the fields in all versions of that schema; confined to the reader
 */
public record DecodedPayload(@Nullable ByteBuffer shown, Optional<PayloadSchema> schema, FieldHistory history) {
    public DecodedPayload(@Nullable ByteBuffer shown, Optional<PayloadSchema> schema) {
        this(shown, schema, FieldHistory.NONE);
    }

    /** Whether the bytes name a schema that is missing, not visible to the reader, or does not match them. What is shown then has no reliable field names. */
    public boolean isUndecodable() {
        return schema.isPresent() && !isDecoded();
    }

    /** Returns whether the bytes were decoded with a schema. */
    public boolean isDecoded() {
        return schema.isPresent() && schema.get().problem().isEmpty();
    }
}
