package io.millrace.feature.schemas.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.schemas.type.ColumnBudget;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.JsonText;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape.Decimal;
import io.millrace.feature.schemas.type.Shape.Elements;
import io.millrace.feature.schemas.type.Shape.Entries;
import io.millrace.feature.schemas.type.Shape.Field;
import io.millrace.feature.schemas.type.Shape.Fields;
import io.millrace.feature.schemas.type.Shape.Primitive;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps a message type to columns. Recursive messages and those with dynamic content are stored as JSON. Confined to one
 * traversal of a schema.
 */
final class MessageShapes {
    /** Holds the largest unsigned 64-bit integer. */
    private static final Decimal UNSIGNED = new Decimal(20, 0);

    private static final long MICROS_IN_SECOND = 1_000_000;
    /** Leaves headroom for the nanos field. */
    private static final long MAX_SECONDS = Long.MAX_VALUE / MICROS_IN_SECOND - 3_000;

    private final FileDescriptor file;
    private final ColumnBudget budget = new ColumnBudget();

    /** The types that enclose the current one. */
    private final Deque<Descriptor> path = new ArrayDeque<>();

    MessageShapes(FileDescriptor file) {
        this.file = file;
    }

    MessagePart message(Descriptor type) throws SchemaMismatchException {
        if (type.getFullName().equals("google.protobuf.Timestamp")) {
            return new MessagePart(Primitive.INSTANT, MessageShapes::timestamp);
        }
        if (WellKnownWriter.WRAPPERS.contains(type.getFullName())) {
            FieldDescriptor wrapped = type.findFieldByNumber(1);
            MessagePart part = single(wrapped);
            return new MessagePart(
                    part.shape(),
                    (value, cell, level) -> part.reader().read(((Message) value).getField(wrapped), cell, level));
        }
        if (WellKnownWriter.hasOwnJson(type.getFullName())
                || type.getFields().isEmpty()
                || path.contains(type)
                || path.size() >= ColumnBudget.MAX_DEPTH) {
            return new MessagePart(Primitive.TEXT, this::json);
        }
        path.addLast(type);
        MessagePart part = fields(type);
        path.removeLast();
        return part;
    }

    private MessagePart fields(Descriptor type) throws SchemaMismatchException {
        List<FieldDescriptor> descriptors = type.getFields();
        List<Field> fields = new ArrayList<>(descriptors.size());
        List<MessagePart.Reader> readers = new ArrayList<>(descriptors.size());
        for (FieldDescriptor field : descriptors) {
            MessagePart part = field(field);
            readers.add(part.reader());
            String number = field.getNumber() + " of " + type.getFullName();
            fields.add(new Field(field.getName(), number, List.of(), part.shape()));
        }
        return new MessagePart(new Fields(fields), (value, cell, level) -> {
            Message message = (Message) value;
            cell.beginStruct(level);
            for (int index = 0; index < descriptors.size(); index++) {
                FieldDescriptor field = descriptors.get(index);
                Cell place = cell.field(index);
                if (!field.isRepeated() && field.hasPresence() && !message.hasField(field)) {
                    place.putNull(level);
                    continue;
                }
                try {
                    readers.get(index).read(message.getField(field), place, level);
                } catch (SchemaMismatchException misfit) {
                    throw misfit.inField(field.getName());
                }
            }
        });
    }

    private MessagePart field(FieldDescriptor field) throws SchemaMismatchException {
        budget.addColumn();
        if (field.isMapField()) {
            return map(field);
        }
        MessagePart part = single(field);
        if (!field.isRepeated()) {
            return part;
        }
        return new MessagePart(new Elements(part.shape()), (value, cell, level) -> {
            int elementLevel = level;
            for (Object element : (List<?>) value) {
                part.reader().read(element, cell.element(), elementLevel);
                elementLevel = cell.elementLevel();
            }
            if (((List<?>) value).isEmpty()) {
                cell.putEmpty(level);
            }
        });
    }

