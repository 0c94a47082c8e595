package io.millrace.http;

import io.millrace.http.json.SchemaGenerator;
import io.millrace.http.spec.RouteSpec;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Validates requests against their schema as the Strimzi bridge does, with the same messages. For example, it rejects
 * quoted numbers, which other clients may send. Records are left to their parser, so that they are not read twice.
 * Stateless.
 */
public final class StrimziValidation {
    private static final Set<String> NUMBERS = Set.of("partition", "timeout", "max_bytes");
    private static final Set<String> FLAGS = Set.of("async");
    private static final int MAX_ERRORS = 100;

    private StrimziValidation() {}

    /** Rejects an invalid request. */
    public static void check(Route route, ApiRequest request) {
        List<String> complaints = new ArrayList<>();
        request.path().forEach((name, text) -> checkText(name, text, complaints));
        request.query().forEach((name, text) -> checkText(name, text, complaints));

        List<RouteSpec.Content> bodies = route.spec().requests();
        // The body of a route that takes only Kafka media types contains records.
        if (request.body().length() > 0
                && !bodies.stream().allMatch(body -> body.mediaType().startsWith(MediaTypes.KAFKA))) {
            check(new SchemaGenerator().request(bodies.get(0).shape(), false), decoded(request), complaints);
        }
        if (!complaints.isEmpty()) {
            throw new RequestRejectedException(new Problem(
                    ProblemCode.BAD_REQUEST,
                    "The request does not match the schema in /openapi.json: " + String.join("; ", complaints) + ".",
                    complaints));
        }
    }

    private static Object decoded(ApiRequest request) {
        try {
            Object value = Json.decodeValue(request.body());
            return value == null ? new JsonObject() : value;
        } catch (DecodeException malformed) {
            return RequestBodies.parse(request.body()); // Throws the parse error.
        }
    }

    private static void checkText(String name, String text, List<String> complaints) {
        if (NUMBERS.contains(name) && !text.matches("-?[0-9]+")) {
            complaints.add(wrongType("string", "integer"));
        } else if (FLAGS.contains(name) && !text.matches("|true|false")) {
            complaints.add(wrongType("string", "boolean"));
        }
    }

    private static void check(JsonObject schema, Object value, List<String> complaints) {
        List<String> allowed = types(schema);
        String type = type(value);
        if (!allowed.isEmpty() && !allowed.contains(type)) {
            complaints.add(wrongType(type, String.join(", ", allowed)));
        } else if (value instanceof JsonObject object && schema.containsKey("properties")) {
            checkFields(schema, object, complaints);
        } else if (value instanceof JsonArray array && schema.containsKey("items")) {
            int before = complaints.size();
            for (int index = 0; index < array.size() && complaints.size() < MAX_ERRORS; index++) {
                check(schema.getJsonObject("items"), array.getValue(index), complaints);
            }
            if (complaints.size() > before) {
                complaints.add("Items did not match schema");
            }
        }
    }

    private static void checkFields(JsonObject schema, JsonObject object, List<String> complaints) {
        for (Object required : schema.getJsonArray("required", new JsonArray())) {
            if (!object.containsKey((String) required)) {
                complaints.add("Instance does not have required property \"" + required + "\"");
            }
        }
        for (String name : object.fieldNames()) {
            if (complaints.size() >= MAX_ERRORS) {
                return;
            }
            JsonObject field = schema.getJsonObject("properties").getJsonObject(name);
            Object value = object.getValue(name);
            if (field == null) {
                complaints.add(unknownProperty(name));
            } else if (value != null) { // Null means "not set", for clients that serialize every field.
                int before = complaints.size();
                check(field, value, complaints);
                if (complaints.size() > before) {
                    complaints.add("Property \"" + name + "\" does not match schema");
                }
            }
        }
    }

    /** Returns the bridge's message for an unknown field. */
    public static String unknownProperty(String name) {
        return "Property \"" + name + "\" does not match additional properties schema";
    }

    private static String wrongType(String type, String expected) {
        return "Instance type " + type + " is invalid. Expected " + expected;
    }

    private static List<String> types(JsonObject schema) {
        Object type = schema.getValue("type");
        if (type instanceof JsonArray several) {
            return several.stream().map(String::valueOf).toList();
        }
        return type == null ? List.of() : List.of(String.valueOf(type));
    }

    private static String type(Object value) {
        if (value instanceof String) {
            return "string";
        }
        if (value instanceof Boolean) {
            return "boolean";
        }
        if (value instanceof Integer || value instanceof Long) {
            return "integer";
        }
        return value instanceof JsonArray ? "array" : value instanceof JsonObject ? "object" : "number";
    }
}
