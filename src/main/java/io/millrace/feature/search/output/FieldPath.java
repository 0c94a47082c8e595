package io.millrace.feature.search.output;

import com.fasterxml.jackson.core.JsonParser;
import io.millrace.filter.CandidateRecord;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The path of a key or value field in filter syntax, such as {@code value.customer["first name"]} or {@code
 * value.items[0].price}. Immutable.
 *
 * @param steps field names as {@code String}, and array indexes as {@code Integer}
 */
public record FieldPath(String text, boolean isKey, List<Object> steps) {
    private static final int MAX_PATHS = 50;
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

    /** Returns the value of each path in a record, which is empty if the record has no such field. */
    static List<Optional<FieldValue>> read(List<FieldPath> paths, CandidateRecord record) {
        Optional<FieldValue> key = paths.stream().anyMatch(FieldPath::isKey)
                ? FieldValue.of(record.key(), record.keyHistory())
                : Optional.empty();
        Optional<FieldValue> value = paths.stream().allMatch(FieldPath::isKey)
                ? Optional.empty()
                : FieldValue.of(record.value(), record.valueHistory());
        return paths.stream().map(path -> path.in(path.isKey ? key : value)).toList();
    }

    private Optional<FieldValue> in(Optional<FieldValue> payload) {
        Optional<FieldValue> found = payload;
        for (Object step : steps) {
            found = found.flatMap(parent -> parent.child(step));
        }
        return found;
    }
}
