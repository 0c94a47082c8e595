package io.millrace.feature.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.common.text.JsonNotation;
import io.millrace.feature.schemas.type.JsonScalars;
import io.millrace.feature.schemas.type.JsonTrees;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/** Converts a JSON string to a value of type bytes or fixed, which may have a logical type. Stateless. */
final class AvroBytes {

    /**
     * An amount that a person wrote, such as 1.5, 1,999 or $20.50. The bytes of about one decimal in 50,000 match. Other
     * short strings, such as "2", are the bytes of everyday values, and so do not match.
     */
    private static final Pattern WRITTEN_AMOUNT =
            Pattern.compile("\\d[.,]\\d|(?=.{4})[-+$£]?\\.?\\d[\\d.,' ]*([eE][-+]?\\d+|%)?");

    private static final Pattern DURATION = Pattern.compile("P[\\d.YMWDTHS]+");

    private AvroBytes() {}

    static byte[] read(Schema schema, JsonNode string, JsonNotation notation) throws SchemaMismatchException {
        String text = string.textValue();
        if (LogicalValues.isDecimal(schema)) {
            return notation == JsonNotation.AVRO ? raw(string) : decimal(schema, string, notation);
        }
        boolean isRaw = notation != JsonNotation.PLAIN
                && fits(schema, text)
                && !DURATION.matcher(text).matches();
        Optional<byte[]> logical = isRaw ? Optional.empty() : LogicalValues.fixed(schema, text);
        return logical.isPresent() ? logical.get() : raw(string);
    }

    private static byte[] decimal(Schema schema, JsonNode string, JsonNotation notation)
            throws SchemaMismatchException {
        Optional<BigDecimal> digits = JsonScalars.number(string.textValue());
        Optional<BigDecimal> bytes = notation == JsonNotation.PLAIN ? Optional.empty() : asBytes(schema, string);
        if (bytes.isEmpty()) {
            BigDecimal number = digits.orElseThrow(() -> new SchemaMismatchException(
                    "expected a decimal as a number such as 12.50, but found " + JsonTrees.describe(string)));
            return LogicalValues.bytes(schema, number).orElseThrow();
        }
        if (WRITTEN_AMOUNT.matcher(string.textValue()).matches()) {
            throw SchemaMismatchException.ambiguous(JsonTrees.describe(string) + " is ambiguous. Write "
                    + digits.map(BigDecimal::toString).orElse("a number such as 12.50")
                    + " without quotes if it has the decimal's digits, or "
                    + bytes.get() + " if it has its bytes, as in Avro's JSON encoding. To decide this for the whole"
                    + " request, set json_notation to \"plain\" or \"avro\" in its body");
        }
        return raw(string);
    }

    /** Returns the decimal whose bytes the string holds, if the type has such a value. */
    private static Optional<BigDecimal> asBytes(Schema schema, JsonNode string) {
        try {
            return LogicalValues.decimal(schema, raw(string))
                    .filter(number -> fits(schema, string.textValue()))
                    .filter(number -> !(schema.getLogicalType() instanceof LogicalTypes.Decimal type)
                            || number.precision() <= type.getPrecision());
        } catch (SchemaMismatchException notBytes) {
            return Optional.empty();
        }
    }

    private static boolean fits(Schema schema, String text) {
        return schema.getType() != Schema.Type.FIXED || text.length() == schema.getFixedSize();
    }

    private static byte[] raw(JsonNode string) throws SchemaMismatchException {
        if (string.textValue().chars().anyMatch(each -> each > 0xFF)) {
            throw new SchemaMismatchException(
                    "expected one character from \\u0000 to \\u00ff per byte, but found " + JsonTrees.describe(string));
        }
        return string.textValue().getBytes(StandardCharsets.ISO_8859_1);
    }
}
