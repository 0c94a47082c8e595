package io.millrace.feature.schedules.http;

import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.common.text.Amounts;
import io.millrace.feature.schedules.http.ScheduleJson.ScheduleSummary;
import io.millrace.http.CallerPermissions;
import io.millrace.http.dependents.TopicDependent;
import io.millrace.http.dependents.TopicDependent.Kind;
import io.millrace.http.dependents.TopicDependents;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the pending deliveries from or to a topic. Thread-safe because it has no mutable state. */
public final class ScheduleDependents implements TopicDependents.Source {
    private final ScheduleResource schedules;

    public ScheduleDependents(ScheduleResource schedules) {
        this.schedules = schedules;
    }

    @Override
    public Future<List<TopicDependent>> of(List<TopicRegistration> topics, CallerPermissions caller) {
        Set<String> names = topics.stream().map(TopicRegistration::name).collect(Collectors.toSet());
        return schedules
                .summaries(
                        caller,
                        topic -> names.contains(topic.name())
                                || names.contains(ScheduleSettings.targetOf(topic.overrides())))
                .map(list -> list.schedules().stream()
                        .map(schedule -> dependent(schedule, names.contains(schedule.topic())))
                        .toList());
    }

    private static TopicDependent dependent(ScheduleSummary schedule, boolean deleted) {
        String name = schedule.topic();
        String target = Objects.requireNonNullElse(schedule.target(), "its target");
        String description = "Schedule topic %s has %s for %s."
                .formatted(
                        name,
                        schedule.complete()
                                ? Amounts.count(schedule.pending(), "pending record")
                                : "an unknown number of pending records",
                        target);
        return deleted
                ? new TopicDependent(name, Kind.SCHEDULE, name, description, "Pending records will never be delivered.")
                : new TopicDependent(
                        target,
                        Kind.SCHEDULE,
                        name,
                        description,
                        "Until %s is created again, new records are rejected, and due records go to %s after the delivery timeout."
                                .formatted(target, ScheduleSettings.deadLetterTopic(name)));
    }
}
