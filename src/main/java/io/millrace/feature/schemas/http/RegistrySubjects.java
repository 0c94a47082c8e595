package io.millrace.feature.schemas.http;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.schemas.coordinator.RegistrySettings;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaEventCodec;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.Registrations;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.feature.schemas.type.SchemaReference;
import io.millrace.http.AsyncLoop;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.BrokerCall.None;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpClient.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** The registry as other features see it. Writes go to the leader. Thread-safe because it has no mutable state. */
final class RegistrySubjects implements SubjectRegistry {
    private static final int FIRST_SERVER_ERROR = 500;

    private final SchemaService schemas;
    private final Registrations registrations;
    private final RegistryWrites writes;

    RegistrySubjects(SchemaService schemas, Registrations registrations, RegistryWrites writes) {
        this.schemas = schemas;
        this.registrations = registrations;
        this.writes = writes;
    }

    @Override
    public Future<Outcome<List<String>>> subjects() {
        return schemas.currentView()
                .map(view -> view.isCurrent()
                        ? Outcome.done(view.catalog().subjects(SubjectName.GLOBAL, false).stream()
                                .map(SubjectName::toString)
                                .toList())
                        : Outcome.refused(Reason.LEADER_NOT_AVAILABLE, "The schema registry has no leader."));
    }

    @Override
    public String resolve(String from, String subject) {
        return SubjectName.of(from).resolve(subject).toString();
    }

    @Override
    public String topicOf(String subject) {
        return SubjectName.of(subject).topic();
    }

    @Override
    public String compatibility(String subject) {
        return schemas.catalog()
                .settings()
                .compatibility(SubjectName.of(subject))
                .name();
    }

    @Override
    public Future<List<Version>> versions(String subject) {
        Future<List<Version>> all = Future.succeededFuture(new ArrayList<>());
        for (SchemaVersion version :
                schemas.catalog().versions(SubjectName.of(subject)).all(false)) {
            all = all.compose(earlier -> schemas.content(version).map(content -> {
                earlier.add(new Version(version.version(), definition(content)));
                return earlier;
            }));
        }
        return all;
    }

    @Override
    public Future<Outcome<Optional<Integer>>> find(String subject, Definition schema) {
        return outcome(() -> schemas.find(valid(subject), content(schema), false, false)
                .map(found -> RegistryProblems.valueOf(found).map(SchemaVersion::version)));
    }

    @Override
    public Future<Outcome<List<String>>> incompatibilities(String subject, Definition schema) {
        return outcome(() -> registrations
                .checkCompatibility(SubjectName.of(subject), content(schema), false)
                .map(RegistryProblems::valueOf));
    }

    @Override
    public Future<Outcome<Integer>> register(String subject, Definition schema) {
        return write(() -> writes.register(valid(subject), content(schema)).map(RegistryWrites.Registered::version));
    }

    @Override
    public List<String> scopesWithSettings() {
        return schemas.catalog().settings().scopes().stream()
                .map(SubjectName::toString)
                .toList();
    }

    @Override
    public Map<String, String> settings(String scope) {
        RegistrySettings all = schemas.catalog().settings();
        Map<String, String> own = new TreeMap<>();
        all.config(SubjectName.of(scope)).orElse(Map.of()).forEach((stored, value) -> {
            String name = stored.equals(RegistrySettings.COMPATIBILITY) ? COMPATIBILITY : stored;
            if (value != null && SETTINGS.contains(name)) {
                own.put(name, JSON_SETTINGS.contains(name) ? Json.encode(value) : value.toString());
            }
        });
        all.mode(SubjectName.of(scope)).ifPresent(mode -> own.put(MODE, mode.name()));
        return own;
    }

    @Override
    public Future<Outcome<Boolean>> set(String scope, String setting, String value) {
        SubjectName name = SubjectName.of(scope);
        Object typed = switch (setting) {
            case COMPATIBILITY -> value.equals(INHERIT) ? null : value;
            case "normalize" -> Boolean.valueOf(value);
            default -> JSON_SETTINGS.contains(setting) ? new JsonObject(value) : value;
        };
        return write(() -> (setting.equals(MODE)
                        ? writes.setMode(name, RequestedSettings.mode(value))
                        : writes.configure(
                                name,
                                RegistryRequest.fields(
                                        new JsonObject().put(setting, typed).toBuffer())))
                .map(true));
    }

