package io.millrace.feature.resources.plan;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.topic.RetentionChange;
import io.millrace.common.text.Amounts;
import io.millrace.feature.resources.file.ConfigScope;
import io.millrace.feature.resources.file.Declaration.Configs;
import io.millrace.feature.resources.file.Declaration.Topic;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans the configs of existing topics, the broker defaults and the group configs. It finds the changes that delete
 * records by comparing the effective topic configs before and after the whole plan. Confined to the planner.
 */
final class ConfigPlanner {
    private static final Target BROKERS = new Target("broker defaults", "");
    private static final int MAX_NAMES = 5;

    private final Draft draft;
    private final BrokerConfig startup;
    private final BrokerConfig brokerBefore;
    private final Map<String, String> defaults;
    private final Set<String> alteredTopics = new HashSet<>();

    /** Thousands of topics normally share a few sets of overrides. */
    private final Map<List<Map<String, String>>, List<String>> knownLosses = new HashMap<>();

    ConfigPlanner(Draft draft, BrokerConfig startup) {
        this.draft = draft;
        this.startup = startup;
        this.brokerBefore = EffectiveConfigs.ofBroker(startup, draft.image());
        this.defaults = overridesOfBroker(ClusterImage.CLUSTER_DEFAULT);
    }

    private Map<String, String> overridesOfBroker(int nodeId) {
        return draft.image().dynamicConfigs().brokers().getOrDefault(nodeId, Map.of());
    }

    /** A topic gets its overrides before a default shortens retention, and loses them after a default extends it. */
    void plan() {
        Optional<ConfigDiff> broker = draft.file()
                .broker()
                .filter(configs ->
                        draft.admits(BROKERS, configs.line(), toCompare(ConfigScope.BROKER, configs.values())))
                .map(configs -> diff(ConfigScope.BROKER, defaults, configs.values()))
                .filter(diff -> !diff.isEmpty());
        BrokerConfig brokerAfter = broker.map(
                        diff -> startup.withDynamic(diff.after(), overridesOfBroker(startup.nodeId())))
                .orElse(brokerBefore);
        List<Change> resets = new ArrayList<>();
        for (Topic topic : draft.topics().values()) {
            planTopic(topic, brokerAfter, resets);
        }
        broker.ifPresent(diff -> draft.add(change(
                        BROKERS,
                        draft.file().broker().orElseThrow().line(),
                        diff,
                        RoutePermission.onCluster(Operation.ALTER_CONFIGS),
                        new AlterConfig.BrokerTarget(ClusterImage.CLUSTER_DEFAULT))
                .withWarnings(inheritedLosses(brokerAfter))));
        resets.forEach(draft::add);
        planGroups(draft.groups());
    }

    /** A secret cannot be described, so only a caller who may replace it can learn whether a guess is right. */
    private static RoutePermission toCompare(ConfigScope scope, Map<String, String> declared) {
        return RoutePermission.onCluster(
                declared.keySet().stream().anyMatch(scope::isSecret)
                        ? Operation.ALTER_CONFIGS
                        : Operation.DESCRIBE_CONFIGS);
    }

    private ConfigDiff diff(ConfigScope scope, Map<String, String> current, Map<String, String> declared) {
        return ConfigDiff.of(scope, current, declared, draft.request().prune());
    }

    private void planTopic(Topic topic, BrokerConfig brokerAfter, List<Change> resets) {
        String name = topic.name();
        Target target = TopicPlanner.target(name);
        Optional<TopicRegistration> current = draft.image().topic(name).filter(found -> draft.canSeeTopic(name));
        if (current.isEmpty()
                || (topic.configs().isEmpty() && !draft.request().prune())
                || !draft.admits(target, topic.line(), RoutePermission.onTopic(Operation.DESCRIBE_CONFIGS, name))) {
            return;
        }
        // Comparing with a hidden filter would confirm a guess. An export has the placeholder, which changes nothing.
        TopicRegistration shown = draft.image().views().shownTo(current.get(), draft.readableTopics());
        ConfigDiff diff = diff(ConfigScope.TOPIC, shown.overrides(), topic.configs());
        if (diff.isEmpty()) {
            return;
        }
        Change change = change(
                        target,
                        topic.line(),
                        diff,
                        RoutePermission.onTopic(Operation.ALTER_CONFIGS, name),
                        new AlterConfig.TopicTarget(name))
                .withWarnings(
                        current.get().isView()
                                ? List.of()
                                : losses(current.get().overrides(), diff.after(), brokerAfter));
        if (draft.request().canConfirm() || !change.needsConfirmation()) {
            alteredTopics.add(name);
        }
        if (diff.removesAny()) {
            resets.add(change);
        } else {
            draft.add(change);
        }
    }

