package io.millrace.feature.schemas.coordinator;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A record of {@code _schemas}. Immutable by convention: the maps must not be modified. */
public sealed interface SchemaEvent {
    /**
     * A version was registered, or rewritten in another state.
     *
     * @param deleted whether it is soft-deleted: omitted from listings, but still available by ID
     * @param extraFields the record's unknown or uninterpreted fields
     * @param nonCanonicalKey the record's key if another registry wrote its fields in a different order; normally empty
     */
    record VersionWritten(
            SubjectName subject,
            int version,
            int id,
            SchemaContent content,
            boolean deleted,
            Map<String, @Nullable Object> extraFields,
            String nonCanonicalKey)
            implements SchemaEvent {
        public VersionWritten(SubjectName subject, int version, int id, SchemaContent content, boolean deleted) {
            this(subject, version, id, content, deleted, Map.of(), "");
        }
    }

    /** A version was permanently deleted. */
    record VersionRemoved(SubjectName subject, int version) implements SchemaEvent {}

    /** A tombstone for a non-canonical key, which compaction treats as distinct from the version's canonical key. */
    record NonCanonicalKeyRemoved(String key) implements SchemaEvent {}

    /** All versions up to {@code lastVersion} were soft-deleted. */
    record SubjectSoftDeleted(SubjectName subject, int lastVersion) implements SchemaEvent {}

    /** A tombstone for the {@link SubjectSoftDeleted} of a subject that has no versions left. It changes no state. */
    record SoftDeletionRemoved(SubjectName subject) implements SchemaEvent {}

    /** All soft-deleted versions of a subject, or of all subjects in a context, were permanently deleted. */
    record SubjectCleared(SubjectName subject) implements SchemaEvent {}

    /**
     * The config of a subject, a context or the registry was set.
     *
     * @param settings the config, with Confluent's field names; null if it was deleted
     * @param nonCanonicalKey see {@link VersionWritten}
     */
    record ConfigSet(SubjectName subject, @Nullable Map<String, @Nullable Object> settings, String nonCanonicalKey)
            implements SchemaEvent {
        public ConfigSet(SubjectName subject, @Nullable Map<String, @Nullable Object> settings) {
            this(subject, settings, "");
        }
    }

    /** The mode of a subject, a context or the registry was set, or deleted if it is null. */
    record ModeSet(SubjectName subject, @Nullable RegistryMode mode, String nonCanonicalKey) implements SchemaEvent {
        public ModeSet(SubjectName subject, @Nullable RegistryMode mode) {
            this(subject, mode, "");
        }
    }

    /** A context was created or deleted. */
    record ContextSet(String context, boolean exists) implements SchemaEvent {}

    /** The highest ID ever assigned in each context, regardless of later deletions. */
    record HighestIds(Map<String, Integer> highest) implements SchemaEvent {}
}
