package io.millrace.feature.iceberg;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/** Schemas with everything that Avro has, values for them, and what a query should find. */
@NullUnmarked
final class RandomAvro {
    private static final int MAX_DEPTH = 4;

    private final Random random;
    private int names;

    RandomAvro(Random random) {
        this.random = random;
    }

    Schema record() {
        return record(0);
    }

    private Schema record(int depth) {
        SchemaBuilder.FieldAssembler<Schema> fields =
                SchemaBuilder.record("R" + names++).fields();
        int count = 1 + random.nextInt(6);
        for (int index = 0; index < count; index++) {
            fields = fields.name("f" + names++).type(schema(depth + 1)).noDefault();
        }
        return fields.endRecord();
    }

    private Schema schema(int depth) {
        Schema schema = random.nextInt(3) == 0 && depth < MAX_DEPTH ? nested(depth) : simple();
        return schema.getType() != Schema.Type.UNION && random.nextBoolean()
                ? Schema.createUnion(
                        random.nextBoolean()
                                ? List.of(Schema.create(Schema.Type.NULL), schema)
                                : List.of(schema, Schema.create(Schema.Type.NULL)))
                : schema;
    }

    private Schema nested(int depth) {
        return switch (random.nextInt(4)) {
            case 0 -> record(depth);
            case 1 -> Schema.createArray(schema(depth + 1));
            case 2 -> Schema.createMap(schema(depth + 1));
            default ->
                Schema.createUnion(
                        Schema.create(Schema.Type.NULL),
                        Schema.create(Schema.Type.STRING),
                        Schema.create(Schema.Type.LONG),
                        record(depth));
        };
    }

    private Schema simple() {
        Schema.Type[] types = {
            Schema.Type.BOOLEAN,
            Schema.Type.INT,
            Schema.Type.LONG,
            Schema.Type.FLOAT,
            Schema.Type.DOUBLE,
            Schema.Type.STRING,
            Schema.Type.BYTES
        };
        return switch (random.nextInt(16)) {
            case 0 -> LogicalTypes.date().addToSchema(Schema.create(Schema.Type.INT));
            case 1 -> LogicalTypes.timeMillis().addToSchema(Schema.create(Schema.Type.INT));
            case 2 -> LogicalTypes.timestampMillis().addToSchema(Schema.create(Schema.Type.LONG));
            case 3 -> LogicalTypes.timestampMicros().addToSchema(Schema.create(Schema.Type.LONG));
            case 4 -> LogicalTypes.localTimestampMicros().addToSchema(Schema.create(Schema.Type.LONG));
            case 5 -> decimal(Schema.create(Schema.Type.BYTES));
            case 6 -> decimal(Schema.createFixed("F" + names++, null, null, 17));
            case 7 -> Schema.createFixed("F" + names++, null, null, 1 + random.nextInt(5));
            case 8 -> Schema.createEnum("E" + names++, null, null, List.of("RED", "GREEN", "BLUE"));
            default -> Schema.create(types[random.nextInt(types.length)]);
        };
    }

    private Schema decimal(Schema schema) {
        int precision = 1 + random.nextInt(38);
        return LogicalTypes.decimal(precision, random.nextInt(precision + 1)).addToSchema(schema);
    }

    Object value(Schema schema) {
        return switch (schema.getType()) {
            case BOOLEAN -> random.nextBoolean();
            case INT ->
                logical(schema).equals("date")
                        ? random.nextInt(40_000) - 20_000
                        : logical(schema).isEmpty()
                                ? random.nextInt() >> random.nextInt(32)
                                : random.nextInt(86_400_000);
            case LONG -> logical(schema).isEmpty() ? random.nextLong() >> random.nextInt(64) : random.nextLong() >> 16;
            case FLOAT -> random.nextInt(10) == 0 ? Float.NaN : random.nextFloat() * 1000 - 500;
            case DOUBLE -> random.nextInt(10) == 0 ? Double.NEGATIVE_INFINITY : random.nextGaussian();
            case STRING -> text();
            case BYTES ->
                ByteBuffer.wrap(
                        logical(schema).isEmpty()
                                ? bytes(random.nextInt(20))
                                : unscaled(schema).toByteArray());
            case FIXED -> new GenericData.Fixed(schema, fixed(schema));
            case ENUM ->
                new GenericData.EnumSymbol(schema, schema.getEnumSymbols().get(random.nextInt(3)));
            case ARRAY -> {
                List<Object> list = new ArrayList<>();
                for (int left = random.nextInt(4); left > 0; left--) {
                    list.add(value(schema.getElementType()));
                }
                yield list;
            }
            case MAP -> {
                Map<String, Object> map = new LinkedHashMap<>();
                for (int left = random.nextInt(4); left > 0; left--) {
                    map.put("k" + left, value(schema.getValueType()));
                }
                yield map;
            }
            case UNION ->
                value(schema.getTypes().get(random.nextInt(schema.getTypes().size())));
            case RECORD -> {
                GenericRecord record = new GenericData.Record(schema);
                schema.getFields().forEach(field -> record.put(field.pos(), value(field.schema())));
                yield record;
            }
            case NULL -> null;
        };
    }

