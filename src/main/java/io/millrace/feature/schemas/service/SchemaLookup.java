package io.millrace.feature.schemas.service;

import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.log.record.SchemaTag;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** Looks up the writer schemas of records in the default context. Implementations must be thread-safe. */
public interface SchemaLookup {
    /** Returns a cached schema without waiting; empty if it must be fetched first or does not exist. */
    Optional<ParsedSchema> cached(int id);

    /**
     * Returns the schema with an ID; empty if it does not exist or is unreadable. Concurrent lookups of an unknown ID
     * share one request.
     */
    Future<Optional<ParsedSchema>> find(int id);

    /** Returns the schema with a GUID, which newer clients put in record headers. */
    Future<Optional<ParsedSchema>> find(UUID guid);

    /** Returns the latest version of a subject, for writers; empty if the subject does not exist. */
    Future<Optional<Latest>> latest(String subject);

    /**
     * Returns all versions of the subjects that have a schema, newest first and including soft-deleted ones. If one of the
     * {@code preferred} subjects has the schema, other subjects are ignored. Masks depend on a complete result, so this fails if a
     * version cannot be read, and {@link #restrictedTo} does not apply.
     */
    Future<List<ParsedSchema>> versionsOf(SchemaTag schema, Predicate<SubjectName> preferred);

    /** Like {@link #versionsOf}, without waiting; empty if a version must be fetched first. */
    Optional<List<ParsedSchema>> cachedVersionsOf(SchemaTag schema, Predicate<SubjectName> preferred);

    /** Returns the highest schema ID that this broker knows. Does not wait. */
    int highestId();

    /** Returns a lookup restricted to the given subjects. An ID that belongs only to other subjects is not found. */
    SchemaLookup restrictedTo(Predicate<SubjectName> subjects);

    /** Returns a lookup that fails while the registry cannot be read, instead of reporting a schema as missing. */
    SchemaLookup strict();

    /** Returns a number that changes shortly after any change to the registry. Does not wait. */
    long revision();

    /** The newest version of a subject. Immutable. */
    record Latest(int id, int version, ParsedSchema schema) {}
}
