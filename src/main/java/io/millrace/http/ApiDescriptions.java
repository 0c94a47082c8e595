package io.millrace.http;

import io.millrace.common.AlertNames;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The descriptions of operations and parameters in the OpenAPI document. They are loaded from a jar resource, which
 * keeps all the text in one place. Immutable.
 */
final class ApiDescriptions {
    private static final String RESOURCE = "openapi/descriptions.json";
    private static final String ALERTS = "GET /admin/alerts";

    private final JsonObject operations;
    private final JsonObject parameters;
    private final JsonObject fields;
    private final JsonObject preferredNames;
    private final JsonObject operationFields;

    private ApiDescriptions(JsonObject descriptions) {
        this.operations = descriptions.getJsonObject("operations");
        this.parameters = descriptions.getJsonObject("parameters");
        this.fields = descriptions.getJsonObject("fields");
        this.preferredNames = descriptions.getJsonObject("preferredNames");
        this.operationFields = descriptions.getJsonObject("operationFields");
    }

    static ApiDescriptions read() {
        try (InputStream in = ApiDescriptions.class.getClassLoader().getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new IllegalStateException("The jar does not contain " + RESOURCE);
            }
            return new ApiDescriptions(Buffer.buffer(in.readAllBytes()).toJsonObject());
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read " + RESOURCE + " from the jar", e);
        }
    }

    /** Adds a description to each operation and to each of its parameters. */
    void addTo(JsonObject paths) {
        for (Map.Entry<String, Object> path : paths) {
            for (Map.Entry<String, Object> verb : (JsonObject) path.getValue()) {
                String name = verb.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                JsonObject operation = (JsonObject) verb.getValue();
                if (!operation.getString("summary", "").isEmpty()) {
                    continue;
                }
                if (operations.containsKey(name)) {
                    operation.put("summary", operations.getString(name));
                }
                if (operationFields.containsKey(name)) {
                    operation.put("description", fieldList(name) + (name.equals(ALERTS) ? alertNames() : ""));
                }
                operation.getJsonArray("parameters").forEach(each -> describe(name, (JsonObject) each));
            }
        }
    }

    /** Returns the preferred names of an operation's response fields, by their legacy names. */
    Map<String, String> preferredNames(String operation) {
        Map<String, String> names = new LinkedHashMap<>();
        for (Object field : operationFields.getJsonArray(operation, new JsonArray())) {
            String preferred =
                    preferredNames.getString(operation + " " + field, preferredNames.getString(field.toString()));
            if (preferred != null) {
                names.put(field.toString(), preferred);
            }
        }
        return names;
    }

    /** A Markdown list that explains the JSON fields whose names are not standard Kafka terms. */
    private String fieldList(String operation) {
        Map<String, String> preferred = preferredNames(operation);
        return operationFields.getJsonArray(operation).stream()
                .map(String::valueOf)
                .map(name -> "- " + label(name, preferred) + ": "
                        + fields.getString(operation + " " + name, fields.getString(name)) + ".")
                .collect(Collectors.joining("\n", "Selected fields:\n\n", ""));
    }

    private static String label(String name, Map<String, String> preferred) {
        return preferred.containsKey(name)
                ? "`" + preferred.get(name) + "` (legacy name `" + name + "`)"
                : "`" + name + "`";
    }

    /** A Markdown table of the alerts that have two names. */
    private static String alertNames() {
        return AlertNames.renamed().entrySet().stream()
                .map(names -> "| `" + names.getKey() + "` | `" + names.getValue() + "` |")
                .collect(Collectors.joining(
                        "\n",
                        "\n\nThe two names differ for these alerts:\n\n| `name` | `alert` |\n| --- | --- |\n",
                        ""));
    }

    private void describe(String operation, JsonObject parameter) {
        String name = parameter.getString("name");
        JsonObject known = parameters.getJsonObject(operation + " " + name, parameters.getJsonObject(name));
        if (known != null && parameter.getString("in").equals("query")) {
            JsonObject schema = known.copy();
            parameter.put("description", schema.remove("description")).put("schema", schema);
        }
    }
}
