package io.millrace.feature.schemas.http;

import io.millrace.feature.schemas.coordinator.JsonTree;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaEventCodec;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonSyntaxError;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses the common parts of registry requests. It is as lenient as Confluent's registry: booleans are
 * case-insensitive, and unknown fields and parameters are ignored. Stateless.
 */
final class RegistryRequest {
    private static final int LATEST = -1;

    /** The fields of the registry's requests and responses. */
    private static final Set<String> BODY_FIELDS = Set.of(
            "schema",
            "schemaType",
            "references",
            "metadata",
            "ruleSet",
            "subject",
            "version",
            "id",
            "guid",
            "ts",
            "deleted");

    private RegistryRequest() {}

    /** The subject in the path. */
    static SubjectName subject(ApiRequest request) {
        return requireValid(scope(request));
    }

    static SubjectName requireValid(SubjectName subject) {
        boolean unprintable = subject.name().chars().anyMatch(Character::isISOControl);
        if (unprintable
                || subject.isContext()
                || subject.name().equals("__GLOBAL")
                || subject.name().equals("__EMPTY")) {
            throw new RequestRejectedException(
                    ProblemCode.INVALID_SUBJECT,
                    "Invalid subject name '" + subject.name()
                            + "'. It must not be empty, contain control characters, or be __GLOBAL or __EMPTY.");
        }
        return subject;
    }

    /** Returns the scope of a config request: a subject, a context or the whole registry. */
    static SubjectName scope(ApiRequest request) {
        return SubjectAccess.scope(request.path());
    }

    /** Returns the context that the client's base URL selects. */
    static SubjectName context(ApiRequest request) {
        return SubjectAccess.context(request.path());
    }

    /** Returns the version in the path, or empty for {@code latest}. */
    static Optional<Integer> version(ApiRequest request) {
        String text = request.pathParameter("version").strip();
        if (text.toLowerCase(Locale.ROOT).equals("latest")) {
            return Optional.empty();
        }
        try {
            int version = Integer.parseInt(text);
            if (version > 0 || version == LATEST) {
                return version == LATEST ? Optional.empty() : Optional.of(version);
            }
        } catch (NumberFormatException notANumber) {
            // Reported below.
        }
        throw new RequestRejectedException(
                ProblemCode.INVALID_VERSION,
                "Invalid version '" + text + "'. It must be a positive integer or latest.");
    }

    /** Returns the schema ID in the path. */
    static int id(ApiRequest request) {
        try {
            return Integer.parseInt(request.pathParameter("id").strip());
        } catch (NumberFormatException notANumber) {
            throw new RequestRejectedException(
                    ProblemCode.SCHEMA_NOT_FOUND,
                    "Invalid schema ID '" + request.pathParameter("id") + "'. It must be a number.");
        }
    }

    static boolean booleanParam(ApiRequest request, String name) {
        return request.queryParameter(name)
                .map(value -> value.equalsIgnoreCase("true") || value.isEmpty())
                .orElse(false);
    }

