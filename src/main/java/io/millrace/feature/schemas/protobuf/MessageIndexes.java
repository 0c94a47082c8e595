package io.millrace.feature.schemas.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Reads and writes the message indexes that precede each Protobuf payload and locate its message type in the file: a
 * count, then the index at each nesting level, all as zigzag varints. The first message is abbreviated to a single 0.
 * Stateless.
 */
final class MessageIndexes {
    private static final int MAX_STEPS = 50;
    private static final int MAX_VARINT_BYTES = 5;

    private MessageIndexes() {}

    /** Reads the indexes and advances the buffer past them. */
    static Descriptor read(FileDescriptor file, ByteBuffer bytes) throws SchemaMismatchException {
        int first = varint(bytes);
        // Old .NET clients wrote plain varints, in which an odd count looks negative when decoded as zigzag.
        boolean hasSigns = (first & 1) == 0;
        int count = Math.max(1, number(first, hasSigns));
        if (count > MAX_STEPS) {
            throw new SchemaMismatchException("the record does not start with valid message indexes");
        }
        Descriptor message = null;
        for (int step = 0; step < count; step++) {
            int index = first == 0 ? 0 : number(varint(bytes), hasSigns);
            List<Descriptor> messages = message == null ? file.getMessageTypes() : message.getNestedTypes();
            if (index < 0 || index >= messages.size()) {
                throw new SchemaMismatchException("the record refers to message number " + (index + 1L) + " of "
                        + (message == null ? "the schema" : message.getFullName()) + ", which defines "
                        + messages.size());
            }
            message = messages.get(index);
        }
        if (message == null) {
            throw new IllegalStateException("empty message index list");
        }
        return message;
    }

    private static int number(int varint, boolean hasSign) {
        return hasSign ? (varint >>> 1) ^ -(varint & 1) : varint;
    }

    private static int varint(ByteBuffer bytes) throws SchemaMismatchException {
        int value = 0;
        for (int index = 0; index < MAX_VARINT_BYTES && bytes.hasRemaining(); index++) {
            byte next = bytes.get();
            value |= (next & 0x7f) << (7 * index);
            if (next >= 0) {
                return value;
            }
        }
        throw new SchemaMismatchException("unexpected end of data in the message indexes");
    }

    static byte[] write(Descriptor message) {
        Deque<Integer> steps = new ArrayDeque<>();
        for (Descriptor each = message; each != null; each = each.getContainingType()) {
            steps.addFirst(each.getIndex());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        if (steps.size() == 1 && steps.getFirst() == 0) {
            bytes.write(0);
        } else {
            write(bytes, steps.size());
            steps.forEach(step -> write(bytes, step));
        }
        return bytes.toByteArray();
    }

    private static void write(ByteArrayOutputStream bytes, int number) {
        int rest = number << 1;
        while (rest > 0x7f) {
            bytes.write(rest | 0x80);
            rest >>>= 7;
        }
        bytes.write(rest);
    }
}
