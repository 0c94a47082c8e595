package io.millrace.feature.schemas.avro;

import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalUnit;
import java.util.Optional;
import java.util.UUID;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/** Converts Avro logical types between their human-readable and their underlying form. Stateless. */
final class LogicalValues {
    /** A longer decimal is shown as raw bytes, because converting it to digits would be slow. */
    private static final int MAX_DECIMAL_BYTES = 512;

    private static final int DURATION_BYTES = 12;
    private static final int UUID_BYTES = 16;

    private LogicalValues() {}

    static String name(Schema schema) {
        LogicalType type = schema.getLogicalType();
        return type == null ? "" : type.getName();
    }

    /** Formats a date, time or timestamp. Returns empty for plain numbers and for values outside the ISO range. */
    static Optional<String> text(String logicalType, long value) {
        try {
            return Optional.ofNullable(
                    switch (logicalType) {
                        case "date" -> LocalDate.ofEpochDay(value).toString();
                        case "time-millis" ->
                            LocalTime.ofNanoOfDay(Math.multiplyExact(value, 1_000_000L))
                                    .toString();
                        case "time-micros" ->
                            LocalTime.ofNanoOfDay(Math.multiplyExact(value, 1_000L))
                                    .toString();
                        case "timestamp-millis", "timestamp-micros", "timestamp-nanos" ->
                            instant(value, unit(logicalType)).toString();
                        case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
                            LocalDateTime.ofInstant(instant(value, unit(logicalType)), ZoneOffset.UTC)
                                    .toString();
                        default -> null;
                    });
        } catch (DateTimeException | ArithmeticException outOfRange) {
            return Optional.empty();
        }
    }

    private static TemporalUnit unit(String logicalType) {
        return switch (logicalType.substring(logicalType.lastIndexOf('-') + 1)) {
            case "millis" -> ChronoUnit.MILLIS;
            case "micros" -> ChronoUnit.MICROS;
            default -> ChronoUnit.NANOS;
        };
    }

    private static Instant instant(long value, TemporalUnit unit) {
        return Instant.EPOCH.plus(value, unit);
    }

    /** Parses a date, time or timestamp to its underlying number. Returns empty for other logical types. */
    static Optional<Long> number(String logicalType, String text) throws SchemaMismatchException {
        try {
            return Optional.ofNullable(
                    switch (logicalType) {
                        case "date" -> LocalDate.parse(text).toEpochDay();
                        case "time-millis", "time-micros" ->
                            count(Instant.EPOCH.plusNanos(LocalTime.parse(text).toNanoOfDay()), logicalType);
                        case "timestamp-millis", "timestamp-micros", "timestamp-nanos" ->
                            count(OffsetDateTime.parse(text).toInstant(), logicalType);
                        case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
                            count(LocalDateTime.parse(text).toInstant(ZoneOffset.UTC), logicalType);
                        default -> null;
                    });
        } catch (DateTimeException | ArithmeticException unreadable) {
            throw new SchemaMismatchException("expected a " + logicalType + " such as " + example(logicalType)
                    + " or its underlying number, but found \"" + text + "\"");
        }
    }

    /** Returns the time since the epoch in the unit of a logical type, rounded down. */
    private static long count(Instant time, String logicalType) {
        TemporalUnit unit = unit(logicalType);
        Instant whole = time.truncatedTo(unit);
        return Duration.ofSeconds(whole.getEpochSecond(), whole.getNano()).dividedBy(unit.getDuration());
    }

    static boolean isDecimal(Schema schema) {
        return name(schema).endsWith("decimal");
    }

    /** Returns a value of a logical type other than a decimal. */
    static String example(String logicalType) {
        return switch (logicalType) {
            case "uuid" -> "6ba7b810-9dad-11d1-80b4-00c04fd430c8";
            case "duration" -> "P1M2DT3.5S";
            case "date" -> "2026-12-31";
            case "time-millis", "time-micros" -> "23:59:59.5";
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" -> "2026-12-31T23:59:59.5Z";
            default -> "2026-12-31T23:59:59.5";
        };
    }

