package io.millrace.feature.schemas.avro;

import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.JsonText;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;
import io.millrace.feature.schemas.type.Shape.Primitive;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/**
 * Maps Avro's integer and binary types to columns, including logical types such as dates, timestamps and decimals.
 * Stateless.
 */
final class AvroNumbers {
    /** No column type holds decimals with a higher precision. */
    private static final int MAX_PRECISION = 38;

    private static final long MAX_DAYS = Long.MAX_VALUE / Duration.ofDays(1).toNanos() * 1_000;

    private AvroNumbers() {}

    static AvroPart part(Schema schema) {
        String logicalType = LogicalValues.name(schema);
        return switch (logicalType) {
            case "date" -> date();
            case "timestamp-millis" -> number(Primitive.INSTANT, 1_000, 1);
            case "timestamp-micros" -> number(Primitive.INSTANT, 1, 1);
            case "timestamp-nanos" -> number(Primitive.INSTANT, 1, 1_000);
            case "local-timestamp-millis" -> number(Primitive.LOCAL_TIME, 1_000, 1);
            case "local-timestamp-micros" -> number(Primitive.LOCAL_TIME, 1, 1);
            case "local-timestamp-nanos" -> number(Primitive.LOCAL_TIME, 1, 1_000);
            case "time-millis", "time-micros" ->
                new AvroPart(Primitive.TEXT, (input, cell, level) -> {
                    long value = input.readLong();
                    cell.put(
                            level, text(LogicalValues.text(logicalType, value), value + " is not a valid time of day"));
                });
            default -> number(schema.getType() == Schema.Type.INT ? Primitive.INT : Primitive.LONG, 1, 1);
        };
    }

    /** Query engines convert dates to microseconds too, and fail if that overflows. */
    private static AvroPart date() {
        return new AvroPart(Primitive.DATE, (input, cell, level) -> {
            long days = input.readInt();
            if (Math.abs(days) > MAX_DAYS) {
                throw SchemaMismatchException.timestampOutOfRange();
            }
            cell.put(level, days);
        });
    }

    /** Converts timestamps to microseconds. Out-of-range values are rejected, and finer precision is truncated. */
    private static AvroPart number(Primitive shape, int times, int dividedBy) {
        if (shape == Primitive.INT) {
            return new AvroPart(shape, (input, cell, level) -> cell.put(level, (long) input.readInt()));
        }
        if (times == dividedBy) {
            return new AvroPart(shape, (input, cell, level) -> cell.put(level, input.readLong()));
        }
        long most = Long.MAX_VALUE / times;
        return new AvroPart(shape, (input, cell, level) -> {
            long value = input.readLong();
            if (value > most || value < -most) {
                throw SchemaMismatchException.timestampOutOfRange();
            }
            cell.put(level, Math.floorDiv(value * times, dividedBy));
        });
    }

    private static byte[] text(Optional<String> text, String problem) throws SchemaMismatchException {
        return text.orElseThrow(() -> new SchemaMismatchException(problem)).getBytes(StandardCharsets.UTF_8);
    }

    static AvroPart bytes(Schema schema) {
        int fixedBytes = schema.getType() == Schema.Type.FIXED ? schema.getFixedSize() : -1;
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal
                && decimal.getPrecision() <= MAX_PRECISION) {
            BigInteger limit = BigInteger.TEN.pow(decimal.getPrecision());
            int safeBytes = (limit.bitLength() - 1) / Byte.SIZE; // Any number of this many bytes is below the limit.
            return new AvroPart(new Shape.Decimal(decimal.getPrecision(), decimal.getScale()), (input, cell, level) -> {
                byte[] unscaled = read(input, fixedBytes);
                if (unscaled.length > safeBytes
                        && new BigInteger(unscaled).abs().compareTo(limit) >= 0) {
                    throw new SchemaMismatchException(
                            "the decimal exceeds its precision of " + decimal.getPrecision() + " digits");
                }
                cell.put(level, unscaled);
            });
        }
        return switch (LogicalValues.name(schema)) {
            case "decimal", "big-decimal" ->
                new AvroPart(Primitive.TEXT, (input, cell, level) -> {
                    Optional<BigDecimal> number = LogicalValues.decimal(schema, read(input, fixedBytes));
                    cell.put(level, text(number.map(BigDecimal::toPlainString), "the bytes are not a valid decimal"));
                });
            case "uuid", "duration" ->
                new AvroPart(Primitive.TEXT, (input, cell, level) -> {
                    Optional<String> text = LogicalValues.text(schema, read(input, fixedBytes));
                    cell.put(level, text(text, "the bytes are not a valid " + LogicalValues.name(schema)));
                });
            default -> new AvroPart(Primitive.BYTES, (input, cell, level) -> cell.put(level, read(input, fixedBytes)));
        };
    }

    private static byte[] read(AvroInput input, int fixedBytes) throws SchemaMismatchException {
        return fixedBytes < 0 ? input.readBytes() : input.readFixed(fixedBytes);
    }

    /** Maps a value to JSON in a string column. */
    static AvroPart json(Schema schema) {
        return new AvroPart(Primitive.TEXT, (input, cell, level) -> {
            try {
                JsonText text = new JsonText();
                new AvroJsonWriter(input, text.generator(), JsonForm.PLAIN).write(schema);
                cell.put(level, text.complete().getBytes(StandardCharsets.UTF_8));
            } catch (IOException tooLong) {
                throw new SchemaMismatchException(String.valueOf(tooLong.getMessage()));
            }
        });
    }
}
