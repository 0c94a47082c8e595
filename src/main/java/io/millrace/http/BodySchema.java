package io.millrace.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The OpenAPI schema of a JSON request body. Immutable. */
public final class BodySchema {
    private final Map<String, JsonObject> properties;
    private final List<String> required;
    private final List<String> mediaTypes;

    private BodySchema(Map<String, JsonObject> properties, List<String> required, List<String> mediaTypes) {
        this.properties = properties;
        this.required = required;
        this.mediaTypes = mediaTypes;
    }

    /** Returns an object schema with no fields yet. */
    public static BodySchema object() {
        return new BodySchema(Map.of(), List.of(), List.of(ApiReply.JSON));
    }

    public static JsonObject text() {
        return new JsonObject().put("type", "string");
    }

    /** A string enumeration. */
    public static JsonObject oneOf(String... words) {
        return text().put("enum", new JsonArray(List.of(words)));
    }

    public static JsonObject number() {
        return new JsonObject().put("type", "integer").put("format", "int64");
    }

    public static JsonObject flag() {
        return new JsonObject().put("type", "boolean");
    }

    /** A boolean that may be quoted, because Confluent's REST proxy takes it as a string. */
    public static JsonObject quotableFlag() {
        return new JsonObject().put("type", new JsonArray().add("string").add("boolean"));
    }

    /** Any JSON value. */
    public static JsonObject anyValue() {
        return new JsonObject();
    }

    /** A map of names to strings, in which null removes an entry. */
    public static JsonObject stringMap() {
        return new JsonObject()
                .put("type", "object")
                .put(
                        "additionalProperties",
                        new JsonObject()
                                .put("type", new JsonArray().add("string").add("null")));
    }

    public static JsonObject listOf(JsonObject element) {
        return new JsonObject().put("type", "array").put("items", element);
    }

    public static JsonObject listOf(BodySchema element) {
        return listOf(element.toJson());
    }

    /** Returns a copy with an additional optional field. */
    public BodySchema with(String name, JsonObject schema) {
        Map<String, JsonObject> more = new LinkedHashMap<>(properties);
        more.put(name, schema);
        return new BodySchema(more, required, mediaTypes);
    }

    /** Returns a copy with an additional required field. */
    public BodySchema withRequired(String name, JsonObject schema) {
        List<String> more = new ArrayList<>(required);
        more.add(name);
        return new BodySchema(with(name, schema).properties, more, mediaTypes);
    }

    /** Returns a copy with different media types. */
    public BodySchema withMediaTypes(String... types) {
        return new BodySchema(properties, required, List.of(types));
    }

    /** Returns whether the body contains records, whose format is given by the media type. */
    boolean containsRecords() {
        return mediaTypes.stream().allMatch(type -> type.startsWith(MediaTypes.KAFKA));
    }

    List<String> mediaTypes() {
        return mediaTypes;
    }

    /** Returns the JSON Schema, which disallows unknown fields. */
    public JsonObject toJson() {
        JsonObject fields = new JsonObject();
        properties.forEach(fields::put);
        JsonObject schema =
                new JsonObject().put("type", "object").put("properties", fields).put("additionalProperties", false);
        return required.isEmpty() ? schema : schema.put("required", new JsonArray(required));
    }
}
