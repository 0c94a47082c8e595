package io.millrace.feature.schemas.service;

import io.millrace.common.Outcome;
import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.log.record.SchemaTag;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks up schemas in this broker's replica of the registry. Stateless and thread-safe. */
final class KnownSchemas implements SchemaLookup {
    private static final Logger log = LoggerFactory.getLogger(KnownSchemas.class);

    private final SchemaRegistryReplica replica;
    private final ParsedSchemas parsed;
    private final Predicate<SubjectName> subjects;
    private final boolean strict;

    KnownSchemas(SchemaRegistryReplica replica, ParsedSchemas parsed) {
        this(replica, parsed, subject -> true, false);
    }

    private KnownSchemas(
            SchemaRegistryReplica replica, ParsedSchemas parsed, Predicate<SubjectName> subjects, boolean strict) {
        this.strict = strict;
        this.subjects = subjects;
        this.replica = replica;
        this.parsed = parsed;
    }

    @Override
    public SchemaLookup restrictedTo(Predicate<SubjectName> some) {
        return new KnownSchemas(replica, parsed, subjects.and(some), strict);
    }

    @Override
    public SchemaLookup strict() {
        return new KnownSchemas(replica, parsed, subjects, true);
    }

    @Override
    public long revision() {
        return replica.revision();
    }

    private Future<Void> catchUp() {
        return replica.catchUp()
                .compose(caughtUp -> caughtUp || !strict
                        ? Future.succeededFuture()
                        : Future.failedFuture("the schema registry is unavailable"));
    }

    private Optional<SchemaVersion> first(List<SchemaVersion> versions) {
        for (SchemaVersion version : versions) { // Called for each record.
            if (subjects.test(version.subject())) {
                return Optional.of(version);
            }
        }
        return Optional.empty();
    }

    private Optional<SchemaVersion> withId(int id) {
        return first(replica.catalog().versionsById(SubjectName.DEFAULT_CONTEXT, id));
    }

    @Override
    public Optional<ParsedSchema> cached(int id) {
        return withId(id).flatMap(parsed::cached);
    }

    @Override
    public Future<Optional<ParsedSchema>> find(int id) {
        return find(() -> withId(id));
    }

    @Override
    public Future<Optional<ParsedSchema>> find(UUID guid) {
        return find(() -> first(replica.catalog().versionsByGuid(guid)));
    }

    private Future<Optional<ParsedSchema>> find(Supplier<Optional<SchemaVersion>> version) {
        return version.get()
                .map(Future::succeededFuture)
                .orElseGet(() -> catchUp().map(caughtUp -> version.get().orElse(null)))
                .compose(found -> found == null ? Future.succeededFuture(Optional.empty()) : parse(found));
    }

    @Override
    public int highestId() {
        return replica.catalog().highestId(SubjectName.DEFAULT_CONTEXT);
    }

    @Override
    public Future<List<ParsedSchema>> versionsOf(SchemaTag schema, Predicate<SubjectName> preferred) {
        return (replica.isLoaded() ? Future.succeededFuture(true) : replica.catchUp()).compose(loaded -> {
            if (!loaded) {
                return Future.failedFuture("the schema registry is unavailable");
            }
            List<Future<Outcome<ParsedSchema>>> versions =
                    related(schema, preferred).stream().map(parsed::of).toList();
            return Future.all(versions)
                    .map(all -> versions.stream()
                            .flatMap(version -> version.result() instanceof Outcome.Done<ParsedSchema> done
                                    ? Stream.of(done.value())
                                    : Stream.empty())
                            .toList());
        });
    }

    @Override
    public Optional<List<ParsedSchema>> cachedVersionsOf(SchemaTag schema, Predicate<SubjectName> preferred) {
        if (!replica.isLoaded()) {
            return Optional.empty();
        }
        List<SchemaVersion> versions = related(schema, preferred);
        return Optional.of(versions.stream()
                        .flatMap(version -> parsed.cached(version).stream())
                        .toList())
                .filter(cached -> cached.size() == versions.size());
    }

    private List<SchemaVersion> related(SchemaTag schema, Predicate<SubjectName> preferred) {
        SchemaCatalog catalog = replica.catalog();
        List<SchemaVersion> uses = switch (schema) {
            case SchemaTag.Id(int id) -> catalog.versionsById(SubjectName.DEFAULT_CONTEXT, id);
            case SchemaTag.Guid named -> catalog.versionsByGuid(named.guid());
        };
        boolean hasPreferred = uses.stream().map(SchemaVersion::subject).anyMatch(preferred);
        Map<UUID, SchemaVersion> distinct = new LinkedHashMap<>();
        uses.stream()
                .map(SchemaVersion::subject)
                .filter(subject -> !hasPreferred || preferred.test(subject))
                .flatMap(subject -> catalog.versions(subject).all(true).stream())
                .sorted(Comparator.comparing(SchemaVersion::deleted)
                        .thenComparing(SchemaVersion::version, Comparator.reverseOrder()))
                .forEach(version -> distinct.putIfAbsent(version.guid(), version));
        return List.copyOf(distinct.values());
    }

    private Future<Optional<ParsedSchema>> parse(SchemaVersion version) {
        return parsed.of(version)
                .map(outcome -> outcome instanceof Outcome.Done<ParsedSchema> done
                        ? Optional.of(done.value())
                        : Optional.<ParsedSchema>empty())
                .recover(failure -> {
                    log.warn("Failed to read schema {}", version, failure);
                    return strict ? Future.failedFuture(failure) : Future.succeededFuture(Optional.empty());
                });
    }

    @Override
    public Future<Optional<Latest>> latest(String subject) {
        return catchUp()
                .map(caughtUp -> Optional.of(SubjectName.of(subject))
                        .filter(subjects)
                        .flatMap(name -> replica.catalog().versions(name).latest()))
                .compose(latest -> latest.isEmpty()
                        ? Future.succeededFuture(Optional.empty())
                        : parse(latest.get())
                                .map(found -> found.map(schema -> new Latest(
                                        latest.get().id(), latest.get().version(), schema))));
    }
}
