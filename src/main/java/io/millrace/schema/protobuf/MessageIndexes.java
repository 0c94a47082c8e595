package io.millrace.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.millrace.schema.MisfitException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The way to a message in its file, as it stands in front of each record: how many steps there are, and the place of the message at
 * each, as numbers of variable length with the sign in the lowest bit. One step to the first message is a single 0. Stateless.
 */
final class MessageIndexes {
    private static final int MAX_STEPS = 50;
    private static final int MAX_VARINT_BYTES = 5;

    private MessageIndexes() {}

    /** Reads the way and leaves the buffer behind it. */
    static Descriptor read(FileDescriptor file, ByteBuffer bytes) throws MisfitException {
        int first = varint(bytes);
        // Clients in .NET once wrote them without a sign, so that a count is odd and looks negative.
        boolean hasSigns = (first & 1) == 0;
        int count = Math.max(1, number(first, hasSigns));
        if (count > MAX_STEPS) {
            throw new MisfitException("the record does not start with valid message indexes");
        }
        Descriptor message = null;
        for (int step = 0; step < count; step++) {
            int index = first == 0 ? 0 : number(varint(bytes), hasSigns);
            List<Descriptor> messages = message == null ? file.getMessageTypes() : message.getNestedTypes();
            if (index < 0 || index >= messages.size()) {
                throw new MisfitException("the record refers to message number " + (index + 1L) + " of "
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

    private static int varint(ByteBuffer bytes) throws MisfitException {
        int value = 0;
        for (int index = 0; index < MAX_VARINT_BYTES && bytes.hasRemaining(); index++) {
            byte next = bytes.get();
            value |= (next & 0x7f) << (7 * index);
            if (next >= 0) {
                return value;
            }
        }
        throw new MisfitException("unexpected end of data in the message indexes");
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
