package io.millrace.feature.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;

/**
 * Normalizes an Avro schema by sorting custom properties and aliases, which Avro keeps in source order. Avro already
 * writes everything else in a fixed order. Stateless.
 */
final class NormalForm {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** The properties that come first, as in Confluent Schema Registry. */
    private static final List<String> FIRST = List.of("logicalType", "precision", "scale");

    private NormalForm() {}

    static JsonNode of(JsonNode schema) {
        if (schema.isArray()) {
            ArrayNode union = NODES.arrayNode(schema.size());
            schema.forEach(branch -> union.add(of(branch)));
            return union;
        }
        if (!schema.isObject()) {
            return schema;
        }
        ObjectNode ordered = NODES.objectNode();
        for (String name : names(schema)) {
            JsonNode value = schema.get(name);
            ordered.set(
                    name,
                    switch (name) {
                        case "type", "items", "values" -> of(value);
                        case "fields" -> fields(value);
                        case "aliases" -> aliases(value);
                        case "symbols" -> value;
                        default -> sorted(value);
                    });
        }
        return ordered;
    }

    private static Collection<String> names(JsonNode schema) {
        List<String> names = new ArrayList<>();
        FIRST.stream().filter(schema::has).forEach(names::add);
        TreeSet<String> others = new TreeSet<>();
        schema.fieldNames().forEachRemaining(others::add);
        others.removeAll(names);
        names.addAll(others);
        return names;
    }

    private static JsonNode fields(JsonNode fields) {
        ArrayNode ordered = NODES.arrayNode(fields.size());
        fields.forEach(field -> ordered.add(of(field)));
        return ordered;
    }

    private static JsonNode aliases(JsonNode aliases) {
        TreeSet<String> names = new TreeSet<>();
        aliases.forEach(alias -> names.add(alias.asText()));
        ArrayNode ordered = NODES.arrayNode(names.size());
        names.forEach(ordered::add);
        return ordered;
    }

    private static JsonNode sorted(JsonNode value) {
        if (value.isArray()) {
            ArrayNode array = NODES.arrayNode(value.size());
            value.forEach(each -> array.add(sorted(each)));
            return array;
        }
        if (!value.isObject()) {
            return value;
        }
        TreeSet<String> names = new TreeSet<>();
        for (Iterator<String> each = value.fieldNames(); each.hasNext(); ) {
            names.add(each.next());
        }
        ObjectNode object = NODES.objectNode();
        names.forEach(name -> object.set(name, sorted(value.get(name))));
        return object;
    }
}