    /** Decodes a decimal. Returns empty if the schema is not a decimal type or the value is too long. */
    static Optional<BigDecimal> decimal(Schema schema, byte[] bytes) throws SchemaMismatchException {
        if (bytes.length == 0 || bytes.length > MAX_DECIMAL_BYTES) {
            return Optional.empty();
        }
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return Optional.of(new BigDecimal(new BigInteger(bytes), decimal.getScale()));
        }
        if (name(schema).equals("big-decimal")) {
            AvroInput input = new AvroInput(ByteBuffer.wrap(bytes));
            byte[] unscaled = input.readBytes();
            int scale = input.readInt();
            return unscaled.length == 0 || Math.abs((long) scale) > MAX_DECIMAL_BYTES
                    ? Optional.empty()
                    : Optional.of(new BigDecimal(new BigInteger(unscaled), scale));
        }
        return Optional.empty();
    }

    /** Encodes a decimal. Returns empty if the schema is not a decimal type. */
    static Optional<byte[]> bytes(Schema schema, BigDecimal number) throws SchemaMismatchException {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            if (number.signum() != 0
                    && number.precision() - (long) number.scale() > decimal.getPrecision() - decimal.getScale()) {
                throw new SchemaMismatchException("the number is out of range for a decimal with precision "
                        + decimal.getPrecision() + " and scale " + decimal.getScale());
            }
            return Optional.of(padded(schema, unscaled(number, decimal.getScale())));
        }
        if (name(schema).equals("big-decimal")) {
            AvroOutput output = new AvroOutput();
            output.writeBytes(number.unscaledValue().toByteArray());
            output.writeLong(number.scale());
            return Optional.of(output.toByteArray());
        }
        return Optional.empty();
    }

    private static byte[] unscaled(BigDecimal number, int scale) throws SchemaMismatchException {
        BigDecimal shortest = number.stripTrailingZeros();
        if (shortest.scale() > scale) {
            throw new SchemaMismatchException(
                    "the number has too many fractional digits for a decimal with scale " + scale);
        }
        return shortest.setScale(scale, RoundingMode.UNNECESSARY)
                .unscaledValue()
                .toByteArray();
    }

    /** Sign-extends the number to the size of a fixed type. */
    private static byte[] padded(Schema schema, byte[] number) throws SchemaMismatchException {
        if (schema.getType() != Schema.Type.FIXED || schema.getFixedSize() == number.length) {
            return number;
        }
        if (schema.getFixedSize() < number.length) {
            throw new SchemaMismatchException("the number requires " + number.length + " bytes, but "
                    + schema.getFullName() + " has " + schema.getFixedSize());
        }
        byte[] padded = new byte[schema.getFixedSize()];
        java.util.Arrays.fill(padded, (byte) (number[0] < 0 ? -1 : 0));
        System.arraycopy(number, 0, padded, padded.length - number.length, number.length);
        return padded;
    }

    /** Formats a UUID or duration that is stored as a fixed type. */
    static Optional<String> text(Schema schema, byte[] fixed) {
        String logicalType = name(schema);
        if (logicalType.equals("uuid") && fixed.length == UUID_BYTES) {
            ByteBuffer bytes = ByteBuffer.wrap(fixed);
            return Optional.of(new UUID(bytes.getLong(), bytes.getLong()).toString());
        }
        if (logicalType.equals("duration") && fixed.length == DURATION_BYTES) {
            ByteBuffer bytes = ByteBuffer.wrap(fixed).order(ByteOrder.LITTLE_ENDIAN);
            long months = Integer.toUnsignedLong(bytes.getInt());
            long days = Integer.toUnsignedLong(bytes.getInt());
            Duration time = Duration.ofMillis(Integer.toUnsignedLong(bytes.getInt()));
            return Optional.of("P" + months + "M" + days + "D" + time.toString().substring(1));
        }
        return Optional.empty();
    }

    /** Encodes a UUID or duration. Returns empty if the schema has neither logical type. */
    static Optional<byte[]> fixed(Schema schema, String text) throws SchemaMismatchException {
        try {
            return switch (name(schema)) {
                case "uuid" -> {
                    UUID uuid = UUID.fromString(text);
                    if (!uuid.toString().equalsIgnoreCase(text)) {
                        throw new IllegalArgumentException("a group of digits has the wrong length");
                    }
                    yield Optional.of(ByteBuffer.allocate(UUID_BYTES)
                            .putLong(uuid.getMostSignificantBits())
                            .putLong(uuid.getLeastSignificantBits())
                            .array());
                }
                case "duration" -> Optional.of(duration(text));
                default -> Optional.empty();
            };
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException unreadable) {
            throw new SchemaMismatchException("expected a " + name(schema) + " such as "
                    + example(name(schema))
                    + ", but found \"" + text + "\"");
        }
    }

    private static byte[] duration(String text) {
        int time = text.indexOf('T');
        Period days = time == 1 ? Period.ZERO : Period.parse(time < 0 ? text : text.substring(0, time));
        Duration rest = time < 0 ? Duration.ZERO : Duration.parse("P" + text.substring(time));
        return ByteBuffer.allocate(DURATION_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(unsigned(days.toTotalMonths()))
                .putInt(unsigned(days.get(ChronoUnit.DAYS)))
                .putInt(unsigned(rest.toMillis()))
                .array();
    }

    private static int unsigned(long value) {
        if (value < 0 || value > 0xFFFF_FFFFL) {
            throw new ArithmeticException("not an unsigned 32-bit integer");
        }
        return (int) value;
    }
}
