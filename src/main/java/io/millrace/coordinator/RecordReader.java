package io.millrace.coordinator;

import io.millrace.common.TopicId;
import io.millrace.common.Varint;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * Reads Kafka's field encodings from a record; the inverse of {@link RecordWriter}. Lengths are validated against the
 * remaining bytes before anything is allocated. Confined to one record.
 */
public final class RecordReader {
    private final ByteBuffer bytes;
    private boolean flexible;

    /** Creates a reader that starts at the buffer's position and does not modify it. */
    public RecordReader(ByteBuffer bytes) {
        this.bytes = bytes.duplicate();
    }

    /** Sets whether the following fields use the flexible encoding. */
    public RecordReader flexible(boolean nowFlexible) {
        flexible = nowFlexible;
        return this;
    }

    /**
     * Validates a version.
     *
     * @throws IllegalArgumentException if the version is not supported
     */
    public RecordReader checkVersion(int version, int newest) {
        if (version < 0 || version > newest) {
            throw new IllegalArgumentException(
                    "unsupported version " + version + " (the highest supported version is " + newest + ")");
        }
        return this;
    }

    public int readByte() {
        return take(1).get();
    }

    public short readShort() {
        return take(Short.BYTES).getShort();
    }

    public int readInt() {
        return take(Integer.BYTES).getInt();
    }

    public long readLong() {
        return take(Long.BYTES).getLong();
    }

    public TopicId readTopicId() {
        return new TopicId(readLong(), readLong());
    }

    public String readString() {
        return readOptionalString().orElseGet(() -> {
            throw malformed("a non-nullable string is null");
        });
    }

    public Optional<String> readOptionalString() {
        int length = flexible ? readUnsignedVarint() - 1 : readShort();
        if (length < 0) {
            return Optional.empty();
        }
        byte[] utf8 = new byte[checked(length)];
        bytes.get(utf8);
        return Optional.of(new String(utf8, StandardCharsets.UTF_8));
    }

    public byte[] readBytes() {
        byte[] value = new byte[checked(readCount())];
        bytes.get(value);
        return value;
    }

    public <T> List<T> readArray(Function<RecordReader, T> read) {
        return readElements(checked(readCount()), read);
    }

    /** Like {@link #readArray}, but returns an empty list for a null array. */
    public <T> List<T> readNullableArray(Function<RecordReader, T> read) {
        int count = readCount();
        return count < 0 ? List.of() : readElements(checked(count), read);
    }

    private <T> List<T> readElements(int count, Function<RecordReader, T> read) {
        List<T> elements = new ArrayList<>(count);
        for (int element = 0; element < count; element++) {
            elements.add(read.apply(this));
        }
        return elements;
    }

    /** Ends a structure; tagged fields are skipped. */
    public void end() {
        endEachTagged(_ -> {});
    }

    /** Ends a structure, reading tagged field 0 and skipping the others. */
    public <T> Optional<T> endTagged(Function<RecordReader, T> read) {
        List<T> found = new ArrayList<>(1);
        endEachTagged(tag -> {
            if (tag == 0) {
                found.add(read.apply(this));
            }
        });
        return found.stream().findFirst();
    }

    /** Ends a structure. {@code read} is called with each tag and may read the field. */
    public void endEachTagged(IntConsumer read) {
        int count = flexible ? checked(readUnsignedVarint()) : 0;
        for (int field = 0; field < count; field++) {
            int tag = readUnsignedVarint();
            int sizeBytes = checked(readUnsignedVarint());
            int endPosition = bytes.position() + sizeBytes;
            read.accept(tag);
            bytes.position(endPosition);
        }
    }

    private int readCount() {
        return flexible ? readUnsignedVarint() - 1 : readInt();
    }

    private int readUnsignedVarint() {
        try {
            return (int) Varint.readUnsigned(bytes, Varint.MAX_INT_BYTES);
        } catch (BufferUnderflowException | IllegalArgumentException unterminated) {
            throw malformed("a varint length is not terminated");
        }
    }

    private ByteBuffer take(int count) {
        checked(count);
        return bytes;
    }

    private int checked(int count) {
        if (count < 0 || count > bytes.remaining()) {
            throw malformed("the declared length is " + count + " bytes or elements, but only " + bytes.remaining()
                    + " bytes remain");
        }
        return count;
    }

    private static IllegalArgumentException malformed(String why) {
        return new IllegalArgumentException("malformed record: " + why);
    }
}
