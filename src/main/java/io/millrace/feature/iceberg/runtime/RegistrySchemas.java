package io.millrace.feature.iceberg.runtime;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.files.BlockingAwait;
import io.millrace.feature.iceberg.table.rows.RowSchemas;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.log.record.SchemaTag;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Looks up schemas in the registry, blocking the translation thread. Thread-safe because it has no state of its own.
 */
public final class RegistrySchemas implements RowSchemas {
    private final SchemaLookup lookup;

    public RegistrySchemas(SchemaLookup lookup) {
        this.lookup = lookup.strict(); // A row is written once, so an outage must not count as a missing schema.
    }

    /**
     * Returns the resolver for a topic, whose config may name subjects for payloads without a schema ID. Blocks on the
     * registry.
     */
    RowSchemas forTopic(Map<String, String> settings) throws IOException {
        return new TopicSchemas(this, newest(settings, "key.schema.subject"), newest(settings, "value.schema.subject"));
    }

    /** Returns the schema that the topic's next keys or values are likely to use. */
    Future<Optional<SchemaLookup.Latest>> expected(TopicRegistration topic, boolean isKey) {
        String side = isKey ? "key" : "value";
        String named = topic.overrides().getOrDefault(side + ".schema.subject", "");
        return lookup.latest(named.isEmpty() ? topic.name() + "-" + side : named);
    }

    private Optional<Outcome<SchemaTag>> newest(Map<String, String> settings, String key) throws IOException {
        String subject = settings.getOrDefault(key, "");
        return subject.isEmpty()
                ? Optional.empty()
                : Optional.of(BlockingAwait.await(lookup.latest(subject), "the schema registry")
                        .<Outcome<SchemaTag>>map(latest -> Outcome.done(new SchemaTag.Id(latest.id())))
                        .orElseGet(() -> Outcome.refused(
                                Reason.INVALID_RECORD,
                                "subject " + subject + ", which is set in the topic config " + key
                                        + ", does not exist in the schema registry")));
    }

    @Override
    public Outcome<ParsedSchema> find(SchemaTag tag) throws IOException {
        Future<Optional<ParsedSchema>> asked = switch (tag) {
            case SchemaTag.Id(int id) -> lookup.find(id);
            case SchemaTag.Guid named -> lookup.find(named.guid());
        };
        return BlockingAwait.await(asked, "the schema registry")
                .<Outcome<ParsedSchema>>map(Outcome::done)
                .orElseGet(() -> Outcome.refused(
                        Reason.INVALID_RECORD,
                        "schema " + tag + " does not exist in the schema registry or cannot be parsed"));
    }
}
