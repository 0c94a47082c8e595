package io.millrace.feature.resources.plan;

import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.common.text.Amounts;
import io.millrace.feature.resources.file.Declaration.Topic;
import io.millrace.feature.resources.file.Unmanaged;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Plans the deletion of the topics and views that a file does not list. Confined to the planner. */
final class TopicPruner {
    private final Draft draft;
    private final Map<String, TopicRegistration> unlisted = new TreeMap<>();

    private TopicPruner(Draft draft) {
        this.draft = draft;
    }

    /** Returns the topics and views that the plan deletes. */
    static List<TopicRegistration> plan(Draft draft) {
        TopicPruner pruner = new TopicPruner(draft);
        if (draft.request().prune()) {
            draft.file().topics().ifPresent(pruner::prune);
        }
        return List.copyOf(pruner.unlisted.values());
    }

    /** Deletes a topic before those that it refers to. */
    private void prune(List<Topic> listed) {
        findUnlisted(listed.stream().map(Topic::name).collect(Collectors.toSet()));
        listed.forEach(this::requireReferencesKept);
        List<String> names = DependencyOrder.of(
                unlisted.keySet(),
                name ->
                        TopicPlanner.referenced(
                                        Objects.requireNonNull(unlisted.get(name))
                                                .overrides(),
                                        unlisted)
                                .stream()
                                .map(TopicRegistration::name)
                                .toList());
        Collections.reverse(names);
        names.forEach(name -> delete(Objects.requireNonNull(unlisted.get(name))));
    }

    /** Mirror topics belong to their link, and are kept. So is what the caller's own export omits. */
    private void findUnlisted(Set<String> listed) {
        draft.image()
                .topicsAndViews()
                .filter(topic -> !listed.contains(topic.name())
                        && !draft.isSpared(topic.name())
                        && !Unmanaged.isInternal(topic.name())
                        && draft.canSeeTopic(topic.name())
                        && draft.image().mirrors().sourceOf(topic.id()).isEmpty())
                .forEach(topic -> unlisted.put(topic.name(), topic));
        int visible = unlisted.size();
        unlisted.keySet()
                .removeIf(
                        name -> !draft.request().access().allows(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, name));
        if (unlisted.size() < visible) {
            draft.notice("Not pruning " + Amounts.count(visible - unlisted.size(), "topic")
                    + " whose configs you are not authorized to describe.");
        }
    }

    /** A view would be deleted with its topic, and a schedule topic could no longer deliver. */
    private void requireReferencesKept(Topic topic) {
        for (TopicRegistration needed : TopicPlanner.referenced(topic.configs(), unlisted)) {
            draft.error(new PlanError(
                    TopicPlanner.target(topic.name()),
                    topic.line(),
                    "It needs topic %s, which pruning would delete. Add %s to the file, or remove %s from it."
                            .formatted(needed.name(), needed.name(), topic.name())));
        }
    }

    private void delete(TopicRegistration topic) {
        draft.add(new Change(
                TopicPlanner.target(topic.name()),
                0,
                Verb.DELETE,
                topic.isView()
                        ? "view of " + topic.overrides().get(ViewRegistration.OF)
                        : Amounts.count(topic.partitions().size(), "partition"),
                losses(topic),
                RoutePermission.onTopic(Operation.DELETE, topic.name()),
                new Action.Metadata<>(Deciders.DELETE_TOPICS, new TopicSelector.ById(topic.id()))));
    }

    private List<String> losses(TopicRegistration topic) {
        if (topic.isView()) {
            return List.of("The committed offsets of the view will be deleted. A view stores no records.");
        }
        List<String> losses = new ArrayList<>(List.of("All records of the topic will be deleted."));
        if (ScheduleSettings.isEnabled(topic.overrides())) {
            losses.add("Its pending records will never be delivered to " + ScheduleSettings.targetOf(topic.overrides())
                    + ".");
        }
        long hiddenViews = draft.image().views().of(topic.id()).stream()
                .filter(view -> !unlisted.containsKey(view.name()))
                .count();
        if (hiddenViews > 0) {
            losses.add("This also deletes " + Amounts.count(hiddenViews, "view") + " that the plan does not list.");
        }
        return List.copyOf(losses);
    }
}