    @Override
    public Future<Outcome<Boolean>> delete(String subject) {
        return write(() -> writes.deleteSubject(valid(subject)).map(true));
    }

    /** Modes go first, because a read-only scope rejects the other changes. */
    @Override
    public Future<Outcome<Boolean>> clear() {
        return outcome(() -> subjects()
                .map(Problems::valueOf)
                .compose(subjects -> deleteSettings(writes::deleteMode, RegistrySettings::mode)
                        .compose(done -> deleteSettings(writes::deleteConfig, RegistrySettings::config))
                        .compose(done -> deleteAll(subjects)))
                .map(true));
    }

    private Future<Void> deleteSettings(
            Function<SubjectName, Future<None>> deletion,
            BiFunction<RegistrySettings, SubjectName, Optional<?>> setting) {
        RegistrySettings all = schemas.catalog().settings();
        return AsyncLoop.forEach(
                all.scopes().stream()
                        .filter(scope -> setting.apply(all, scope).isPresent())
                        .toList(),
                scope -> write(() -> deletion.apply(scope)).map(Problems::valueOf));
    }

    /** A subject that others refer to can only be deleted after them, so this repeats while it makes progress. */
    private Future<Void> deleteAll(List<String> subjects) {
        Map<String, OperationError> rejected = new TreeMap<>();
        return AsyncLoop.forEach(
                        subjects,
                        subject -> delete(subject).andThen(result -> {
                            if (result.result() instanceof Outcome.Refused<Boolean> refused) {
                                rejected.put(subject, refused.error());
                            }
                        }))
                .compose(done -> {
                    if (rejected.size() == subjects.size()) {
                        Problems.throwIfPresent(rejected.values().stream().findFirst());
                    }
                    return rejected.isEmpty() ? Future.succeededFuture() : deleteAll(List.copyOf(rejected.keySet()));
                });
    }

    /** Fails at once while the registry's topic cannot be created, where the change would retry for half a minute. */
    private <T> Future<Outcome<T>> write(Supplier<Future<T>> change) {
        return schemas.leader()
                .compose(leader -> leader instanceof Outcome.Refused<Integer> refused
                                && refused.error().reason() == Reason.INVALID_REPLICATION_FACTOR
                        ? Future.succeededFuture(new Outcome.Refused<>(refused.error()))
                        : outcome(change));
    }

    private static <T> Future<Outcome<T>> outcome(Supplier<Future<T>> call) {
        return Future.succeededFuture()
                .compose(begin -> call.get())
                .map(Outcome::done)
                .recover(failure -> failure instanceof RequestRejectedException rejected
                        ? Future.succeededFuture(refused(
                                rejected.problem().code().status(),
                                rejected.problem().detail()))
                        : Future.failedFuture(failure));
    }

    private static <T> Outcome<T> refused(int status, String message) {
        return Outcome.refused(
                status >= FIRST_SERVER_ERROR ? Reason.LEADER_NOT_AVAILABLE : Reason.INVALID_REQUEST, message);
    }

    private static SubjectName valid(String subject) {
        return RegistryRequest.requireValid(SubjectName.of(subject));
    }

    private static SchemaContent content(Definition schema) {
        List<SchemaReference> references = schema.references().stream()
                .map(reference -> new SchemaReference(reference.name(), reference.subject(), reference.version()))
                .toList();
        JsonObject body = new JsonObject()
                .put("schemaType", schema.type())
                .put("schema", schema.text())
                .put("references", new JsonArray(SchemaEventCodec.references(references)));
        schema.metadata().ifPresent(json -> body.put("metadata", new JsonObject(json)));
        schema.ruleSet().ifPresent(json -> body.put("ruleSet", new JsonObject(json)));
        return RegistryRequest.content(RegistryRequest.fields(body.toBuffer()));
    }

    private static Definition definition(SchemaContent content) {
        return new Definition(
                content.type(),
                content.text(),
                content.references().stream()
                        .map(reference -> new Reference(reference.name(), reference.subject(), reference.version()))
                        .toList(),
                Optional.ofNullable(content.metadata()).map(Json::encode),
                Optional.ofNullable(content.ruleSet()).map(Json::encode));
    }
}
