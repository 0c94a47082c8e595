package io.millrace.feature.schemas.service;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.feature.schemas.coordinator.RegistryResult;
import io.millrace.feature.schemas.coordinator.RegistryResult.ErrorCode;
import io.millrace.feature.schemas.coordinator.RegistryResult.Rejected;
import io.millrace.feature.schemas.coordinator.RegistryResult.Success;
import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaCommand;
import io.millrace.feature.schemas.coordinator.SchemaCommand.Register;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaRegistry;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.SchemaService.Candidate;
import io.millrace.feature.schemas.type.Compatibility;
import io.millrace.feature.schemas.type.CompatibilityLevel;
import io.millrace.feature.schemas.type.EarlierVersion;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks a schema's compatibility with earlier versions and registers it. The check is slow, so it runs outside the
 * coordinator, which rejects the registration if the subject has changed meanwhile; the check is then repeated.
 * Registrations are serialized per subject to keep this rare. Thread-safe because the map is concurrent; bounded by the
 * requests in flight.
 */
public final class Registrations {
    private static final long TIMEOUT_NANOS = 20_000_000_000L;

    /** The number of versions parsed and checked per batch. */
    private static final int BATCH_SIZE = 100;

    private final Vertx vertx;
    private final Clock clock;
    private final SchemaRegistryReplica replica;
    private final SchemaService schemas;
    private final ParsedSchemas parsed;
    private final WorkerExecutor workers;
    private final UsedSchemaIds usedIds;
    /** The completion of the most recently requested registration, by subject. */
    private final ConcurrentHashMap<SubjectName, Future<Void>> pendingBySubject = new ConcurrentHashMap<>();

    Registrations(
            Vertx vertx,
            Clock clock,
            SchemaRegistryReplica replica,
            SchemaService schemas,
            ParsedSchemas parsed,
            WorkerExecutor workers,
            UsedSchemaIds usedIds) {
        this.usedIds = usedIds;
        this.vertx = vertx;
        this.clock = clock;
        this.replica = replica;
        this.schemas = schemas;
        this.parsed = parsed;
        this.workers = workers;
    }

    /** A registered schema with its ID and version. Immutable. */
    public record Stored(int id, int version, SchemaContent content) {}

    /**
     * Registers a schema unless it is already registered.
     *
     * @param id the required ID, or 0
     * @param version the required version, or 0
     */
    public Future<RegistryResult<Stored>> register(
            SubjectName subject, SchemaContent content, int id, int version, boolean normalize) {
        Promise<Void> turn = ((ContextInternal) vertx.getOrCreateContext()).promise();
        Promise<Void> done = Promise.promise();
        Future<Void> before = pendingBySubject.put(subject, done.future());
        if (before == null) {
            turn.complete();
        } else {
            before.onComplete(over -> turn.complete());
        }
        return turn.future()
                .compose(now -> registerNow(subject, content, id, version, normalize))
                .onComplete(over -> {
                    pendingBySubject.remove(subject, done.future());
                    done.complete();
                })
                .compose(result -> result instanceof Success<Stored> stored
                        ? usedIds.store(Map.of(subject.context(), stored.value().id()))
                                .map(result)
                        : Future.succeededFuture(result));
    }

    private Future<RegistryResult<Stored>> registerNow(
            SubjectName subject, SchemaContent content, int id, int version, boolean normalize) {
        long deadlineNanos = clock.nowNanos() + TIMEOUT_NANOS;
        return replica.catchUp()
                .compose(caughtUp -> schemas.withText(subject, content))
                .compose(whole -> schemas.canonical(subject, whole, normalize))
                .compose(registryResult -> registryResult instanceof Success<Candidate> granted
                        ? attempt(subject, granted.value(), id, version, deadlineNanos)
                        : Future.succeededFuture(((Rejected<Candidate>) registryResult).cast()));
    }

    private Future<RegistryResult<Stored>> attempt(
            SubjectName subject, Candidate sent, int id, int version, long deadlineNanos) {
        SchemaCatalog catalog = replica.catalog();
        long basis = SchemaRegistry.fingerprint(catalog, subject);
        boolean imported = catalog.settings().effectiveMode(subject).acceptsClientIds();
        return schemas.withInherited(subject, sent.content())
                .compose(complete -> {
                    Candidate candidate = sent.withContent(complete);
                    return imported || id != SchemaCommand.ANY || version != SchemaCommand.ANY
                            ? checkAndWrite(subject, candidate, id, version, basis, imported)
                            : schemas.find(subject, candidate, false)
                                    .compose(found -> found.isPresent()
                                            ? Future.succeededFuture(new Success<>(stored(found.get(), complete)))
                                            : checkAndWrite(subject, candidate, id, version, basis, false));
                })
                .compose(registryResult -> registryResult instanceof Rejected<Stored> denied
                                && denied.errorCode() == ErrorCode.OUTDATED
                                && clock.nowNanos() < deadlineNanos
                        ? replica.catchUp().compose(caughtUp -> attempt(subject, sent, id, version, deadlineNanos))
                        : Future.succeededFuture(registryResult));
    }

