package io.millrace.feature.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import org.apache.avro.JsonProperties;
import org.jspecify.annotations.Nullable;

/** Converts the Java objects that Avro returns for defaults and properties back to JSON. Stateless. */
final class DefaultValues {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private DefaultValues() {}

    static JsonNode tree(@Nullable Object value) {
        if (value == null || JsonProperties.NULL_VALUE.equals(value)) {
            return NODES.nullNode();
        } else if (value instanceof Map<?, ?> map) {
            ObjectNode object = NODES.objectNode();
            map.forEach((name, each) -> object.set(String.valueOf(name), tree(each)));
            return object;
        } else if (value instanceof Collection<?> elements) {
            ArrayNode array = NODES.arrayNode(elements.size());
            elements.forEach(each -> array.add(tree(each)));
            return array;
        } else if (value instanceof byte[] bytes) {
            return NODES.textNode(new String(bytes, StandardCharsets.ISO_8859_1));
        } else if (value instanceof Boolean truth) {
            return NODES.booleanNode(truth);
        } else if (value instanceof Integer || value instanceof Long) {
            return NODES.numberNode(((Number) value).longValue());
        } else if (value instanceof BigInteger number) {
            return NODES.numberNode(number);
        } else if (value instanceof BigDecimal number) {
            return NODES.numberNode(number);
        } else if (value instanceof Number number) {
            return NODES.numberNode(number.doubleValue());
        }
        return NODES.textNode(value.toString());
    }
}
