package io.millrace.feature.resources.plan;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.feature.QueueRegistry;
import io.millrace.feature.resources.file.Declaration.Configs;
import io.millrace.feature.resources.file.Declaration.Queue;
import io.millrace.feature.resources.file.Declaration.Topic;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.http.CallerPermissions;
import io.millrace.http.PlanId;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Operation;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Plans queues. It adds their topics and group configs to those of the file, so the other planners do most of the work. Confined to the planner. */
final class QueuePlanner {
    private final Draft draft;
    private final QueueRegistry registry;
    private final ResourceWorker worker;
    private final CallerPermissions caller;
    private final List<Change> newGroups = new ArrayList<>();

    QueuePlanner(Draft draft, QueueRegistry registry, ResourceWorker worker, CallerPermissions caller) {
        this.draft = draft;
        this.registry = registry;
        this.worker = worker;
        this.caller = caller;
    }

    static Target target(String name) {
        return new Target("queue", name);
    }

    /** Runs before topics and configs are planned. */
    void expand() {
        for (Queue queue : draft.file().queues().orElse(List.of())) {
            draft.spare(queue.name());
            draft.spare(registry.automaticDlq(queue.name()));
            if (!draft.request().selected().test(target(queue.name())) || admitsGroup(queue)) {
                expandTopic(queue);
                expandConfigs(queue);
            }
        }
    }

    private boolean admitsGroup(Queue queue) {
        String name = queue.name();
        if (!draft.admits(target(name), queue.line(), RoutePermission.onGroup(Operation.DESCRIBE, name))
                || !draft.admits(target(name), queue.line(), RoutePermission.onTopic(Operation.DESCRIBE, name))) {
            return false;
        }
        Outcome<List<String>> topics = attempt(() -> registry.topicsOf(name))
                .flatMap(
                        found -> found.isEmpty() || found.contains(name)
                                ? Outcome.done(found)
                                : Outcome.refused(
                                        OperationError.Reason.INVALID_REQUEST,
                                        "Its share group consumes a topic with another name. Declare its configs under configs.groups."));
        if (topics instanceof Outcome.Refused<List<String>> refused) {
            draft.error(new PlanError(target(name), queue.line(), refused.error()));
            return false;
        }
        if (topics.orElseThrow().isEmpty()) {
            boolean adopts = draft.image()
                    .topic(name)
                    .filter(topic -> !registry.isOwnTopic(topic))
                    .isPresent();
            newGroups.add(new Change(
                    target(name),
                    queue.line(),
                    Verb.CREATE,
                    adopts ? "each record of the existing topic is a job" : "",
                    RoutePermission.onGroup(Operation.READ, name),
                    new Action.Call(
                            () -> attempt(() -> registry.createGroup(name).map(Problems::valueOf)))));
        }
        return true;
    }

    /** An existing topic gets nothing that the file does not list, and pruning takes nothing that the queue gave it. */
    private void expandTopic(Queue queue) {
        String name = queue.name();
        Optional<TopicRegistration> current = draft.image().topic(name);
        Optional<Topic> listed = Optional.ofNullable(draft.topics().get(name));
        if (current.isPresent()
                && listed.isEmpty()
                && queue.partitions().isEmpty()
                && queue.replicationFactor().isEmpty()) {
            return;
        }
        Map<String, String> now =
                current.map(TopicRegistration::overrides).orElseGet(() -> registry.topicConfigs(name));
        Map<String, String> configs =
                new LinkedHashMap<>(listed.map(Topic::configs).orElse(now));
        if (current.map(registry::isOwnTopic).orElse(true)) {
            now.forEach((key, value) -> {
                if (registry.topicConfigs(name).containsKey(key)) {
                    configs.putIfAbsent(key, value);
                }
            });
            if (holds(now, name) && !holds(configs, name)) {
                configs.merge(
                        HoldSettings.GROUPS_KEY, name, (others, own) -> others.isBlank() ? own : others + "," + own);
            }
        }
        draft.topics()
                .put(
                        name,
                        new Topic(
                                listed.map(Topic::line).orElse(queue.line()),
                                name,
                                listed.flatMap(Topic::partitions).or(queue::partitions),
                                listed.flatMap(Topic::replicationFactor).or(queue::replicationFactor),
                                configs));
    }

