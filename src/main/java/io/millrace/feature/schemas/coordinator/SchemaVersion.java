package io.millrace.feature.schemas.coordinator;

import io.millrace.feature.schemas.type.SchemaReference;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The in-memory form of a registered version, without its schema text. Immutable.
 *
 * @param id the schema ID, which is the same for equal content within a context
 * @param guid the hash of the content
 * @param properties the metadata properties, by which clients can look it up
 * @param sizeChars the length of the schema text
 * @param nonCanonicalKeys the non-canonical keys of other records for this version; normally empty
 * @param deleted whether it is soft-deleted: omitted from listings, but still available by ID
 * @param offset the offset of its record, or -1 if the text is not read from the log
 */
public record SchemaVersion(
        SubjectName subject,
        int version,
        int id,
        UUID guid,
        String type,
        List<SchemaReference> references,
        Map<String, String> properties,
        int sizeChars,
        Set<String> nonCanonicalKeys,
        boolean deleted,
        long offset) {
    static SchemaVersion of(SchemaEvent.VersionWritten written, long offset) {
        SchemaContent content = written.content();
        return new SchemaVersion(
                written.subject(),
                written.version(),
                written.id(),
                content.guid(),
                content.type().intern(),
                content.references(),
                content.properties(),
                content.text().length(),
                written.nonCanonicalKey().isEmpty() ? Set.of() : Set.of(written.nonCanonicalKey()),
                written.deleted(),
                offset);
    }

    SchemaVersion softDeleted() {
        return new SchemaVersion(
                subject, version, id, guid, type, references, properties, sizeChars, nonCanonicalKeys, true, offset);
    }

    /**
     * Returns this version as the successor of an older state, inheriting the non-canonical keys that are still in the
     * log.
     */
    SchemaVersion inheritKeys(SchemaVersion older) {
        if (older.nonCanonicalKeys.isEmpty()) {
            return this;
        }
        Set<String> keys = new TreeSet<>(nonCanonicalKeys);
        keys.addAll(older.nonCanonicalKeys);
        return new SchemaVersion(
                subject, version, id, guid, type, references, properties, sizeChars, Set.copyOf(keys), deleted, offset);
    }

    /** Returns whether this version has the given content. */
    boolean hasContent(ContentKey content) {
        return guid.equals(content.guid()) && type.equals(content.type());
    }

    ContentKey key() {
        return new ContentKey(subject.context(), type, guid);
    }
}
