package io.millrace.feature.schemas.service;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.feature.schemas.coordinator.RegistryResult;
import io.millrace.feature.schemas.coordinator.RegistryResult.Denied;
import io.millrace.feature.schemas.coordinator.RegistryResult.Fault;
import io.millrace.feature.schemas.coordinator.RegistryResult.Granted;
import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SchemaCommand;
import io.millrace.feature.schemas.coordinator.SchemaCommand.Register;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaRegistry;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.type.Compatibility;
import io.millrace.feature.schemas.type.CompatibilityLevel;
import io.millrace.feature.schemas.type.EarlierVersion;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.service.SchemaService.Candidate;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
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
    private static final long PATIENCE_NANOS = 20_000_000_000L;

    /** The number of versions parsed and checked per batch. */
    private static final int AT_ONCE = 100;

    private final Vertx vertx;
    private final Clock clock;
    private final SchemaRegistryReplica copy;
    private final SchemaService schemas;
    private final ParsedSchemas parsed;
    private final WorkerExecutor workers;
    /** The completion of the most recently requested registration, by subject. */
    private final ConcurrentHashMap<SubjectName, Future<Void>> turns = new ConcurrentHashMap<>();

    Registrations(
            Vertx vertx,
            Clock clock,
            SchemaRegistryReplica copy,
            SchemaService schemas,
            ParsedSchemas parsed,
            WorkerExecutor workers) {
        this.vertx = vertx;
        this.clock = clock;
        this.copy = copy;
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
        Future<Void> before = turns.put(subject, done.future());
        if (before == null) {
            turn.complete();
        } else {
            before.onComplete(over -> turn.complete());
        }
        return turn.future()
                .compose(now -> registerNow(subject, content, id, version, normalize))
                .onComplete(over -> {
                    turns.remove(subject, done.future());
                    done.complete();
                });
    }

    private Future<RegistryResult<Stored>> registerNow(
            SubjectName subject, SchemaContent content, int id, int version, boolean normalize) {
        long deadlineNanos = clock.nowNanos() + PATIENCE_NANOS;
        return copy.catchUp()
                .compose(caughtUp -> schemas.withText(subject, content))
                .compose(whole -> schemas.canonical(subject, whole, normalize))
                .compose(registryResult -> registryResult instanceof Granted<Candidate> granted
                        ? attempt(subject, granted.value(), id, version, deadlineNanos)
                        : Future.succeededFuture(((Denied<Candidate>) registryResult).as()));
    }

    private Future<RegistryResult<Stored>> attempt(
            SubjectName subject, Candidate sent, int id, int version, long deadlineNanos) {
        SchemaCatalog catalog = copy.catalog();
        long basis = SchemaRegistry.basis(catalog, subject);
        boolean imported = catalog.settings().modeInForce(subject).takesIds();
        return schemas.completed(subject, sent.content())
                .compose(complete -> {
                    Candidate candidate = sent.with(complete);
                    return imported || id != SchemaCommand.ANY || version != SchemaCommand.ANY
                            ? place(subject, candidate, id, version, basis, imported)
                            : schemas.find(subject, candidate, false)
                                    .compose(found -> found.isPresent()
                                            ? Future.succeededFuture(new Granted<>(stored(found.get(), complete)))
                                            : place(subject, candidate, id, version, basis, false));
                })
                .compose(registryResult -> registryResult instanceof Denied<Stored> denied
                                && denied.fault() == Fault.OUTDATED
                                && clock.nowNanos() < deadlineNanos
                        ? copy.catchUp().compose(caughtUp -> attempt(subject, sent, id, version, deadlineNanos))
                        : Future.succeededFuture(registryResult));
    }

    private static Stored stored(SchemaVersion version, SchemaContent content) {
        return new Stored(version.id(), version.version(), content);
    }

    /** Checks a schema's compatibility, unless it is imported or already registered, and writes it. */
    private Future<RegistryResult<Stored>> place(
            SubjectName subject, Candidate candidate, int id, int version, long basis, boolean imported) {
        boolean unasked = imported
                || copy.catalog()
                        .versions(subject)
                        .find(candidate.content(), false)
                        .isPresent();
        return complaints(subject, candidate.schema(), unasked ? List.of() : compared(subject, candidate.content()))
                .compose(complaints -> complaints.isEmpty()
                        ? schemas.submit(new Register(subject, candidate.content(), id, version, basis))
                        : Future.succeededFuture(new Denied<>(Fault.INCOMPATIBLE, incompatible(subject, complaints))))
                .map(registryResult -> registryResult.map(
                        registered -> new Stored(registered.id(), registered.version(), candidate.content())));
    }

    private static String incompatible(SubjectName subject, List<String> complaints) {
        return "The schema is incompatible with an earlier schema for subject \"" + subject + "\": "
                + String.join(" ", complaints);
    }

    // ---- compatibility

    /** Returns the versions that a new version must be compatible with, oldest first. */
    private List<SchemaVersion> compared(SubjectName subject, SchemaContent content) {
        SchemaCatalog catalog = copy.catalog();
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
    public Future<RegistryResult<List<String>>> complaints(
            SubjectName subject, SchemaContent content, boolean normalize) {
        return schemas.completed(subject, content)
                .compose(complete -> complaints(subject, content, normalize, compared(subject, complete)));
    }

    /**
     * Returns a schema's incompatibilities with the given versions at the subject's compatibility level; empty if there
     * are none.
     */
    public Future<RegistryResult<List<String>>> complaints(
            SubjectName subject, SchemaContent content, boolean normalize, List<SchemaVersion> against) {
        return schemas.canonical(subject, content, normalize)
                .compose(registryResult -> registryResult instanceof Granted<Candidate> granted
                        ? complaints(subject, granted.value().schema(), against).map(Granted::new)
                        : Future.succeededFuture(((Denied<Candidate>) registryResult).as()));
    }

    private Future<List<String>> complaints(SubjectName subject, ParsedSchema candidate, List<SchemaVersion> against) {
        CompatibilityLevel level = copy.catalog().settings().compatibility(subject);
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
            Promise<List<String>> complaints) {
        int from = Math.max(0, against.size() - AT_ONCE);
        earlier(against.subList(from, against.size()))
                .compose(versions ->
                        workers.executeBlocking(() -> Compatibility.problems(level, candidate, versions), false))
                .onComplete(compared -> {
                    if (compared.succeeded() && compared.result().isEmpty() && level.transitive() && from > 0) {
                        compare(level, candidate, against.subList(0, from), complaints);
                    } else {
                        complaints.handle(compared);
                    }
                });
    }

    /** Skips versions that no longer parse, because no client could read with them either. */
    private Future<List<EarlierVersion>> earlier(List<SchemaVersion> versions) {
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
