package io.millrace.feature.search.output;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.millrace.filter.Payloads;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The path of a key or value field in filter syntax, such as {@code value.customer["first name"]} or {@code
 * value.items[0].price}. Immutable.
 *
 * @param steps field names as {@code String}, and array indexes as {@code Integer}
 */
public record FieldPath(String text, boolean isKey, List<Object> steps) {
    private static final int MAX_PATHS = 50;
    private static final int MAX_TEXT_BYTES = 400;
    private static final Pattern STEP =
            Pattern.compile("\\.([A-Za-z_][A-Za-z0-9_]*)|\\[(\\d{1,9})]|\\[(\"(?:[^\"\\\\]|\\\\.)*\")]");

    public FieldPath {
        steps = List.copyOf(steps);
    }

    /** Parses a comma-separated list of paths. */
    public static List<FieldPath> parseAll(String text) {
        List<FieldPath> paths = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            int begin = at;
            boolean ofKey = text.startsWith("key", at);
            if (!ofKey && !text.startsWith("value", at)) {
                throw invalidPath(text);
            }
            at += ofKey ? 3 : 5;
            List<Object> steps = new ArrayList<>();
            Matcher step = STEP.matcher(text);
            while (step.region(at, text.length()).lookingAt()) {
                steps.add(step(step));
                at = step.end();
            }
            if (steps.isEmpty() || (at < text.length() && text.charAt(at) != ',') || paths.size() == MAX_PATHS) {
                throw invalidPath(text);
            }
            paths.add(new FieldPath(text.substring(begin, at), ofKey, steps));
            at++;
        }
        return paths;
    }

    private static Object step(Matcher found) {
        if (found.group(1) != null) {
            return found.group(1);
        }
        if (found.group(2) != null) {
            return Integer.valueOf(found.group(2));
        }
        try (JsonParser name = RecordJson.JSON.createParser(found.group(3))) {
            name.nextToken();
            return name.getText();
        } catch (IOException malformed) {
            throw invalidPath(found.group(3));
        }
    }

    private static RequestRejectedException invalidPath(String text) {
        return new RequestRejectedException(
                ProblemCode.BAD_PARAMETER,
                "fields=" + text + " must be a comma-separated list of at most " + MAX_PATHS
                        + " key or value fields, such as value.price,value[\"first name\"].");
    }

    /** Returns the field's JSON in a record, truncated if it is long, or empty if the record has no such field. */
    Optional<String> extract(@Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        ByteBuffer payload = isKey ? key : value;
        if (payload == null) {
            return Optional.empty();
        }
        byte[] bytes = Payloads.bytes(payload);
        try (JsonParser parser = RecordJson.JSON.createParser(bytes)) {
            parser.nextToken();
            for (Object step : steps) {
                boolean found = step instanceof String name ? toField(parser, name) : toElement(parser, (Integer) step);
                if (!found) {
                    return Optional.empty();
                }
            }
            return Optional.of(textOf(parser, bytes));
        } catch (IOException notJson) {
            return Optional.empty();
        }
    }

    private static boolean toField(JsonParser parser, String name) throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            return false;
        }
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            boolean found = parser.currentName().equals(name);
            parser.nextToken();
            if (found) {
                return true;
            }
            parser.skipChildren();
        }
        return false;
    }

    private static boolean toElement(JsonParser parser, int place) throws IOException {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            return false;
        }
        for (int index = 0; parser.nextToken() != JsonToken.END_ARRAY; index++) {
            if (index == place) {
                return true;
            }
            parser.skipChildren();
        }
        return false;
    }

    private static String textOf(JsonParser parser, byte[] bytes) throws IOException {
        if (parser.currentToken().isNumeric()) {
            return parser.getText();
        }
        int begin = (int) parser.currentTokenLocation().getByteOffset();
        parser.skipChildren();
        parser.finishToken();
        int end = (int) parser.currentLocation().getByteOffset();
        if (end - begin <= MAX_TEXT_BYTES) {
            return new String(bytes, begin, end - begin, StandardCharsets.UTF_8);
        }
        ByteBuffer beginning = ByteBuffer.wrap(bytes, begin, end - begin);
        return Payloads.text(beginning, io.millrace.filter.PayloadFormat.TEXT, MAX_TEXT_BYTES) + "…";
    }
}
