package io.millrace.feature.schemas.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.BrokerHttpClient.Response;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.Outcome;
import io.millrace.feature.schemas.format.SchemaFormats;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.SchemaReference;
import io.millrace.feature.schemas.type.SchemaText;
import io.millrace.feature.schemas.type.SchemaType;
import io.millrace.log.record.SchemaTag;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A client for any schema registry that implements Confluent's REST API. Thread-safe because it has no mutable state.
 */
final class SchemaClient {
    private static final int NOT_FOUND = 404;

    private final BrokerHttpClient registry;

    SchemaClient(BrokerHttpClient registry) {
        this.registry = registry;
    }

    /** The latest version of a subject. Immutable. */
    record Latest(int id, Outcome<ParsedSchema> schema) {}

    /**
     * Returns the schema that a record references or the reason it is unusable, or empty if the registry does not have
     * it.
     */
    Optional<Outcome<ParsedSchema>> find(SchemaTag tag) {
        String path = switch (tag) {
            case SchemaTag.Id(int id) -> "/schemas/ids/" + id;
            case SchemaTag.Guid named -> "/schemas/guids/" + named.guid();
        };
        return get(path).map(this::parsed);
    }

    /** Returns the latest schema of a subject, or empty if the subject does not exist. */
    Optional<Latest> latest(String subject) {
        return get("/subjects/" + BrokerHttpClient.urlEncode(subject) + "/versions/latest")
                .map(found -> new Latest(found.getInteger("id"), parsed(found)));
    }

    /** Returns a topic's own configs, or none if the server is another registry, or does not show the topic. */
    Map<String, String> topicConfigs(String topic) {
        try {
            return get("/admin/topics/" + BrokerHttpClient.urlEncode(topic)).stream()
                    .flatMap(described -> described.getJsonObject("overrides", new JsonObject()).stream())
                    .collect(Collectors.toMap(Map.Entry::getKey, config -> String.valueOf(config.getValue())));
        } catch (CommandFailure onlyRegistry) {
            return Map.of(); // The request for the schema reports a server that does not work at all.
        }
    }

    private Outcome<ParsedSchema> parsed(JsonObject schema) {
        return SchemaFormats.parseRegistered(
                text(schema),
                reference -> get("/subjects/" + BrokerHttpClient.urlEncode(reference.subject()) + "/versions/"
                                + reference.version() + "?deleted=true")
                        .map(SchemaClient::text));
    }

    /** Any response other than a schema or "not found" fails the command with the registry's error. */
    private Optional<JsonObject> get(String path) {
        try {
            Response answer = registry.send("GET", path, "");
            return answer.status() == NOT_FOUND
                    ? Optional.empty()
                    : Optional.of((JsonObject) registry.requireSuccess(answer));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The command was interrupted", interrupted);
        }
    }

    private static SchemaText text(JsonObject schema) {
        List<SchemaReference> references = new ArrayList<>();
        for (Object each : schema.getJsonArray("references", new JsonArray())) {
            JsonObject reference = (JsonObject) each;
            references.add(new SchemaReference(
                    reference.getString("name"), reference.getString("subject"), reference.getInteger("version")));
        }
        SchemaType type =
                SchemaType.fromName(schema.getString("schemaType", "AVRO")).orElse(SchemaType.AVRO);
        return new SchemaText(type, schema.getString("schema"), references);
    }
}
