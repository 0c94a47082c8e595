package io.millrace.log.record;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A transaction marker as stored in the log. Immutable.
 *
 * <p>Field sizes in bytes. Key: version 2, type 2 (0 abort, 1 commit). Value: version 2, coordinator epoch 4.
 */
public record ControlRecord(Type type, int coordinatorEpoch) {
    private static final int KEY_BYTES = 4;
    private static final int VALUE_BYTES = 6;

    /** The transaction's outcome, with its ID on disk. */
    public enum Type {
        ABORT(0),
        COMMIT(1);

        private final short id;

        Type(int id) {
            this.id = (short) id;
        }
    }

    /** Returns empty for control records of other types or later versions, which are not transaction markers. */
    public static Optional<ControlRecord> parse(@Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        if (key == null || value == null || key.remaining() < KEY_BYTES || value.remaining() < VALUE_BYTES) {
            return Optional.empty();
        }
        short keyVersion = key.getShort(key.position());
        short type = key.getShort(key.position() + 2);
        short valueVersion = value.getShort(value.position());
        if (keyVersion < 0 || valueVersion < 0 || type < Type.ABORT.id || type > Type.COMMIT.id) {
            return Optional.empty();
        }
        return Optional.of(new ControlRecord(
                type == Type.COMMIT.id ? Type.COMMIT : Type.ABORT, value.getInt(value.position() + 2)));
    }

    /** Returns the transaction marker in a control batch, or empty for other control records or if compaction removed it. */
    public static Optional<ControlRecord> in(RecordBatch batch) throws CorruptRecordException {
        try (RecordReader reader = RecordReader.open(batch)) {
            return reader.next() ? parse(reader.key(), reader.value()) : Optional.empty();
        }
    }

    public ByteBuffer key() {
        return ByteBuffer.allocate(KEY_BYTES)
                .putShort((short) 0)
                .putShort(type.id)
                .flip();
    }

    public ByteBuffer value() {
        return ByteBuffer.allocate(VALUE_BYTES)
                .putShort((short) 0)
                .putInt(coordinatorEpoch)
                .flip();
    }
}