    private String text() {
        return random.nextInt(4) == 0 ? "again" : "grüße ☃ 𝄞".repeat(random.nextInt(5)) + random.nextInt(100);
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static String logical(Schema schema) {
        return schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
    }

    private BigInteger unscaled(Schema schema) {
        int precision = ((LogicalTypes.Decimal) schema.getLogicalType()).getPrecision();
        BigInteger number = new BigInteger(130, random).mod(BigInteger.TEN.pow(1 + random.nextInt(precision)));
        return random.nextBoolean() ? number : number.negate();
    }

    private byte[] fixed(Schema schema) {
        if (logical(schema).isEmpty()) {
            return bytes(schema.getFixedSize());
        }
        byte[] number = unscaled(schema).toByteArray();
        byte[] fixed = new byte[schema.getFixedSize()];
        Arrays.fill(fixed, (byte) (number[0] < 0 ? -1 : 0));
        System.arraycopy(number, 0, fixed, fixed.length - number.length, number.length);
        return fixed;
    }

    /** The columns of a record. */
    static List<@Nullable Object> row(Schema schema, @Nullable Object value) {
        List<@Nullable Object> row = new ArrayList<>();
        for (Schema.Field field : schema.getFields()) {
            row.add(found(field.schema(), ((GenericRecord) value).get(field.pos())));
        }
        return row;
    }

    private static @Nullable Object found(Schema schema, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        return switch (schema.getType()) {
            case INT ->
                switch (logical(schema)) {
                    case "date" -> LocalDate.ofEpochDay((Integer) value);
                    case "time-millis" ->
                        LocalTime.ofNanoOfDay((Integer) value * 1_000_000L).toString();
                    default -> value;
                };
            case LONG -> time(logical(schema), (Long) value);
            case BYTES -> decimalOrBytes(schema, ((ByteBuffer) value).array());
            case FIXED -> decimalOrBytes(schema, ((GenericData.Fixed) value).bytes());
            case ENUM -> value.toString();
            case ARRAY -> {
                List<@Nullable Object> list = new ArrayList<>();
                ((List<?>) value).forEach(each -> list.add(found(schema.getElementType(), each)));
                yield list;
            }
            case MAP -> {
                Map<Object, @Nullable Object> map = new LinkedHashMap<>();
                ((Map<?, ?>) value).forEach((key, each) -> map.put(key, found(schema.getValueType(), each)));
                yield map;
            }
            case RECORD -> row(schema, value);
            case UNION -> union(schema, value);
            default -> value;
        };
    }

    private static Object union(Schema schema, Object value) {
        int chosen = GenericData.get().resolveUnion(schema, value);
        List<Schema> types = schema.getTypes().stream()
                .filter(type -> type.getType() != Schema.Type.NULL)
                .toList();
        if (types.size() == 1) {
            return found(types.get(0), value);
        }
        List<@Nullable Object> fields = new ArrayList<>();
        types.forEach(type -> fields.add(type.equals(schema.getTypes().get(chosen)) ? found(type, value) : null));
        return fields;
    }

    private static Object time(String logicalType, long value) {
        return switch (logicalType) {
            case "timestamp-millis" ->
                Instant.EPOCH.plus(value, ChronoUnit.MILLIS).atOffset(ZoneOffset.UTC);
            case "timestamp-micros" ->
                Instant.EPOCH.plus(value, ChronoUnit.MICROS).atOffset(ZoneOffset.UTC);
            case "local-timestamp-micros" ->
                LocalDateTime.ofInstant(Instant.EPOCH.plus(value, ChronoUnit.MICROS), ZoneOffset.UTC);
            default -> value;
        };
    }

    private static Object decimalOrBytes(Schema schema, byte[] bytes) {
        return schema.getLogicalType() instanceof LogicalTypes.Decimal decimal
                ? new BigDecimal(new BigInteger(bytes), decimal.getScale())
                : Arrays.toString(bytes);
    }
}