    private MessagePart map(FieldDescriptor field) throws SchemaMismatchException {
        FieldDescriptor keyField = field.getMessageType().findFieldByNumber(1);
        FieldDescriptor valueField = field.getMessageType().findFieldByNumber(2);
        MessagePart keys = single(keyField);
        MessagePart values = single(valueField);
        return new MessagePart(new Entries(keys.shape(), values.shape()), (value, cell, level) -> {
            Map<Object, Object> entries = new LinkedHashMap<>(); // For duplicate keys, the last entry wins.
            for (Object each : (List<?>) value) {
                entries.put(((Message) each).getField(keyField), ((Message) each).getField(valueField));
            }
            int elementLevel = level;
            for (Map.Entry<Object, Object> entry : entries.entrySet()) {
                keys.reader().read(entry.getKey(), cell.key(), elementLevel);
                values.reader().read(entry.getValue(), cell.element(), elementLevel);
                elementLevel = cell.elementLevel();
            }
            if (entries.isEmpty()) {
                cell.putEmpty(level);
            }
        });
    }

    private MessagePart single(FieldDescriptor field) throws SchemaMismatchException {
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 ->
                new MessagePart(Primitive.INT, (value, cell, level) -> cell.put(level, (long) (Integer) value));
            case UINT32, FIXED32 ->
                new MessagePart(
                        Primitive.LONG,
                        (value, cell, level) -> cell.put(level, Integer.toUnsignedLong((Integer) value)));
            case INT64, SINT64, SFIXED64 ->
                new MessagePart(Primitive.LONG, (value, cell, level) -> cell.put(level, (long) (Long) value));
            case UINT64, FIXED64 ->
                new MessagePart(UNSIGNED, (value, cell, level) -> unsigned((Long) value, cell, level));
            case FLOAT ->
                new MessagePart(Primitive.FLOAT, (value, cell, level) -> cell.put(level, (double) (Float) value));
            case DOUBLE ->
                new MessagePart(Primitive.DOUBLE, (value, cell, level) -> cell.put(level, (double) (Double) value));
            case BOOL ->
                new MessagePart(Primitive.BOOLEAN, (value, cell, level) -> cell.put(level, (boolean) (Boolean) value));
            case STRING ->
                new MessagePart(Primitive.TEXT, (value, cell, level) -> cell.put(level, text((String) value)));
            case BYTES ->
                new MessagePart(
                        Primitive.BYTES, (value, cell, level) -> cell.put(level, ((ByteString) value).toByteArray()));
            case ENUM ->
                new MessagePart(
                        Primitive.TEXT, (value, cell, level) -> cell.put(level, constant((EnumValueDescriptor) value)));
            case MESSAGE, GROUP -> message(field.getMessageType());
        };
    }

    private static byte[] text(String value) {
        return value.getBytes(StandardCharsets.UTF_8);
    }

    private static void unsigned(long value, Cell cell, int level) {
        if (value >= 0) {
            cell.put(level, value);
        } else {
            cell.put(level, new BigInteger(Long.toUnsignedString(value)).toByteArray());
        }
    }

    /** An enum value that only the writer's schema defines is stored as its number. */
    private static byte[] constant(EnumValueDescriptor value) {
        return text(value.getIndex() < 0 ? Integer.toString(value.getNumber()) : value.getName());
    }

    private static void timestamp(Object value, Cell cell, int level) throws SchemaMismatchException {
        Message message = (Message) value;
        long seconds = number(message, 1);
        if (seconds > MAX_SECONDS || seconds < -MAX_SECONDS) {
            throw SchemaMismatchException.timestampOutOfRange();
        }
        cell.put(level, seconds * MICROS_IN_SECOND + Math.floorDiv(number(message, 2), 1_000));
    }

    private static long number(Message message, int field) {
        return ((Number) message.getField(message.getDescriptorForType().findFieldByNumber(field))).longValue();
    }

    private void json(Object value, Cell cell, int level) throws SchemaMismatchException {
        try {
            JsonText text = new JsonText();
            new MessageJsonWriter(text.generator(), JsonForm.PLAIN, file).write((Message) value);
            cell.put(level, text(text.complete()));
        } catch (IOException tooLong) {
            throw new SchemaMismatchException(String.valueOf(tooLong.getMessage()));
        }
    }
}
