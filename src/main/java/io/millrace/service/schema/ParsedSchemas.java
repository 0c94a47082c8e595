package io.millrace.service.schema;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal.Reason;
import io.millrace.coordinator.schema.SchemaCatalog.Referent;
import io.millrace.coordinator.schema.SchemaContent;
import io.millrace.coordinator.schema.SchemaVersion;
import io.millrace.coordinator.schema.SubjectName;
import io.millrace.schema.ParsedSchema;
import io.millrace.schema.ReferenceLookup;
import io.millrace.schema.SchemaReference;
import io.millrace.schema.SchemaText;
import io.millrace.schema.SchemaType;
import io.millrace.schema.format.SchemaFormats;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Parses schemas on workers, with those that they refer to, and keeps the ones that were used last. Thread-safe because the cache is. */
final class ParsedSchemas {
    /** Characters of the schemas that are kept; a parsed one has several times as many bytes. */
    private static final long MAX_CHARS = 4 << 20;

    /** What a small schema counts for: the thousand that were used last are kept at least. */
    private static final int LEAST_CHARS = 2_000;

    /** More than a parser takes: it says so. */
    private static final int MAX_REFERENCED = 1_100;

    private final SchemaCopy copy;
    private final SchemaTexts texts;
    private final WorkerExecutor workers;
    private final Cache<Key, ParsedSchema> recent = CacheBuilder.newBuilder()
            .maximumWeight(MAX_CHARS)
            .weigher((Key key, ParsedSchema schema) ->
                    LEAST_CHARS + schema.canonical().length())
            .build();

    /** References make the same text mean something else in another context. */
    private record Key(String context, String type, UUID guid, boolean registered) {}

    ParsedSchemas(SchemaCopy copy, SchemaTexts texts, WorkerExecutor workers) {
        this.copy = copy;
        this.texts = texts;
        this.workers = workers;
    }

    private static Key key(SchemaVersion version) {
        return new Key(version.subject().context(), version.type(), version.guid(), true);
    }

    /** A registered schema that is kept parsed. */
    Optional<ParsedSchema> atHand(SchemaVersion version) {
        return Optional.ofNullable(recent.getIfPresent(key(version)));
    }

    /** A registered schema. */
    Future<Outcome<ParsedSchema>> of(SchemaVersion version) {
        return atHand(version)
                .map(schema -> Future.succeededFuture(Outcome.done(schema)))
                .orElseGet(() -> texts.of(version).compose(content -> parse(key(version), version.subject(), content)));
    }

    /** A schema that somebody wants to register under a subject, or to compare with it. */
    Future<Outcome<ParsedSchema>> of(SubjectName subject, SchemaContent content) {
        Key key = new Key(subject.context(), content.type(), content.guid(), false);
        ParsedSchema known = recent.getIfPresent(key);
        return known != null ? Future.succeededFuture(Outcome.done(known)) : parse(key, subject, content);
    }

    private Future<Outcome<ParsedSchema>> parse(Key key, SubjectName subject, SchemaContent content) {
        Optional<SchemaType> type = SchemaType.named(content.type());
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
                                    reference -> Optional.ofNullable(found.get(place(subject, reference)));
                            return key.registered()
                                    ? SchemaFormats.parseRegistered(text, lookup)
                                    : SchemaFormats.parse(text, lookup);
                        },
                        false))
                .onSuccess(outcome -> {
                    if (outcome instanceof Outcome.Done<ParsedSchema> done) {
                        recent.put(key, done.value());
                    }
                });
    }

    // ---- references

    /** Another registry may have kept that a reference is to the latest version, whichever that is. */
    private Referent place(SubjectName from, SchemaReference reference) {
        SubjectName subject = from.sibling(reference.subject());
        int version = reference.version() != SchemaReference.LATEST
                ? reference.version()
                : copy.catalog()
                        .versions(subject)
                        .latest()
                        .map(SchemaVersion::version)
                        .orElse(SchemaReference.LATEST);
        return new Referent(subject, version);
    }

    /** Everything that references lead to, for parsers that want to know it at once. */
    private Future<Map<Referent, SchemaText>> referenced(SubjectName from, List<SchemaReference> references) {
        Map<Referent, SchemaText> found = new HashMap<>();
        return references.isEmpty()
                ? Future.succeededFuture(found)
                : step(found, places(from, references)).map(done -> found);
    }

    private Set<Referent> places(SubjectName from, List<SchemaReference> references) {
        Set<Referent> places = new LinkedHashSet<>();
        references.forEach(reference -> places.add(place(from, reference)));
        return places;
    }

    private Future<Void> step(Map<Referent, SchemaText> found, Set<Referent> wanted) {
        List<SchemaVersion> versions = wanted.stream()
                .filter(place -> !found.containsKey(place))
                .flatMap(place -> copy.catalog().versions(place.subject()).find(place.version()).stream())
                .toList();
        if (versions.isEmpty() || found.size() > MAX_REFERENCED) {
            return Future.succeededFuture();
        }
        List<Future<SchemaContent>> contents = versions.stream().map(texts::of).toList();
        return Future.all(contents).compose(all -> {
            Set<Referent> next = new LinkedHashSet<>();
            for (int index = 0; index < versions.size(); index++) {
                SchemaVersion version = versions.get(index);
                SchemaContent content = contents.get(index).result();
                found.put(new Referent(version.subject(), version.version()), text(version.subject(), content));
                next.addAll(places(version.subject(), content.references()));
            }
            return step(found, next);
        });
    }

    /** With references that say their context, since whoever reads them does not know where they stand. */
    private static SchemaText text(SubjectName subject, SchemaContent content) {
        List<SchemaReference> references = content.references().stream()
                .map(reference -> new SchemaReference(
                        reference.name(), subject.sibling(reference.subject()).inFull(), reference.version()))
                .toList();
        return new SchemaText(SchemaType.named(content.type()).orElse(SchemaType.AVRO), content.text(), references);
    }
}
