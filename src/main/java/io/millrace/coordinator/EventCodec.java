package io.millrace.coordinator;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serializes events to record keys and values, and deserializes them. Stateless. */
public interface EventCodec<E> {
    /** Returns the kind of batch that the event is appended in. */
    default Framing framing(E event) {
        return Framing.PLAIN;
    }

    /** Encodes an event as a record. Not called for an event that ends a transaction. */
    EncodedEvent encode(E event);

    /**
     * Decodes a record. The buffers are not retained.
     *
     * @param value null for a tombstone
     * @return empty for an unknown record type that may be skipped
     * @throws IllegalArgumentException if the bytes are malformed for their version, or the version is newer than
     *     supported
     */
    Optional<E> decode(ByteBuffer key, @Nullable ByteBuffer value);

    /** Describes what users lose because records with this key are skipped. Normally empty. */
    default Optional<String> describeSkipped(ByteBuffer key) {
        return Optional.empty();
    }

    /**
     * Like {@link #decode}, for a record of a possibly open transaction. Empty for non-transactional state machines.
     */
    default Optional<E> decode(Framing.InTransaction transaction, ByteBuffer key, @Nullable ByteBuffer value) {
        return Optional.empty();
    }

    /** Returns the event for a transaction marker. Empty for non-transactional state machines. */
    default Optional<E> decode(Framing.EndOfTransaction end) {
        return Optional.empty();
    }
}
