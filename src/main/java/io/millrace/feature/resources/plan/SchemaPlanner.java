package io.millrace.feature.resources.plan;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.SubjectRegistry.Definition;
import io.millrace.feature.SubjectRegistry.Reference;
import io.millrace.feature.resources.file.Declaration.Schema;
import io.millrace.feature.resources.file.Declaration.Subject;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.http.RoutePermission;
import io.millrace.security.access.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Plans the subjects of the schema registry. Confined to the planner. */
final class SchemaPlanner {
    private static final Target ALL = new Target("schemas", "");
    private static final String UNCHECKED = "NONE";

    private final Draft draft;
    private final SubjectRegistry registry;
    private final ResourceWorker worker;
    private final Map<String, Subject> declared = new LinkedHashMap<>();

    /** The schemas that this plan registers, and their subjects. */
    private final Set<Schema> missing = new HashSet<>();

    private final Set<String> changing = new HashSet<>();

    /** The version numbers of the declared schemas. Carrying out the plan adds those of the missing ones. */
    private final Map<Schema, Integer> numbers = new HashMap<>();

    private SchemaPlanner(Draft draft, SubjectRegistry registry, ResourceWorker worker) {
        this.draft = draft;
        this.registry = registry;
        this.worker = worker;
    }

    static void plan(Draft draft, Optional<SubjectRegistry> registry, ResourceWorker worker) {
        List<Subject> subjects = draft.file().schemas().orElse(List.of());
        if (subjects.isEmpty() && !prunes(draft) && draft.file().registry().isEmpty()) {
            return;
        }
        Outcome<List<String>> existing = registry.map(found -> worker.await(found::subjects))
                .orElseGet(() -> Outcome.refused(
                        OperationError.Reason.UNSUPPORTED_VERSION, "This build has no schema registry."));
        if (existing instanceof Outcome.Done<List<String>> done) {
            new RegistryPlanner(draft, registry.orElseThrow(), worker)
                    .planAround(() -> new SchemaPlanner(draft, registry.orElseThrow(), worker)
                            .plan(subjects, new TreeSet<>(done.value())));
            return;
        }
        OperationError error = existing.error();
        subjects.forEach(subject -> draft.error(new PlanError(target(subject.name()), subject.line(), error)));
        draft.file()
                .registry()
                .forEach(scope -> draft.error(new PlanError(RegistryPlanner.target(scope), scope.line(), error)));
        if (subjects.isEmpty() && prunes(draft)) {
            draft.error(new PlanError(ALL, 0, error));
        }
    }

    private static boolean prunes(Draft draft) {
        return draft.request().prune() && draft.file().schemas().isPresent();
    }

    private void plan(List<Subject> subjects, Set<String> existing) {
        for (Subject subject : subjects) {
            if (draft.admits(target(subject.name()), subject.line(), on(Operation.DESCRIBE, subject.name()))
                    && declared.putIfAbsent(registry.resolve("", subject.name()), subject) != null) {
                draft.error(new PlanError(target(subject.name()), subject.line(), "The subject is declared twice."));
            }
        }
        List<Change> finalLevels = new ArrayList<>();
        Map<Schema, Schema> previous = new HashMap<>();
        List<Schema> schemas = new ArrayList<>();
        declared.forEach((name, subject) -> {
            planLevel(subject, existing.contains(name), finalLevels);
            for (int index = 1; index < subject.versions().size(); index++) {
                previous.put(subject.versions().get(index), subject.versions().get(index - 1));
            }
            schemas.addAll(subject.versions());
        });
        DependencyOrder.of(
                        schemas,
                        schema -> Stream.concat(Stream.ofNullable(previous.get(schema)), referenced(schema))
                                .toList())
                .forEach(this::planSchema);
        finalLevels.forEach(draft::add);
        if (prunes(draft)) {
            existing.stream()
                    .filter(name -> !declared.containsKey(name) && draft.canSeeTopic(registry.topicOf(name)))
                    .forEach(this::delete);
        }
    }

    /** An exported history may predate the subject's compatibility level, so it is restored without the check. */
    private void planLevel(Subject subject, boolean exists, List<Change> finalLevels) {
        if (subject.compatibility().isEmpty()) {
            return;
        }
        String wanted = subject.compatibility().get();
        // An inherited level does not count if the file can change it.
        String current = wanted.equals(SubjectRegistry.INHERIT)
                        || !draft.file().registry().isEmpty()
                ? registry.settings(subject.name()).getOrDefault(SubjectRegistry.COMPATIBILITY, SubjectRegistry.INHERIT)
                : registry.compatibility(subject.name());
        boolean isHistory = subject.versions().size() > 1
                && subject.versions().stream().allMatch(schema -> schema.label().isPresent());
        String first = isHistory && (!exists || current.equals(UNCHECKED)) ? UNCHECKED : wanted;
        if (!first.equals(current)) {
            draft.add(level(subject, current, first));
            changing.add(subject.name());
        }
        if (!first.equals(wanted)) {
            finalLevels.add(level(subject, first, wanted));
        }
    }

