package io.millrace.feature.schemas.type;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Converts the JSON scalars that Avro and Protobuf share, and rejects those that their type cannot represent. Stateless. */
public final class JsonScalars {

    /** The JSON parser's limit for numbers. Parsing takes quadratic time. */
    private static final int MAX_NUMBER_CHARS = 1_000;

    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d{1,9})?");
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private JsonScalars() {}

    /** Returns the number that a string spells. */
    public static Optional<BigDecimal> number(String text) {
        return text.length() <= MAX_NUMBER_CHARS && NUMBER.matcher(text).matches()
                ? Optional.of(new BigDecimal(text))
                : Optional.empty();
    }

    /** JSON has no NaN or infinity, so they are given as strings. */
    public static boolean isNotFinite(JsonNode value) {
        return value.isTextual() && NOT_FINITE.contains(value.textValue());
    }

    /** Returns the nearest float or double. */
    public static double floatingPoint(JsonNode value, boolean isFloat) throws SchemaMismatchException {
        if (isNotFinite(value)) {
            return Double.parseDouble(value.asText());
        }
        if (!value.isNumber() && number(value.asText()).isEmpty()) {
            throw new SchemaMismatchException("expected a number, but found " + JsonTrees.describe(value));
        }
        double nearest = nearest(value.asText(), isFloat);
        if (Double.isInfinite(nearest)) {
            throw new SchemaMismatchException(
                    JsonTrees.describe(value) + " is out of range for a " + (isFloat ? "float" : "double"));
        }
        return nearest;
    }

    /** Returns whether the nearest float or double has all significant digits of a number. */
    public static boolean keepsDigits(BigDecimal number, boolean isFloat) {
        double nearest = nearest(number.toString(), isFloat);
        MathContext digits = new MathContext(number.stripTrailingZeros().precision());
        return Double.isFinite(nearest) && new BigDecimal(nearest).round(digits).compareTo(number) == 0;
    }

    private static double nearest(String number, boolean isFloat) {
        return isFloat ? Float.parseFloat(number) : Double.parseDouble(number);
    }

    /** Rejects half of a surrogate pair, which JSON can escape but UTF-8 would replace with a question mark. */
    public static String text(String text) throws SchemaMismatchException {
        for (int at = 0; at < text.length(); at++) {
            if (Character.isSurrogate(text.charAt(at)) && !Character.isSupplementaryCodePoint(text.codePointAt(at++))) {
                throw new SchemaMismatchException("the string has an unpaired surrogate, which is not valid Unicode");
            }
        }
        return text;
    }
}
