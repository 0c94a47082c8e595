package io.millrace.feature.testing.service;

import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.metadata.controller.protection.DeletionProtection;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.runtime.MetadataCommands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The command that purges all topics, including restorable ones, and removes the configs of groups. It is atomic. Immutable.
 *
 * @param nextTopics the topics that the caller creates afterward; nothing is deleted if one of them would be rejected
 */
record MetadataReset(Controller controller, boolean force, List<CreateTopic> nextTopics)
        implements MetadataCommands.Command<Outcome<Integer>> {

    /** The reply is the number of deleted topics and views. */
    @Override
    public Decision<Outcome<Integer>> decide(ClusterState state) {
        ClusterImage image = state.image();
        List<TopicRegistration> topics = image.topicsAndViews()
                .filter(topic -> InternalTopicDefinition.of(topic.name()).isEmpty())
                .sorted(Comparator.comparing(topic -> !topic.isView()))
                .toList();
        List<AlterConfig> unprotect = topics.stream()
                .filter(topic -> force && DeletionProtection.isEnabled(topic.overrides()))
                .map(topic -> new AlterConfig(
                        new AlterConfig.TopicTarget(topic.name()),
                        List.of(ConfigOperation.set(DeletionProtection.KEY, "false")),
                        false))
                .toList();
        List<MetadataChange> changes =
                new ArrayList<>(controller.alterConfigs(state, unprotect, false).changes());
        Decision<List<Outcome<TopicRegistration>>> deletion = controller.deleteTopics(
                changes.isEmpty() ? state : state.apply(changes),
                topics.stream()
                        .<TopicSelector>map(topic -> new TopicSelector.ById(topic.id()))
                        .toList(),
                true);
        changes.addAll(deletion.changes());
        List<Outcome<TopicRegistration>> outcomes = new ArrayList<>(deletion.reply());
        outcomes.addAll(controller
                .createTopics(changes.isEmpty() ? state : state.apply(changes), nextTopics, true)
                .reply());
        for (Outcome<TopicRegistration> outcome : outcomes) {
            if (outcome instanceof Outcome.Refused<TopicRegistration>) {
                return new Decision<>(List.of(), outcome.propagate());
            }
        }
        image.deletions()
                .restorable()
                .forEach((id, deleted) -> changes.addAll(controller
                        .purgeTopics(state, deleted.topic().name(), Optional.of(id))
                        .changes()));
        image.dynamicConfigs()
                .groups()
                .keySet()
                .forEach(group -> changes.add(new MetadataChange.GroupConfigChanged(group, Map.of())));
        return new Decision<>(changes, Outcome.done(topics.size()));
    }
}