    /** Like {@link #booleanParam}, but rejects a value that is not a boolean. For requests that delete something. */
    static boolean strictFlag(ApiRequest request, String name) {
        boolean set = booleanParam(request, name);
        String text = request.queryParameter(name).orElse("false");
        if (!set && !text.equalsIgnoreCase("false")) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, name + "=" + text + " must be true or false.");
        }
        return set;
    }

    /** Returns the properties in the query, whose names and values are repeated parameters. */
    static Map<String, String> properties(ApiRequest request) {
        List<String> names = request.queryValues("key");
        List<String> values = request.queryValues("value");
        Map<String, String> properties = new HashMap<>();
        for (int index = 0; index < Math.min(names.size(), values.size()); index++) {
            properties.put(names.get(index), values.get(index));
        }
        return properties;
    }

    /** Returns the requested page of a list. */
    static <T> List<T> page(ApiRequest request, List<T> all) {
        int offset = number(request, "offset", 0);
        int limit = number(request, "limit", -1);
        int from = Math.min(Math.max(offset, 0), all.size());
        int to = limit < 0 ? all.size() : Math.min(all.size(), from + Math.min(limit, all.size()));
        return all.subList(from, to);
    }

    private static int number(ApiRequest request, String name, int otherwise) {
        String text = request.queryParameter(name).orElse("");
        try {
            return text.isEmpty() ? otherwise : Integer.parseInt(text.strip());
        } catch (NumberFormatException notANumber) {
            throw new RequestRejectedException(ProblemCode.BAD_PARAMETER, name + "=" + text + " must be a number.");
        }
    }

    /** Parses the body as a JSON object. */
    static Map<String, @Nullable Object> body(ApiRequest request) {
        return fields(request.body());
    }

    static Map<String, @Nullable Object> fields(Buffer json) {
        try {
            return json.length() == 0 ? Map.of() : JsonTree.read(ByteBuffer.wrap(json.getBytes()));
        } catch (IllegalArgumentException malformed) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_JSON,
                    "The request body must be a JSON object: " + JsonSyntaxError.of(malformed) + ".");
        }
    }

    /** Returns the content to register. Metadata and rules without a schema apply to the existing schema. */
    static SchemaContent registration(Map<String, @Nullable Object> body) {
        boolean hasNone =
                body.get("schema") == null || body.get("schema").toString().isBlank();
        return hasNone && (body.get("metadata") != null || body.get("ruleSet") != null)
                ? new SchemaContent(SchemaContent.AVRO, "", List.of(), metadata(body), ruleSet(body))
                : content(body);
    }

    /** Such a text is a valid JSON Schema, which has no rules and so accepts every record. */
    private static boolean isSavedBody(String text) {
        try {
            return text.contains("\"schema\"")
                    && Json.decodeValue(text) instanceof JsonObject object
                    && object.containsKey("schema")
                    && BODY_FIELDS.containsAll(object.fieldNames());
        } catch (DecodeException notJson) {
            return false;
        }
    }

    /** The schema in a body. */
    static SchemaContent content(Map<String, @Nullable Object> body) {
        if (!(body.get("schema") instanceof String text)) {
            throw invalid("The field 'schema' must contain the schema as a string.");
        }
        if (text.isBlank()) {
            throw invalid("The schema is empty: the field 'schema' contains only whitespace.");
        }
        if (body.get("id") == null && isSavedBody(text)) { // An import keeps what its source has.
            throw invalid(
                    "This is a request or response body of the registry, not a schema. Use only the value of its field 'schema', which 'jq -r .schema' extracts.");
        }
        try {
            return new SchemaContent(
                    body.get("schemaType") instanceof String type
                            ? type.strip().toUpperCase(Locale.ROOT)
                            : SchemaContent.AVRO,
                    text,
                    SchemaEventCodec.readReferences(body.get("references")),
                    metadata(body),
                    ruleSet(body));
        } catch (IllegalArgumentException malformed) {
            throw invalid("Invalid schema references: " + malformed.getMessage());
        }
    }

    private static RequestRejectedException invalid(String detail) {
        return new RequestRejectedException(ProblemCode.INVALID_SCHEMA, detail);
    }

    private static @Nullable Map<String, @Nullable Object> metadata(Map<String, @Nullable Object> body) {
        return SchemaAttachments.metadata("metadata", body.get("metadata"));
    }

    private static @Nullable Map<String, @Nullable Object> ruleSet(Map<String, @Nullable Object> body) {
        String field = body.containsKey("ruleSet") ? "ruleSet" : "ruleset";
        return SchemaAttachments.ruleSet(field, body.get(field));
    }

    /** Returns an optional number in the body, or 0 if it is absent. */
    static int number(Map<String, @Nullable Object> body, String name) {
        return body.get(name) instanceof Number number ? Math.max(0, number.intValue()) : 0;
    }
}
