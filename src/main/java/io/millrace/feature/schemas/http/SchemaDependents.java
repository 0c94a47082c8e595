package io.millrace.feature.schemas.http;

import io.millrace.common.text.Amounts;
import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.CallerPermissions;
import io.millrace.http.dependents.TopicDependent;
import io.millrace.http.dependents.TopicDependent.Kind;
import io.millrace.http.dependents.TopicDependents;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the subjects of a topic. All subjects depend on {@code _schemas}. Thread-safe because it has no mutable state. */
public final class SchemaDependents implements TopicDependents.Source {
    private static final int MAX_NAMED_SUBJECTS = 10;

    private final SchemaService schemas;

    public SchemaDependents(SchemaService schemas) {
        this.schemas = schemas;
    }

    @Override
    public Future<List<TopicDependent>> of(List<TopicRegistration> topics, CallerPermissions caller) {
        return schemas.currentView().map(view -> {
            List<SubjectName> visible = view.catalog().subjects(SubjectName.GLOBAL, true).stream()
                    .filter(subject -> SubjectAccess.canSee(caller, subject))
                    .toList();
            Map<String, List<SubjectName>> byTopic =
                    visible.stream().collect(Collectors.groupingBy(SubjectName::topic));
            List<TopicDependent> found = new ArrayList<>();
            for (TopicRegistration topic : topics) {
                if (!view.isCurrent()) {
                    found.add(new TopicDependent(
                            topic.name(),
                            Kind.SCHEMA,
                            "",
                            "The schema registry is unavailable.",
                            "Subjects may be missing from this plan."));
                }
                if (topic.name().equals(InternalTopics.SCHEMAS) && !visible.isEmpty()) {
                    found.add(wholeRegistry(view.catalog(), visible));
                }
                Stream.concat(byTopic.getOrDefault(topic.name(), List.of()).stream(), configuredSubjects(topic))
                        .distinct()
                        .filter(subject -> SubjectAccess.canSee(caller, subject)
                                && view.catalog().versions(subject).latest().isPresent())
                        .forEach(subject -> found.add(new TopicDependent(
                                topic.name(),
                                Kind.SCHEMA,
                                subject.toString(),
                                "Subject " + subject + " describes the records of " + topic.name() + ".",
                                "Deleting the topic does not delete the subject.")));
            }
            return found;
        });
    }

    private static Stream<SubjectName> configuredSubjects(TopicRegistration topic) {
        return Stream.of("key.schema.subject", "value.schema.subject")
                .flatMap(key -> Stream.ofNullable(topic.overrides().get(key)))
                .map(SubjectName::of);
    }

    private static TopicDependent wholeRegistry(SchemaCatalog catalog, List<SubjectName> subjects) {
        int versions = subjects.stream()
                .mapToInt(subject -> catalog.versions(subject).all(true).size())
                .sum();
        String names = subjects.stream()
                .limit(MAX_NAMED_SUBJECTS)
                .map(SubjectName::toString)
                .collect(Collectors.joining(", "));
        return new TopicDependent(
                InternalTopics.SCHEMAS,
                Kind.SCHEMA,
                "",
                "The schema registry has %s in %s: %s%s."
                        .formatted(
                                Amounts.count(versions, "schema version"),
                                Amounts.count(subjects.size(), "subject"),
                                names,
                                subjects.size() > MAX_NAMED_SUBJECTS ? " and others" : ""),
                "Records that use these schemas can no longer be decoded, in any topic.");
    }
}
