package io.millrace.differential;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * What one step saw on one broker, as values by path, such as {@code Produce.responses[a].partitionResponses[0].errorCode}.
 * Array elements are addressed by their identity, so their order is not compared.
 */
final class Observation {
    static final String ABSENT = "absent";

    /** Fields that identify the broker or depend on its speed. Error messages are free text and also left out. */
    private static final Set<String> IGNORED = Set.of(
            "throttleTimeMs", "host", "port", "clusterId", "clientHost", "documentation", "records", "statusDetail");

    private static final List<String> IDENTITIES = List.of(
            "name",
            "topic",
            "topicName",
            "topicId",
            "resourceName",
            "groupId",
            "transactionalId",
            "memberId",
            "index",
            "partitionIndex",
            "partition",
            "partitionId",
            "producerId",
            "firstOffset",
            "batchIndex",
            "key",
            "user");

    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private final BinaryOperator<String> normalizer;

    /** The normalizer maps a field name and a value to what is compared. */
    Observation(BinaryOperator<String> normalizer) {
        this.normalizer = normalizer;
    }

    Map<String, String> values() {
        return values;
    }

    void put(String path, Object value) {
        values.put(unique(path), String.valueOf(value));
    }

    void add(ApiMessage response, int version) {
        add(unique(ApiKeys.forId(response.apiKey()).name), "", json(response, version));
    }

    /** The error codes in a response, at any depth. */
    static List<Errors> errors(ApiMessage response, int version) {
        JsonNode json = json(response, version);
        List<JsonNode> codes = new ArrayList<>(json.findValues("errorCode"));
        codes.addAll(json.findValues("partitionErrorCode"));
        return codes.stream().map(code -> Errors.forCode(code.shortValue())).toList();
    }

    private void add(String path, String field, JsonNode node) {
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> child : node.properties()) {
                if (!IGNORED.contains(child.getKey()) && !child.getKey().endsWith("Message")) {
                    add(path + "." + child.getKey(), child.getKey(), child.getValue());
                }
            }
        } else if (node.isArray() && node.path(0).isObject()) {
            for (JsonNode element : node) {
                String elementPath = path + "[" + identity(element) + "]";
                // A fetch response may list a topic once or once for each partition.
                add(field.equals("responses") ? elementPath : unique(elementPath), field, element);
            }
        } else if (node.isArray()) {
            List<String> elements = new ArrayList<>();
            node.forEach(element -> elements.add(normalizer.apply(field, element.asText())));
            Collections.sort(elements);
            if (!elements.isEmpty()) {
                values.put(path, elements.toString());
            }
        } else if (field.endsWith("rrorCode")) {
            values.put(path, Errors.forCode(node.shortValue()).name());
        } else {
            values.put(path, normalizer.apply(field, node.asText()));
        }
    }

    private String identity(JsonNode element) {
        return IDENTITIES.stream()
                .filter(element::hasNonNull)
                .findFirst()
                .map(field -> normalizer.apply(field, element.get(field).asText()))
                .orElseGet(() -> normalizer.apply(
                        "entityName", element.at("/entity/0/entityName").asText()));
    }

    private String unique(String path) {
        int count = counts.merge(path, 1, Integer::sum);
        return count == 1 ? path : path + "#" + count;
    }

    private static JsonNode json(ApiMessage message, int version) {
        try {
            return (JsonNode) Class.forName(message.getClass().getName() + "JsonConverter")
                    .getMethod("write", message.getClass(), short.class)
                    .invoke(null, message, (short) version);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot convert " + message + " to JSON", e);
        }
    }
}
