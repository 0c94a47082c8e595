package io.millrace.feature.schemas.service;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.schemas.coordinator.SchemaCatalog.SubjectVersion;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.format.SchemaFormats;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.ReferenceLookup;
import io.millrace.feature.schemas.type.SchemaReference;
import io.millrace.feature.schemas.type.SchemaText;
import io.millrace.feature.schemas.type.SchemaType;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Parses schemas and their references on workers, and caches the most recently used. Thread-safe because the cache is.
 */
final class ParsedSchemas {
    /** The cache size in characters of schema text. A parsed schema takes several times as many bytes. */
    private static final long MAX_CHARS = 4 << 20;

    /** The minimum weight of an entry. At least the last thousand small schemas stay cached. */
    private static final int MIN_ENTRY_CHARS = 2_000;

    /** Removes the schemas that were deleted or are no longer used. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(10);

    /** Above the parsers' own limit, so that the parser reports the error. */
    private static final int MAX_REFERENCED = 1_100;

    private final SchemaRegistryReplica replica;
    private final SchemaTexts texts;
    private final WorkerExecutor workers;
    private final Cache<Key, ParsedSchema> cache = CacheBuilder.newBuilder()
            .maximumWeight(MAX_CHARS)
            .expireAfterAccess(MAX_IDLE)
            .weigher((Key key, ParsedSchema schema) ->
                    MIN_ENTRY_CHARS + schema.canonical().length())
            .build();

    /** The same text can mean something else in another context because of its references. */
    private record Key(String context, String type, UUID guid, boolean lenient) {}

    ParsedSchemas(SchemaRegistryReplica replica, SchemaTexts texts, WorkerExecutor workers) {
        this.replica = replica;
        this.texts = texts;
        this.workers = workers;
    }

    private static Key key(SchemaVersion version) {
        return new Key(version.subject().context(), version.type(), version.guid(), true);
    }

    /** Returns a registered schema if it is in the cache. */
    Optional<ParsedSchema> cached(SchemaVersion version) {
        return Optional.ofNullable(cache.getIfPresent(key(version)));
    }

    /** Parses a registered schema. */
    Future<Outcome<ParsedSchema>> of(SchemaVersion version) {
        return cached(version)
                .map(schema -> Future.succeededFuture(Outcome.done(schema)))
                .orElseGet(() -> texts.of(version).compose(content -> parse(key(version), version.subject(), content)));
    }

    /** Parses a schema that is to be registered under a subject or checked against it. */
    Future<Outcome<ParsedSchema>> of(SubjectName subject, SchemaContent content, boolean lenient) {
        Key key = new Key(subject.context(), content.type(), content.guid(), lenient);
        ParsedSchema known = cache.getIfPresent(key);
        return known != null ? Future.succeededFuture(Outcome.done(known)) : parse(key, subject, content);
    }

    private Future<Outcome<ParsedSchema>> parse(Key key, SubjectName subject, SchemaContent content) {
        Optional<SchemaType> type = SchemaType.fromName(content.type());
        if (type.isEmpty()) {
            return Future.succeededFuture(Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "Unknown schema type '" + content.type() + "'. Valid values: " + SchemaContent.TYPES + "."));
        }
        SchemaText text = new SchemaText(type.get(), content.text(), content.references());
        return referenced(subject, content.references())
                .compose(found -> workers.executeBlocking(
                        () -> {
                            ReferenceLookup lookup =
                                    reference -> Optional.ofNullable(found.get(resolveReference(subject, reference)));
                            return key.lenient()
                                    ? SchemaFormats.parseRegistered(text, lookup)
                                    : SchemaFormats.parse(text, lookup);
                        },
                        false))
                .onSuccess(outcome -> {
                    if (outcome instanceof Outcome.Done<ParsedSchema> done) {
                        cache.put(key, done.value());
                    }
                });
    }

    // ---- references

    /** Another registry may have stored a reference to "latest" instead of a fixed version. */
    private SubjectVersion resolveReference(SubjectName from, SchemaReference reference) {
        SubjectName subject = from.resolve(reference.subject());
        int version = reference.version() != SchemaReference.LATEST
                ? reference.version()
                : replica.catalog()
                        .versions(subject)
                        .latest()
                        .map(SchemaVersion::version)
                        .orElse(SchemaReference.LATEST);
        return new SubjectVersion(subject, version);
    }

    /** Loads all transitive references, for parsers that need them up front. */
    private Future<Map<SubjectVersion, SchemaText>> referenced(SubjectName from, List<SchemaReference> references) {
        Map<SubjectVersion, SchemaText> found = new HashMap<>();
        return references.isEmpty()
                ? Future.succeededFuture(found)
                : loadReferences(found, resolveReferences(from, references)).map(done -> found);
    }

    private Set<SubjectVersion> resolveReferences(SubjectName from, List<SchemaReference> references) {
        Set<SubjectVersion> places = new LinkedHashSet<>();
        references.forEach(reference -> places.add(resolveReference(from, reference)));
        return places;
    }

    private Future<Void> loadReferences(Map<SubjectVersion, SchemaText> found, Set<SubjectVersion> wanted) {
        List<SchemaVersion> versions = wanted.stream()
                .filter(place -> !found.containsKey(place))
                .flatMap(place -> replica.catalog().versions(place.subject()).find(place.version()).stream())
                .toList();
        if (versions.isEmpty() || found.size() > MAX_REFERENCED) {
            return Future.succeededFuture();
        }
        List<Future<SchemaContent>> contents = versions.stream().map(texts::of).toList();
        return Future.all(contents).compose(all -> {
            Set<SubjectVersion> next = new LinkedHashSet<>();
            for (int index = 0; index < versions.size(); index++) {
                SchemaVersion version = versions.get(index);
                SchemaContent content = contents.get(index).result();
                found.put(new SubjectVersion(version.subject(), version.version()), text(version.subject(), content));
                next.addAll(resolveReferences(version.subject(), content.references()));
            }
            return loadReferences(found, next);
        });
    }

    /** Qualifies references with their context, which the parser does not know. */
    private static SchemaText text(SubjectName subject, SchemaContent content) {
        List<SchemaReference> references = content.references().stream()
                .map(reference -> new SchemaReference(
                        reference.name(), subject.resolve(reference.subject()).qualifiedName(), reference.version()))
                .toList();
        return new SchemaText(SchemaType.fromName(content.type()).orElse(SchemaType.AVRO), content.text(), references);
    }
}
