package io.millrace.feature.schemas.avro;

import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.schemas.type.ColumnBudget;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape.Elements;
import io.millrace.feature.schemas.type.Shape.Entries;
import io.millrace.feature.schemas.type.Shape.Field;
import io.millrace.feature.schemas.type.Shape.Fields;
import io.millrace.feature.schemas.type.Shape.Primitive;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.Schema;

/**
 * Maps an Avro schema to columns. Recursive types, and types without a matching column type, become strings. Confined
 * to one traversal of a schema.
 */
final class AvroShapes {
    private final ColumnBudget budget = new ColumnBudget();

    /** The types that enclose the current one. */
    private final Deque<Schema> path = new ArrayDeque<>();

    AvroPart part(Schema schema) throws SchemaMismatchException {
        if (schema.getType() != Schema.Type.UNION) {
            budget.addColumn();
        }
        return switch (schema.getType()) {
            case NULL -> new AvroPart(Primitive.TEXT, (input, cell, level) -> cell.putNull(level));
            case BOOLEAN ->
                new AvroPart(Primitive.BOOLEAN, (input, cell, level) -> cell.put(level, input.readBoolean()));
            case INT, LONG -> AvroNumbers.part(schema);
            case FLOAT ->
                new AvroPart(Primitive.FLOAT, (input, cell, level) -> cell.put(level, (double) input.readFloat()));
            case DOUBLE -> new AvroPart(Primitive.DOUBLE, (input, cell, level) -> cell.put(level, input.readDouble()));
            case STRING -> new AvroPart(Primitive.TEXT, (input, cell, level) -> cell.put(level, input.readBytes()));
            case BYTES, FIXED -> AvroNumbers.bytes(schema);
            case ENUM -> enumPart(schema);
            case ARRAY, MAP, UNION, RECORD -> nestedPart(schema);
        };
    }

    private static AvroPart enumPart(Schema schema) {
        List<byte[]> symbols = schema.getEnumSymbols().stream()
                .map(symbol -> symbol.getBytes(StandardCharsets.UTF_8))
                .toList();
        return new AvroPart(Primitive.TEXT, (input, cell, level) -> {
            int index = index(input, symbols.size(), "enum " + schema.getFullName());
            cell.put(level, symbols.get(index));
        });
    }

    private static int index(AvroInput input, int count, String of) throws SchemaMismatchException {
        long index = input.readLong();
        if (index < 0 || index >= count) {
            throw new SchemaMismatchException("index " + index + " is out of range for " + of + " of size " + count);
        }
        return (int) index;
    }

    private AvroPart nestedPart(Schema schema) throws SchemaMismatchException {
        List<Schema> values = schema.getType() == Schema.Type.UNION
                ? schema.getTypes().stream()
                        .filter(branch -> branch.getType() != Schema.Type.NULL)
                        .toList()
                : List.of();
        if (values.size() == 1) {
            return optional(schema, part(values.get(0)));
        }
        boolean isRecord = schema.getType() == Schema.Type.RECORD;
        boolean isEmpty = isRecord && schema.getFields().isEmpty();
        if (isEmpty || path.size() >= ColumnBudget.MAX_DEPTH || (isRecord && isOpen(schema))) {
            return AvroNumbers.json(schema);
        }
        path.addLast(schema);
        AvroPart part = switch (schema.getType()) {
            case ARRAY -> {
                AvroPart element = part(schema.getElementType());
                yield new AvroPart(new Elements(element.shape()), new AvroBlocks(element.reader(), false));
            }
            case MAP -> {
                AvroPart value = part(schema.getValueType());
                yield new AvroPart(new Entries(Primitive.TEXT, value.shape()), new AvroBlocks(value.reader(), true));
            }
            case UNION -> values.isEmpty() ? optional(schema, part(Schema.create(Schema.Type.NULL))) : union(schema);
            default -> record(schema);
        };
        path.removeLast();
        return part;
    }

    @SuppressWarnings("ReferenceEquality") // Schema.equals is a deep comparison.
    private boolean isOpen(Schema schema) {
        return path.stream().anyMatch(open -> open == schema);
    }

    /** A union of null and one other type maps to that type, because every column is nullable. */
    private static AvroPart optional(Schema union, AvroPart part) {
        int count = union.getTypes().size();
        boolean[] isNull = new boolean[count];
        for (int index = 0; index < count; index++) {
            isNull[index] = union.getTypes().get(index).getType() == Schema.Type.NULL;
        }
        AvroPart.Reader reader = part.reader();
        return new AvroPart(part.shape(), (input, cell, level) -> {
            if (isNull[index(input, count, "a union")]) {
                cell.putNull(level);
            } else {
                reader.read(input, cell, level);
            }
        });
    }

    private AvroPart record(Schema schema) throws SchemaMismatchException {
        int count = schema.getFields().size();
        List<Field> fields = new ArrayList<>(count);
        AvroPart.Reader[] readers = new AvroPart.Reader[count];
        String[] names = new String[count];
        for (Schema.Field field : schema.getFields()) {
            AvroPart part = part(field.schema());
            readers[field.pos()] = part.reader();
            names[field.pos()] = field.name();
            fields.add(new Field(field.name(), "", List.copyOf(field.aliases()), part.shape()));
        }
        return new AvroPart(new Fields(fields), (input, cell, level) -> {
            cell.beginStruct(level);
            for (int index = 0; index < readers.length; index++) {
                try {
                    readers[index].read(input, cell.field(index), level);
                } catch (SchemaMismatchException misfit) {
                    throw misfit.inField(names[index]);
                }
            }
        });
    }

    /** A union of several types maps to a struct with one field per branch, of which one is set. */
    private AvroPart union(Schema schema) throws SchemaMismatchException {
        List<Schema> branches = schema.getTypes();
        List<Field> fields = new ArrayList<>();
        AvroPart.Reader[] readers = new AvroPart.Reader[branches.size()];
        int[] places = new int[branches.size()];
        Set<String> names = new HashSet<>();
        for (int index = 0; index < branches.size(); index++) {
            Schema branch = branches.get(index);
            places[index] = -1;
            if (branch.getType() != Schema.Type.NULL) {
                AvroPart part = part(branch);
                readers[index] = part.reader();
                places[index] = fields.size();
                String name = names.add(branch.getName())
                        ? branch.getName()
                        : branch.getFullName().replace('.', '_');
                fields.add(Field.named(name, part.shape()));
            }
        }
        int fieldCount = fields.size();
        return new AvroPart(new Fields(fields), (input, cell, level) -> {
            int index = index(input, readers.length, "a union");
            if (places[index] < 0) {
                cell.putNull(level);
                return;
            }
            cell.beginStruct(level);
            for (int field = 0; field < fieldCount; field++) {
                Cell place = cell.field(field);
                if (field == places[index]) {
                    readers[index].read(input, place, level);
                } else {
                    place.putNull(level);
                }
            }
        });
    }
}
