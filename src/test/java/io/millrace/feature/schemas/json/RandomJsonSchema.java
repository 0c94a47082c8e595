package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Random schemas, small changes of them, and documents that have a chance to fit. */
final class RandomJsonSchema {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<String> NAMES = List.of("a", "b", "c", "xa", "xb");
    private static final List<String> TYPES =
            List.of("string", "integer", "number", "boolean", "null", "object", "array");

    private static final List<String> MAPS = List.of(
            "properties", "patternProperties", "dependencies", "dependentSchemas", "dependentRequired", "definitions");

    private static final List<String> KEPT = List.of("$schema", "definitions", "$id", "$anchor", "$dynamicAnchor");
    private static final List<String> DEFINITIONS = List.of("a", "named", "inner");

    private static final List<String> DIALECTS = List.of(
            "http://json-schema.org/draft-07/schema#",
            "https://json-schema.org/draft/2019-09/schema",
            "https://json-schema.org/draft/2020-12/schema");

    private final Random random;
    private final String dialect;
    private final boolean isNew;
    private final boolean isNewest;

    RandomJsonSchema(Random random) {
        this.random = random;
        int draft = random.nextInt(DIALECTS.size());
        this.dialect = DIALECTS.get(draft);
        this.isNew = draft > 0;
        this.isNewest = draft > 1;
    }

    private boolean chance(int of) {
        return random.nextInt(of) == 0;
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    /** A whole file: definitions that its schemas refer to by pointers, names and addresses, and each other. */
    JsonNode file() {
        ObjectNode file = NODES.objectNode();
        file.put("$schema", dialect);
        ObjectNode definitions = file.putObject("definitions");
        for (String name : DEFINITIONS) {
            JsonNode definition = schema(2);
            if (definition.isObject() && name.equals("inner")) {
                // References that begin with # stay within what has an address of its own.
                ((ObjectNode) definition).remove("$ref"); // Up to draft 7 it would take the address away.
                ((ObjectNode) definition).put("$id", "inner.json");
                ((ObjectNode) definition).putObject("definitions").set("x", schema(1));
                ((ObjectNode) definition)
                        .withObject("/properties")
                        .putObject("a")
                        .put("$ref", "#/definitions/x");
            }
            if (definition.isObject() && name.equals("named") && isNew) {
                ((ObjectNode) definition).put(isNewest && chance(2) ? "$dynamicAnchor" : "$anchor", "name");
            }
            definitions.set(name, definition);
        }
        JsonNode schema = schema(3);
        schema.properties().forEach(field -> file.set(field.getKey(), field.getValue()));
        return file;
    }

    private String reference() {
        return switch (random.nextInt(6)) {
            case 0 -> "#";
            case 1 -> "inner.json";
            case 2 -> isNew ? "#name" : "#/definitions/a";
            case 3 -> "#/definitions/inner/definitions/x";
            default -> "#/definitions/" + any(DEFINITIONS);
        };
    }

    JsonNode schema(int depth) {
        if (chance(15)) {
            return NODES.booleanNode(random.nextBoolean());
        }
        ObjectNode schema = NODES.objectNode();
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            keyword(schema, depth);
        }
        return schema;
    }

    private ArrayNode schemas(int depth) {
        return NODES.arrayNode().add(schema(depth - 1)).add(schema(depth - 1));
    }

