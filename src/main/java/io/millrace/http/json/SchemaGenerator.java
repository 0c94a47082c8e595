package io.millrace.http.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Derives JSON Schemas from records. Requests are inlined. Responses become named components, which allow unknown fields
 * so that later versions can add some. Confined to the generation of one document.
 */
public final class SchemaGenerator {
    private enum Use {
        REQUEST,
        LENIENT_REQUEST,
        RESPONSE
    }

    private final Map<Class<?>, String> names = new HashMap<>();
    private final Map<String, Object> components = new TreeMap<>();

    public JsonObject request(JsonShape shape, boolean ignoreUnknown) {
        return schema(shape, ignoreUnknown ? Use.LENIENT_REQUEST : Use.REQUEST);
    }

    public JsonObject response(JsonShape shape) {
        return schema(shape, Use.RESPONSE);
    }

    /** Returns the schemas that the responses refer to, by name. */
    public JsonObject components() {
        return new JsonObject(components);
    }

    private JsonObject schema(JsonShape shape, Use use) {
        return switch (shape.kind()) {
            case STRING -> type("string");
            case ENUM -> type("string").put("enum", shape.constants());
            case BOOLEAN -> type("boolean");
            case INT -> type("integer").put("format", "int32");
            case LONG -> type("integer").put("format", "int64");
            case NUMBER -> type("number");
            case LIST -> type("array").put("items", element(shape.element(), use));
            case MAP -> type("object").put("additionalProperties", element(shape.element(), use));
            case RECORD -> use == Use.RESPONSE ? reference(shape.type()) : object(shape.type(), use);
            case UNION ->
                JsonObject.of(
                        "anyOf",
                        Arrays.stream(shape.type().getPermittedSubclasses())
                                .map(variant -> schema(JsonShape.of(variant), use))
                                .toList());
            case ANY -> new JsonObject();
        };
    }

    private JsonObject element(JsonShape shape, Use use) {
        return shape.nullable() ? orNull(schema(shape, use)) : schema(shape, use);
    }

    private JsonObject reference(Class<?> type) {
        String name = names.get(type);
        if (name == null) {
            name = name(type);
            if (names.containsValue(name)) {
                name = type.getCanonicalName();
            }
            names.put(type, name);
            components.put(name, object(type, Use.RESPONSE));
        }
        return JsonObject.of("$ref", "#/components/schemas/" + name);
    }

    /** A record that is nested in another has that record's name as a prefix. */
    private static String name(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return (outer != null && outer.isRecord() ? name(outer) : "") + type.getSimpleName();
    }

    private JsonObject object(Class<?> type, Use use) {
        JsonObject properties = new JsonObject();
        JsonArray required = new JsonArray();
        for (RecordField field : RecordField.of(type)) {
            properties.put(field.name(), property(field, use));
            if (use == Use.RESPONSE ? !field.omittable() : field.isRequiredInRequests()) {
                required.add(field.name());
            }
        }
        JsonObject schema = type("object").put("properties", properties);
        if (use == Use.REQUEST) {
            schema.put("additionalProperties", false);
        }
        return required.isEmpty() ? schema : schema.put("required", required);
    }

    private JsonObject property(RecordField field, Use use) {
        JsonObject schema = schema(field.shape(), use);
        JsonObject value = schema.getJsonObject("items", schema);
        field.annotation(OneOf.class).ifPresent(oneOf -> value.put("enum", List.of(oneOf.value())));
        field.annotation(Quotable.class).ifPresent(quotable -> value.put("type", JsonArray.of("string", "boolean")));
        Optional<Range> range = field.annotation(Range.class);
        range.map(Range::min).filter(min -> min != Long.MIN_VALUE).ifPresent(min -> value.put("minimum", min));
        range.map(Range::max).filter(max -> max != Long.MAX_VALUE).ifPresent(max -> value.put("maximum", max));
        JsonObject property = use == Use.RESPONSE && field.shape().nullable() ? orNull(schema) : schema;
        field.annotation(Doc.class).ifPresent(doc -> property.put("description", doc.value()));
        return property;
    }

    private static JsonObject orNull(JsonObject schema) {
        if (schema.getValue("type") instanceof String type && !schema.containsKey("enum")) {
            return schema.put("type", JsonArray.of(type, "null"));
        }
        return schema.isEmpty() ? schema : JsonObject.of("anyOf", JsonArray.of(schema, type("null")));
    }

    private static JsonObject type(String name) {
        return JsonObject.of("type", name);
    }
}
