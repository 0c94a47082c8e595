package io.millrace.http.decoding;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A key or a value as it is to be shown. Immutable by convention: nobody moves or writes the buffer.
 *
 * @param shown JSON in UTF-8 where a schema describes the bytes; otherwise the bytes themselves
 * @param schema what named it, if anything did
 */
public record DecodedPayload(@Nullable ByteBuffer shown, Optional<SchemaNote> schema) {
    /** Whether the bytes name a schema that is missing, not visible to the reader, or does not match them. What is shown then has no reliable field names. */
    public boolean isUndecodable() {
        return schema.isPresent() && !isDecoded();
    }

    /** Whether a schema says what the bytes are. */
    public boolean isDecoded() {
        return schema.isPresent() && schema.get().problem().isEmpty();
    }
}