    private Change level(Subject subject, String from, String to) {
        return new Change(
                target(subject.name()),
                subject.line(),
                Verb.UPDATE,
                "compatibility " + from + " -> " + to,
                on(Operation.ALTER_CONFIGS, subject.name()),
                new Action.Call(
                        () -> worker.await(() -> registry.set(subject.name(), SubjectRegistry.COMPATIBILITY, to))));
    }

    private Stream<Schema> referenced(Schema schema) {
        return schema.definition().references().stream()
                .flatMap(reference -> inFile(schema, reference)
                        .map(Stream::of)
                        .orElseGet(() -> Stream.ofNullable(
                                        declared.get(registry.resolve(schema.subject(), reference.subject())))
                                .flatMap(subject -> subject.versions().stream())));
    }

    /** Returns the declared schema that a reference names by its label, or the last one if it has no version. */
    private Optional<Schema> inFile(Schema from, Reference reference) {
        Subject subject = declared.get(registry.resolve(from.subject(), reference.subject()));
        if (subject == null) {
            return Optional.empty();
        }
        List<Schema> versions = subject.versions();
        return reference.version() == Reference.LATEST
                ? Optional.of(versions.get(versions.size() - 1))
                : versions.stream()
                        .filter(schema -> schema.label().equals(Optional.of(reference.version())))
                        .findFirst();
    }

    private void planSchema(Schema schema) {
        String subject = schema.subject();
        boolean awaitsReference = false;
        for (Reference reference : schema.definition().references()) {
            String other = registry.resolve(subject, reference.subject());
            if (!draft.admits(target(subject), schema.line(), on(Operation.DESCRIBE, other))) {
                return;
            }
            Subject declaring = declared.get(other);
            awaitsReference |= inFile(schema, reference)
                    .map(missing::contains)
                    .orElse(declaring != null && declaring.versions().stream().anyMatch(missing::contains));
        }
        if (!awaitsReference) {
            Outcome<Boolean> registered = resolved(schema).flatMap(definition -> isRegistered(schema, definition));
            if (registered instanceof Outcome.Refused<Boolean> refused) {
                draft.error(new PlanError(target(subject), schema.line(), refused.error()));
            }
            if (!registered.equals(Outcome.done(false))) {
                return;
            }
        }
        missing.add(schema);
        changing.add(subject);
        draft.add(new Change(
                target(subject),
                schema.line(),
                Verb.CREATE,
                "new " + schema.definition().type() + " schema version (line " + schema.line() + ")",
                on(Operation.WRITE, subject),
                new Action.Call(() -> resolved(schema)
                        .flatMap(definition -> worker.await(() -> registry.register(subject, definition)))
                        .map(number -> remember(schema, number)))));
    }

    /** Fails for an invalid schema, and for an incompatible one unless earlier changes of the plan decide that. */
    private Outcome<Boolean> isRegistered(Schema schema, Definition definition) {
        String subject = schema.subject();
        return worker.await(() -> registry.find(subject, definition)).flatMap(version -> {
            version.ifPresent(number -> remember(schema, number));
            if (version.isPresent() || changing.contains(subject)) {
                return Outcome.done(version.isPresent());
            }
            return worker.await(() -> registry.incompatibilities(subject, definition))
                    .flatMap(reasons -> reasons.isEmpty()
                            ? Outcome.done(false)
                            : Outcome.refused(
                                    OperationError.Reason.INVALID_REQUEST,
                                    "The schema is incompatible with an earlier version: "
                                            + String.join(" ", reasons)));
        });
    }

    /** Replaces the labels in references with the version numbers of this registry. */
    private Outcome<Definition> resolved(Schema schema) {
        List<Reference> references = new ArrayList<>();
        for (Reference reference : schema.definition().references()) {
            Optional<Schema> other = inFile(schema, reference);
            Optional<Integer> version = other.isEmpty() ? Optional.of(reference.version()) : other.map(numbers::get);
            if (version.isEmpty()) {
                return Outcome.refused(
                        OperationError.Reason.INVALID_REQUEST,
                        "The schema of subject " + reference.subject() + " that it refers to is not registered.");
            }
            references.add(new Reference(reference.name(), reference.subject(), version.get()));
        }
        return Outcome.done(schema.definition().withReferences(references));
    }

    private int remember(Schema schema, int number) {
        numbers.put(schema, number);
        return number;
    }

    private void delete(String subject) {
        draft.add(new Change(
                target(subject),
                0,
                Verb.DELETE,
                "all versions (soft delete)",
                on(Operation.DELETE, subject),
                new Action.Call(() -> worker.await(() -> registry.delete(subject)))));
    }

    private RoutePermission on(Operation operation, String subject) {
        return RoutePermission.onTopic(operation, registry.topicOf(subject));
    }

    private static Target target(String subject) {
        return new Target("subject", subject);
    }
}