    private void planGroups(Map<String, Configs> declared) {
        Map<String, Map<String, String>> current =
                draft.image().dynamicConfigs().groups();
        Map<String, Configs> groups = new LinkedHashMap<>(declared);
        if (draft.request().prune() && draft.file().groups().isPresent()) {
            new TreeSet<>(current.keySet())
                    .stream()
                            .filter(id ->
                                    draft.request().access().allows(Operation.DESCRIBE_CONFIGS, ResourceKind.GROUP, id))
                            .forEach(id -> groups.putIfAbsent(id, new Configs(0, Map.of())));
        }
        groups.forEach((id, configs) -> {
            Target target = new Target("group", id);
            ConfigDiff diff = diff(ConfigScope.GROUP, current.getOrDefault(id, Map.of()), configs.values());
            if (draft.admits(target, configs.line(), RoutePermission.onGroup(Operation.DESCRIBE_CONFIGS, id))
                    && !diff.isEmpty()) {
                RoutePermission alter = RoutePermission.onGroup(Operation.ALTER_CONFIGS, id);
                draft.add(change(target, configs.line(), diff, alter, new AlterConfig.GroupTarget(id)));
            }
        });
    }

    private Change change(
            Target target, int line, ConfigDiff diff, RoutePermission permission, AlterConfig.Target owner) {
        return new Change(
                target,
                line,
                Verb.UPDATE,
                diff.detail(),
                diff.removesAny() ? List.of("Configs that the file does not list are reset.") : List.of(),
                permission,
                new Action.Metadata<>(
                        Deciders.ALTER_CONFIGS,
                        new AlterConfig(owner, diff.operations(), false, draft.readableTopics())));
    }

    /** Returns what the new defaults delete from topics that have no change of their own. */
    private List<String> inheritedLosses(BrokerConfig brokerAfter) {
        Map<String, List<String>> topicsByLoss = new TreeMap<>();
        for (TopicRegistration topic : draft.image().topicsByName().values()) {
            boolean neverExpires = InternalTopics.contains(topic.name())
                    && !TopicConfig.of(brokerAfter, topic.overrides()).cleanupDelete();
            if (!alteredTopics.contains(topic.name()) && !neverExpires) {
                losses(topic.overrides(), topic.overrides(), brokerAfter)
                        .forEach(loss -> topicsByLoss
                                .computeIfAbsent(loss, first -> new ArrayList<>())
                                .add(topic.name()));
            }
        }
        List<String> warnings = new ArrayList<>();
        topicsByLoss.forEach((loss, topics) -> {
            List<String> names = topics.stream()
                    .filter(draft::canSeeTopic)
                    .sorted()
                    .limit(MAX_NAMES)
                    .toList();
            String examples = String.join(", ", names) + (names.size() < topics.size() ? ", ..." : "");
            warnings.add("In " + Amounts.count(topics.size(), "topic") + (names.isEmpty() ? "" : " (" + examples + ")")
                    + ", " + loss);
        });
        return warnings;
    }

    private List<String> losses(Map<String, String> before, Map<String, String> after, BrokerConfig brokerAfter) {
        return knownLosses.computeIfAbsent(
                List.of(before, after),
                first -> losses(TopicConfig.of(brokerBefore, before), TopicConfig.of(brokerAfter, after)));
    }

    private static List<String> losses(TopicConfig before, TopicConfig after) {
        List<String> losses = new ArrayList<>(RetentionChange.dataLossWarnings(values(before), values(after)));
        if (before.hasChosenSegmentSize() && after.cleanupDelete() && after.expiresWithinSegments()) {
            losses.add(RetentionChange.SEGMENT_SIZE_REMOVED);
        }
        return losses;
    }

    private static Map<String, String> values(TopicConfig config) {
        Map<String, String> values = new HashMap<>();
        ConfigTable.TOPIC.keys().forEach(key -> values.put(key.name(), config.text(key.name())));
        return values;
    }
}
