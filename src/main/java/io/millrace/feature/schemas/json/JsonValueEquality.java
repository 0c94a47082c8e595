package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Value equality as JSON Schema defines it, under which 1 equals 1.0. Stateless. */
final class JsonValueEquality {
    private JsonValueEquality() {}

    static boolean areEqual(JsonNode one, JsonNode other) {
        return one.equals(JsonValueEquality::compare, other);
    }

    private static int compare(JsonNode one, JsonNode other) {
        if (one.isNumber() && other.isNumber()) {
            return one.decimalValue().compareTo(other.decimalValue());
        }
        return one.equals(other) ? 0 : 1;
    }

    static boolean isIn(List<JsonNode> values, JsonNode value) {
        return values.stream().anyMatch(each -> areEqual(each, value));
    }
}