    private static Stored stored(SchemaVersion version, SchemaContent content) {
        return new Stored(version.id(), version.version(), content);
    }

    /** Checks a schema's compatibility, unless it is imported or already registered, and writes it. */
    private Future<RegistryResult<Stored>> checkAndWrite(
            SubjectName subject, Candidate candidate, int id, int version, long basis, boolean imported) {
        boolean unasked = imported
                || replica.catalog()
                        .versions(subject)
                        .find(candidate.content(), false)
                        .isPresent();
        return checkCompatibility(
                        subject,
                        candidate.schema(),
                        unasked ? List.of() : versionsToCheck(subject, candidate.content()))
                .compose(complaints -> complaints.isEmpty()
                        ? schemas.submit(new Register(subject, candidate.content(), id, version, basis))
                        : Future.succeededFuture(
                                new Rejected<>(ErrorCode.INCOMPATIBLE, incompatible(subject, complaints))))
                .map(registryResult -> registryResult.map(
                        registered -> new Stored(registered.id(), registered.version(), candidate.content())));
    }

    private static String incompatible(SubjectName subject, List<String> checkCompatibility) {
        return "The schema is incompatible with an earlier schema for subject \"" + subject + "\": "
                + String.join(" ", checkCompatibility);
    }

    // ---- compatibility

    /** Returns the versions that a new version must be compatible with, oldest first. */
    private List<SchemaVersion> versionsToCheck(SubjectName subject, SchemaContent content) {
        SchemaCatalog catalog = replica.catalog();
        CompatibilityLevel level = catalog.settings().compatibility(subject);
        Optional<String> group = catalog.settings().compatibilityGroup(subject);
        List<SchemaVersion> versions = catalog.versions(subject).all(false).stream()
                .filter(version -> group.isEmpty()
                        || Objects.equals(
                                version.properties().get(group.get()),
                                content.properties().get(group.get())))
                .toList();
        return level.transitive() ? versions : versions.subList(Math.max(0, versions.size() - 1), versions.size());
    }

    /** Returns the errors that would prevent registration; empty if there are none. */
    public Future<RegistryResult<List<String>>> checkCompatibility(
            SubjectName subject, SchemaContent content, boolean normalize) {
        return schemas.withInherited(subject, content)
                .compose(complete ->
                        checkCompatibility(subject, content, normalize, versionsToCheck(subject, complete)));
    }

    /**
     * Returns a schema's incompatibilities with the given versions at the subject's compatibility level; empty if there
     * are none.
     */
    public Future<RegistryResult<List<String>>> checkCompatibility(
            SubjectName subject, SchemaContent content, boolean normalize, List<SchemaVersion> against) {
        return schemas.canonical(subject, content, normalize)
                .compose(registryResult -> registryResult instanceof Success<Candidate> granted
                        ? checkCompatibility(subject, granted.value().schema(), against)
                                .map(Success::new)
                        : Future.succeededFuture(((Rejected<Candidate>) registryResult).cast()));
    }

    private Future<List<String>> checkCompatibility(
            SubjectName subject, ParsedSchema candidate, List<SchemaVersion> against) {
        CompatibilityLevel level = replica.catalog().settings().compatibility(subject);
        if (against.isEmpty() || level == CompatibilityLevel.NONE) {
            return Future.succeededFuture(List.of());
        }
        Promise<List<String>> complaints = ((ContextInternal) vertx.getOrCreateContext()).promise();
        compare(level, candidate, against, complaints);
        return complaints.future();
    }

    /**
     * Checks in batches, newest first, because there may be thousands of versions and the first incompatibility is
     * enough. Batches do not reference each other, so each can be garbage collected.
     */
    private void compare(
            CompatibilityLevel level,
            ParsedSchema candidate,
            List<SchemaVersion> against,
            Promise<List<String>> checkCompatibility) {
        int from = Math.max(0, against.size() - BATCH_SIZE);
        parseEarlier(against.subList(from, against.size()))
                .compose(versions ->
                        workers.executeBlocking(() -> Compatibility.problems(level, candidate, versions), false))
                .onComplete(compared -> {
                    if (compared.succeeded() && compared.result().isEmpty() && level.transitive() && from > 0) {
                        compare(level, candidate, against.subList(0, from), checkCompatibility);
                    } else {
                        checkCompatibility.handle(compared);
                    }
                });
    }

    /** Skips versions that no longer parse, because no client could read with them either. */
    private Future<List<EarlierVersion>> parseEarlier(List<SchemaVersion> versions) {
        List<Future<Outcome<ParsedSchema>>> all =
                versions.stream().map(parsed::of).toList();
        return Future.all(all).map(done -> {
            List<EarlierVersion> earlier = new ArrayList<>();
            for (int index = 0; index < versions.size(); index++) {
                if (all.get(index).result() instanceof Outcome.Done<ParsedSchema> parsedOne) {
                    earlier.add(new EarlierVersion(versions.get(index).version(), parsedOne.value()));
                }
            }
            return earlier;
        });
    }
}