    private void keyword(ObjectNode schema, int depth) {
        switch (random.nextInt(depth <= 0 ? 14 : 44)) {
            case 0, 1, 2, 3 -> schema.put("type", any(TYPES));
            case 4 -> schema.putArray("type").add(any(TYPES)).add("boolean");
            case 5 -> schema.put("minimum", random.nextInt(4));
            case 6 -> schema.put(chance(2) ? "maximum" : "exclusiveMaximum", 2 + random.nextInt(4));
            case 7 -> schema.put("multipleOf", any(List.of(0.5, 1.0, 2.0, 3.0)));
            case 8 -> schema.put(chance(2) ? "minLength" : "minItems", random.nextInt(3));
            case 9 -> schema.put(any(List.of("maxLength", "maxItems", "maxProperties")), random.nextInt(4));
            case 10 ->
                schema.set("enum", NODES.arrayNode().add(value(0)).add(value(0)).add(value(0)));
            case 11 -> schema.put("pattern", any(List.of("^x", "a", "b$")));
            case 12 -> schema.set("const", value(0));
            case 13 -> schema.put("$ref", reference());
            case 14, 15, 16, 17 -> {
                ObjectNode properties = schema.withObject("/properties");
                properties.set(any(NAMES), schema(depth - 1));
                properties.set(any(NAMES), schema(depth - 1));
            }
            case 18, 19 -> schema.set("additionalProperties", chance(2) ? NODES.booleanNode(false) : schema(depth - 1));
            case 20 -> schema.withObject("/patternProperties").set("^x", schema(depth - 1));
            case 21, 22 -> schema.set("required", NODES.arrayNode().add(any(NAMES)));
            case 23 -> schema.set("items", schema(depth - 1));
            case 24 -> {
                schema.remove("items");
                schema.set(isNewest ? "prefixItems" : "items", schemas(depth));
            }
            case 25 -> schema.set(isNewest ? "items" : "additionalItems", schema(depth - 1));
            case 26, 27, 28 -> schema.set(any(List.of("anyOf", "allOf", "oneOf")), schemas(depth));
            case 29 -> schema.set("not", schema(depth - 1));
            case 30 ->
                schema.withObject(isNew ? "/dependentRequired" : "/dependencies")
                        .set(any(NAMES), NODES.arrayNode().add(any(NAMES)));
            case 31 ->
                schema.withObject(isNew ? "/dependentSchemas" : "/dependencies").set(any(NAMES), schema(depth - 1));
            case 32 -> schema.set("contains", schema(depth - 1));
            case 33 -> {
                schema.set("contains", schema(depth - 1));
                schema.remove(List.of("minContains", "maxContains")); // The validator wants them to go together.
                schema.put(isNew ? any(List.of("minContains", "maxContains")) : "minItems", 1 + random.nextInt(2));
            }
            case 34 -> schema.set("propertyNames", schema(0));
            case 35, 36, 37 -> schema.put("$ref", reference());
            case 38, 39 ->
                schema.set(
                        isNew ? "unevaluatedProperties" : "additionalProperties",
                        chance(2) ? NODES.booleanNode(false) : schema(depth - 1));
            case 40 -> schema.set(isNew ? "unevaluatedItems" : "not", chance(2) ? NODES.booleanNode(false) : schema(0));
            case 41 -> schema.put(isNewest ? "$dynamicRef" : "$ref", isNewest ? "#name" : reference());
            default -> {
                schema.set("if", schema(depth - 1));
                schema.set("then", schema(depth - 1));
                if (chance(2)) {
                    schema.set("else", schema(depth - 1));
                }
            }
        }
    }

    /** The same with a keyword more, less or different somewhere. */
    JsonNode changed(JsonNode schema, int depth) {
        if (!schema.isObject() || schema.isEmpty()) {
            return schema(depth);
        }
        ObjectNode changed = schema.deepCopy();
        Iterator<String> names = changed.fieldNames();
        String name = names.next();
        while (names.hasNext() && !chance(2)) {
            name = names.next();
        }
        JsonNode value = changed.get(name);
        if (value.isNumber()) {
            changed.put(
                    name,
                    Math.max(
                            name.equals("multipleOf") || name.endsWith("Contains") ? 1 : 0,
                            value.asInt() + random.nextInt(3) - 1));
        } else if (value.isObject() && !value.isEmpty() && chance(2)) {
            String inner = value.fieldNames().next();
            if (MAPS.contains(name)) {
                inner = any(value.properties().stream().map(Map.Entry::getKey).toList());
                ((ObjectNode) value).set(inner, changed(value.get(inner), depth - 1));
            } else {
                changed.set(name, changed(value, depth - 1));
            }
        } else if (value.isArray() && !value.isEmpty() && value.get(0).isObject() && chance(2)) {
            int index = random.nextInt(value.size());
            ((ArrayNode) value).set(index, changed(value.get(index), depth - 1));
        } else if (chance(2) && !KEPT.contains(name)) {
            changed.remove(name);
        } else {
            keyword(changed, depth);
        }
        return changed;
    }

    /** The same in other words: with remarks, and with some schemas one step further away. */
    JsonNode reworded(JsonNode schema) {
        if (!schema.isObject()) {
            return schema;
        }
        ObjectNode reworded = NODES.objectNode();
        reworded.put("title", "In other words");
        schema.properties().forEach(field -> reworded.set(field.getKey(), field.getValue()));
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            JsonNode inner = reworded(property.getValue());
            ObjectNode properties = reworded.withObject("/properties").deepCopy();
            properties.set(
                    property.getKey(),
                    chance(2)
                            ? inner
                            : NODES.objectNode().set("allOf", NODES.arrayNode().add(inner)));
            reworded.set("properties", properties);
        }
        return reworded;
    }

    JsonNode value(int depth) {
        return switch (random.nextInt(depth <= 0 ? 6 : 10)) {
            case 0 -> NODES.textNode(any(List.of("", "a", "xb", "abc", "xaab")));
            case 1, 2 -> NODES.numberNode(random.nextInt(6));
            case 3 -> NODES.numberNode(random.nextInt(10) / 2.0);
            case 4 -> NODES.booleanNode(random.nextBoolean());
            case 5 -> NODES.nullNode();
            case 6, 7, 8 -> {
                ObjectNode object = NODES.objectNode();
                for (int count = random.nextInt(4); count > 0; count--) {
                    object.set(any(NAMES), value(depth - 1));
                }
                yield object;
            }
            default -> {
                ArrayNode array = NODES.arrayNode();
                for (int count = random.nextInt(4); count > 0; count--) {
                    array.add(value(depth - 1));
                }
                yield array;
            }
        };
    }
}
