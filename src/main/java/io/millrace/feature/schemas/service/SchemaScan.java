package io.millrace.feature.schemas.service;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.OperationError.RecordError;
import io.millrace.common.config.topic.SchemaChecks;
import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.SchemaTag;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One scan of a produce request for records that do not reference a schema registered for their topic. Not thread-safe.
 */
final class SchemaScan {
    private static final int MAX_RECORD_ERRORS = 100;

    private final String topic;
    private final SchemaChecks checks;
    private final SchemaCatalog catalog;
    private final SchemaLookup lookup;
    private final List<RecordError> recordErrors = new ArrayList<>(0);
    private final Set<Integer> unparsed = new LinkedHashSet<>(0);

    SchemaScan(String topic, SchemaChecks checks, SchemaCatalog catalog, SchemaLookup lookup) {
        this.topic = topic;
        this.checks = checks;
        this.catalog = catalog;
        this.lookup = lookup;
    }

    /** Reads whole batches. Skips corrupt ones, which the log rejects with its own error. */
    void read(ByteBuffer records) {
        int position = records.position();
        while (records.limit() - position >= RecordBatch.HEADER_BYTES) {
            RecordBatch batch = new RecordBatch().wrap(records, position);
            int sizeBytes = batch.sizeBytes();
            if (sizeBytes < RecordBatch.HEADER_BYTES || sizeBytes > records.limit() - position) {
                return;
            }
            read(batch);
            position += sizeBytes;
        }
    }

    private void read(RecordBatch batch) {
        try (RecordReader reader = RecordReader.open(batch)) {
            for (int index = 0; recordErrors.size() < MAX_RECORD_ERRORS && reader.next(); index++) {
                List<RecordHeader> headers = reader.headers();
                if (checks.keys()) {
                    checkPayload(
                            index, "key", reader.key(), header(headers, WireFormat.KEY_HEADER), checks.keySubject());
                }
                if (checks.values()) {
                    checkPayload(
                            index,
                            "value",
                            reader.value(),
                            header(headers, WireFormat.VALUE_HEADER),
                            checks.valueSubject());
                }
            }
        } catch (CorruptRecordException damaged) {
            return; // The log detects the same corruption and rejects the batch.
        }
    }

    private static @Nullable ByteBuffer header(List<RecordHeader> headers, String name) {
        for (RecordHeader header : headers) {
            if (header.key().equals(name)) {
                return header.value();
            }
        }
        return null;
    }

    private void checkPayload(
            int index,
            String part,
            @Nullable ByteBuffer payload,
            @Nullable ByteBuffer header,
            SchemaChecks.SubjectNameStrategy strategy) {
        if (payload == null) {
            return;
        }
        Optional<SchemaTag> tag = WireFormat.read(payload, header).map(FramedPayload::tag);
        if (tag.isEmpty()) {
            addError(index, "has a " + part + " without a schema ID");
            return;
        }
        List<SchemaVersion> versions = versions(tag.get());
        Optional<String> subject = subject(part, versions, strategy);
        boolean registered = subject.isPresent()
                && versions.stream()
                        .anyMatch(version -> !version.deleted()
                                && version.subject().toString().equals(subject.get()));
        if (!registered) {
            addError(
                    index,
                    "has a " + part + " with schema " + tag.get() + ", which is not registered under "
                            + subject.map(name -> "subject " + name).orElse("the subject for its record name"));
        }
    }

    private List<SchemaVersion> versions(SchemaTag tag) {
        return tag instanceof SchemaTag.Id id
                ? catalog.versionsById(SubjectName.DEFAULT_CONTEXT, id.id())
                : catalog.versionsByGuid(((SchemaTag.Guid) tag).guid());
    }

    /** Returns the subject that a schema must be registered under; empty while the schema's name is unknown. */
    private Optional<String> subject(
            String part, List<SchemaVersion> versions, SchemaChecks.SubjectNameStrategy strategy) {
        if (strategy == SchemaChecks.SubjectNameStrategy.TOPIC_NAME) {
            return Optional.of(topic + "-" + part);
        }
        Optional<Integer> id = versions.stream().map(SchemaVersion::id).findFirst();
        Optional<ParsedSchema> schema = id.flatMap(lookup::cached);
        if (schema.isEmpty()) {
            id.ifPresent(unparsed::add);
        }
        return schema.flatMap(ParsedSchema::name)
                .map(name -> strategy == SchemaChecks.SubjectNameStrategy.RECORD_NAME ? name : topic + "-" + name);
    }

    private void addError(int index, String what) {
        recordErrors.add(new RecordError(index, "record " + index + " of the batch " + what));
    }

    boolean isValid() {
        return recordErrors.isEmpty();
    }

    /** Ids whose schemas have to be parsed before their subject is known. */
    Set<Integer> unparsed() {
        return unparsed;
    }

    OperationError error() {
        return new OperationError(
                Reason.INVALID_RECORD,
                topic + " accepts only records with registered schemas: "
                        + recordErrors.get(0).message() + ".",
                recordErrors);
    }
}
