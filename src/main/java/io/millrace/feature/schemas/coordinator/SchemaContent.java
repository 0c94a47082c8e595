package io.millrace.feature.schemas.coordinator;

import io.millrace.feature.schemas.type.SchemaReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A schema without its subject, version and ID. Equal content has the same ID within a context. Immutable by
 * convention: the maps must not be modified.
 *
 * @param type {@code AVRO}, {@code PROTOBUF} or {@code JSON}
 * @param text the schema text as it is stored and returned
 * @param metadata user-defined tags and properties, or null
 * @param ruleSet rules that only clients interpret, or null
 */
public record SchemaContent(
        String type,
        String text,
        List<SchemaReference> references,
        @Nullable Map<String, @Nullable Object> metadata,
        @Nullable Map<String, @Nullable Object> ruleSet) {
    /** The default schema type. */
    public static final String AVRO = "AVRO";

    /** The supported schema types. */
    public static final List<String> TYPES = List.of("JSON", "PROTOBUF", AVRO);

    public SchemaContent {
        references = List.copyOf(references);
    }

    /** Returns a copy with different text. */
    public SchemaContent withText(String other) {
        return withTextAndReferences(other, references);
    }

    /** Returns a copy with different references. */
    public SchemaContent withReferences(List<SchemaReference> others) {
        return withTextAndReferences(text, others);
    }

    /** Returns a copy with different text and reordered references. */
    public SchemaContent withTextAndReferences(String other, List<SchemaReference> ordered) {
        return new SchemaContent(type, other, ordered, metadata, ruleSet);
    }

    /** Returns the properties in the metadata. */
    public Map<String, String> properties() {
        Map<String, String> properties = new HashMap<>();
        if (metadata != null && metadata.get("properties") instanceof Map<?, ?> written) {
            written.forEach((name, value) -> properties.put(String.valueOf(name), String.valueOf(value)));
        }
        return Map.copyOf(properties);
    }

    /** Returns the globally unique ID of this content, computed as in Confluent's registry, which excludes the type. */
    public UUID guid() {
        return ContentHash.of(this);
    }
}
