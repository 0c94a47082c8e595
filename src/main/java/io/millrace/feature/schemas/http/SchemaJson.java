package io.millrace.feature.schemas.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.type.SchemaReference;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The requests and responses that the registry's routes share with its commands. They use Confluent's field names. */
public final class SchemaJson {
    private SchemaJson() {}

    /** A schema as clients send it. {@link RegistryRequest} reads it, with Confluent's error codes. */
    public record SchemaSubmission(
            String schema,

            @JsonProperty("schemaType") @OneOf({"AVRO", "PROTOBUF", "JSON"}) @Nullable
            String schemaType,

            List<SchemaReference> references,
            @JsonInclude(NON_NULL) @Nullable Map<String, @Nullable Object> metadata,

            @JsonProperty("ruleSet") @JsonInclude(NON_NULL) @Nullable
            Map<String, @Nullable Object> ruleSet,

            @Doc("Only in IMPORT mode") @JsonInclude(NON_NULL) @Nullable
            Integer id,

            @JsonInclude(NON_NULL) @Nullable Integer version) {
        public static SchemaSubmission of(String schema, String type, List<SchemaReference> references) {
            return new SchemaSubmission(schema, type, references, null, null, null, null);
        }
    }

    /** The content of a registered schema. */
    public record StoredSchema(
            String guid,

            @Doc("Absent for Avro") @JsonProperty("schemaType") @JsonInclude(NON_NULL) @Nullable
            String schemaType,

            @JsonInclude(NON_EMPTY) List<SchemaReference> references,
            @JsonInclude(NON_NULL) @Nullable Map<String, @Nullable Object> metadata,

            @JsonProperty("ruleSet") @JsonInclude(NON_NULL) @Nullable
            Map<String, @Nullable Object> ruleSet,

            String schema) {
        public StoredSchema {
            references = Objects.requireNonNullElse(references, List.of());
        }

        static StoredSchema of(UUID guid, SchemaContent content) {
            return new StoredSchema(
                    guid.toString(),
                    content.type().equals(SchemaContent.AVRO) ? null : content.type(),
                    content.references(),
                    content.metadata(),
                    content.ruleSet(),
                    content.text());
        }
    }

    /** A version of a subject. */
    public record VersionedSchema(
            String subject,
            int version,
            int id,
            @JsonUnwrapped StoredSchema content,
            @JsonInclude(NON_NULL) @Nullable Boolean deleted) {
        static VersionedSchema of(SchemaVersion version, SchemaContent content) {
            return new VersionedSchema(
                    version.subject().toString(),
                    version.version(),
                    version.id(),
                    StoredSchema.of(version.guid(), content),
                    version.deleted() ? true : null);
        }
    }

    /** The result of registering a new or existing schema. */
    public record RegisteredSchema(
            int id, int version, @JsonUnwrapped StoredSchema content) {
        static RegisteredSchema of(int id, int version, SchemaContent content) {
            return new RegisteredSchema(id, version, StoredSchema.of(content.guid(), content));
        }
    }

    /** The result of a compatibility check. */
    public record SchemaCompatibility(
            @JsonProperty("is_compatible") boolean compatible,

            @Doc("Only with verbose=true") @JsonInclude(NON_NULL) @Nullable
            List<String> messages) {}

    /** A page of subjects. */
    public record SubjectList(int total, long page, long pageSize, List<SubjectSummary> subjects) {}

    /** A subject and its latest version. */
    public record SubjectSummary(
            String subject,
            int version,
            int id,
            String type,
            @Doc("The number of versions") int versions,
            boolean deleted,
            String compatibility) {}
}
