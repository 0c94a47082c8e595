package io.millrace.filter;

import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The record under test: a view that is valid only during the call. Its buffers must not be modified or repositioned.
 */
public interface CandidateRecord {
    int partition();

    long offset();

    long timestampMs();

    @Nullable
    ByteBuffer key();

    @Nullable
    ByteBuffer value();

    /** Decodes the headers on each call, so that filters that ignore them pay nothing. */
    List<RecordHeader> headers();

    default FieldHistory keyHistory() {
        return FieldHistory.NONE;
    }

    default FieldHistory valueHistory() {
        return FieldHistory.NONE;
    }

    /**
     * Returns the value without making its JSON text, if that is faster and the text would have at most this size. Otherwise only
     * {@link #value} has it.
     */
    default Optional<JsonTokens.Value> valueTokens(int maxBytes) {
        return Optional.empty();
    }
}
