package io.millrace.feature.schemas.http;

import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaEventCodec;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.http.ApiReply;
import io.millrace.http.MediaTypes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;

/** Renders schemas as JSON, omitting empty fields and the type if it is Avro. Stateless. */
final class SchemaJson {
    private SchemaJson() {}

    static ApiReply reply(Object json) {
        return ApiReply.of(200, MediaTypes.SCHEMA_REGISTRY, Json.encodeToBuffer(json));
    }

    /** Returns the schema text verbatim, for saving to a file. */
    static ApiReply raw(String text) {
        return ApiReply.of(200, MediaTypes.SCHEMA_REGISTRY, Buffer.buffer(text));
    }

    /** Renders a version with all its details. */
    static JsonObject version(SchemaVersion version, SchemaContent content) {
        JsonObject json = new JsonObject()
                .put("subject", version.subject().toString())
                .put("version", version.version())
                .put("id", version.id());
        json.mergeIn(content(version, content));
        return version.deleted() ? json.put("deleted", true) : json;
    }

    /** Renders the schema of an ID. */
    static JsonObject content(SchemaVersion version, SchemaContent content) {
        return content(version.guid(), content);
    }

    /** Renders the result of registering a new or existing schema. */
    static JsonObject registered(int id, int version, SchemaContent content) {
        return new JsonObject().put("id", id).put("version", version).mergeIn(content(content.guid(), content));
    }

    private static JsonObject content(UUID guid, SchemaContent content) {
        JsonObject json = new JsonObject().put("guid", guid.toString());
        if (!content.type().equals(SchemaContent.AVRO)) {
            json.put("schemaType", content.type());
        }
        if (!content.references().isEmpty()) {
            json.put("references", new JsonArray(SchemaEventCodec.references(content.references())));
        }
        if (content.metadata() != null) {
            json.put("metadata", new JsonObject(content.metadata()));
        }
        if (content.ruleSet() != null) {
            json.put("ruleSet", new JsonObject(content.ruleSet()));
        }
        return json.put("schema", content.text());
    }

    /** Renders the subjects and versions that use a schema. */
    static JsonArray subjectVersions(List<SchemaVersion> versions) {
        JsonArray places = new JsonArray();
        versions.forEach(version -> places.add(
                new JsonObject().put("subject", version.subject().toString()).put("version", version.version())));
        return places;
    }
}