    private static boolean holds(Map<String, String> configs, String name) {
        return HoldSettings.groupsIn(configs.getOrDefault(HoldSettings.GROUPS_KEY, ""))
                .contains(name);
    }

    private void expandConfigs(Queue queue) {
        String name = queue.name();
        Map<String, String> listed = Optional.ofNullable(draft.groups().get(name))
                .map(Configs::values)
                .orElse(Map.of());
        if (!Collections.disjoint(listed.keySet(), queue.settings().asConfigs().keySet())) {
            draft.error(new PlanError(
                    target(name),
                    queue.line(),
                    "Its attempts or backoff are also set under configs.groups. Remove one of them."));
        }
        Optional<String> invalid = registry.settingsError(queue.settings());
        if (invalid.isPresent()) {
            draft.error(new PlanError(target(name), queue.line(), invalid.get()));
            return;
        }
        boolean complete = draft.request().prune() && draft.file().groups().isPresent();
        Map<String, String> current =
                complete ? Map.of() : draft.image().dynamicConfigs().groups().getOrDefault(name, Map.of());
        Map<String, String> configs = new TreeMap<>(registry.groupConfigs(queue.settings(), current));
        configs.putAll(listed);
        draft.groups().put(name, new Configs(queue.line(), configs));
    }

    /** Runs after topics and configs are planned, and before topics are pruned. */
    void plan() {
        newGroups.forEach(draft::add);
        if (draft.request().prune() && draft.file().queues().isPresent()) {
            draft.image().topicsByName().values().stream()
                    .filter(registry::isOwnTopic)
                    .map(TopicRegistration::name)
                    .filter(this::isPruned)
                    .sorted()
                    .forEach(this::prune);
        }
    }

    /** A queue is also listed if the file has the configs of its group. What the caller's own export omits is kept. */
    private boolean isPruned(String name) {
        return draft.file().queues().orElseThrow().stream()
                        .noneMatch(queue -> queue.name().equals(name))
                && !draft.groups().containsKey(name)
                && draft.image()
                        .topic(name)
                        .flatMap(topic -> draft.image().mirrors().sourceOf(topic.id()))
                        .isEmpty()
                && caller.has(RoutePermission.onTopic(Operation.DESCRIBE_CONFIGS, name))
                && draft.canSeeTopic(name)
                && caller.has(RoutePermission.onGroup(Operation.DESCRIBE_CONFIGS, name));
    }

    private void prune(String name) {
        Outcome<QueueRegistry.Deletion> planned = delete(name, draft.topics().containsKey(name), true);
        if (planned instanceof Outcome.Refused<QueueRegistry.Deletion> refused) {
            draft.error(new PlanError(target(name), 0, refused.error()));
            return;
        }
        QueueRegistry.Deletion deletion = planned.orElseThrow();
        deletion.topics().forEach(draft::spare);
        boolean keepTopic = !deletion.topics().contains(name);
        draft.add(new Change(
                        target(name),
                        0,
                        Verb.DELETE,
                        keepTopic ? "its topic is kept" : "with its topic",
                        deletion.changes(),
                        RoutePermission.onGroup(Operation.DELETE, name),
                        new Action.Call(() -> delete(name, keepTopic, false)))
                .about(deletion.planId()));
    }

    private Outcome<QueueRegistry.Deletion> delete(String name, boolean keepTopic, boolean dryRun) {
        return attempt(() ->
                registry.delete(name, keepTopic, caller, dryRun, PlanId::of).map(Problems::valueOf));
    }

    private <T> Outcome<T> attempt(Supplier<Future<T>> call) {
        try {
            return Outcome.done(worker.await(call));
        } catch (RequestRejectedException rejected) {
            boolean temporary = rejected.problem().code().status() >= 500;
            return Outcome.refused(
                    temporary ? OperationError.Reason.COORDINATOR_NOT_AVAILABLE : OperationError.Reason.INVALID_REQUEST,
                    rejected.problem().detail());
        }
    }
}
