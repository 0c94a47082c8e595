package io.millrace.metadata.controller;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.AlertConfig;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigDescriptions;
import io.millrace.common.config.ConfigValue;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.key.ConfigType;
import io.millrace.common.text.WireStrings;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.ClientMetricsChanged;
import io.millrace.metadata.MetadataChange.GroupConfigChanged;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.AlterConfig.BrokerTarget;
import io.millrace.metadata.controller.AlterConfig.ClientMetricsTarget;
import io.millrace.metadata.controller.AlterConfig.GroupTarget;
import io.millrace.metadata.controller.AlterConfig.TopicTarget;
import io.millrace.metadata.controller.placement.Cordons;
import io.millrace.metadata.controller.protection.DeletionProtection;
import io.millrace.metadata.controller.protection.MillraceConfigs;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.topic.DlqSources;
import io.millrace.metadata.topic.ScheduleTopics;
import io.millrace.metadata.topic.TopicNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Validates and evaluates config changes. Immutable. */
final class ConfigDecisions {
    /** A protocol string holds at most 32,767 bytes and a character takes up to three, so this many always fit. */
    private static final int MAX_GROUP_ID_CHARS = 32_767 / 3;

    private final BrokerConfig startup;

    ConfigDecisions(BrokerConfig startup) {
        this.startup = startup;
    }

    Outcome<MetadataChange> alter(ClusterImage image, AlterConfig command) {
        return switch (command.target()) {
            case TopicTarget target -> alterTopic(image, target.topic(), command);
            case GroupTarget target -> alterGroup(image, target.groupId(), command);
            case ClientMetricsTarget target -> alterClientMetrics(image, target.subscription(), command);
            case BrokerTarget target -> alterBroker(image, target.nodeId(), command);
        };
    }

    private Outcome<MetadataChange> alterClientMetrics(ClusterImage image, String name, AlterConfig command) {
        if (name.isEmpty() || name.length() > MAX_GROUP_ID_CHARS) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "The name of a client metrics subscription must be 1 to " + MAX_GROUP_ID_CHARS
                            + " characters long.");
        }
        Map<String, String> before = image.dynamicConfigs().clientMetrics().getOrDefault(name, Map.of());
        Outcome<Map<String, String>> after = applyOperations(
                ConfigTable.CLIENT_METRICS,
                before,
                ConfigDescriptions.ofClientMetrics(EffectiveConfigs.ofBroker(startup, image), before),
                command);
        if (after instanceof Outcome.Done<Map<String, String>> done) {
            for (Map.Entry<String, String> entry : done.value().entrySet()) {
                Optional<String> complaint =
                        ConfigTable.CLIENT_METRICS.validationError(entry.getKey(), entry.getValue());
                if (complaint.isPresent()) {
                    return Outcome.refused(Reason.INVALID_CONFIG, complaint.get());
                }
            }
        }
        return after.map(overrides -> new ClientMetricsChanged(name, overrides));
    }

    private Outcome<MetadataChange> alterTopic(ClusterImage image, String name, AlterConfig command) {
        if (name.isEmpty()) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST, "Default configs are not supported for topics. Specify a topic name.");
        }
        Optional<String> badName = TopicNames.validationError(name);
        if (badName.isPresent()) {
            return Outcome.refused(Reason.INVALID_TOPIC, badName.get());
        }
        Optional<TopicRegistration> found = image.topic(name);
        if (found.isEmpty()) {
            return Outcome.refused(Reason.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + name + "' does not exist.");
        }
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, image);
        Map<String, String> before =
                InternalTopicDefinition.withRequiredConfigs(name, found.get().overrides());
        Outcome<Map<String, String>> after = applyOperations(
                ConfigTable.TOPIC, before, TopicConfig.of(broker, before).describe(), command);
        ViewRegistration view = image.views().byName().get(name);
        if (view != null) {
            return after.map(overrides -> ViewDecisions.withoutDescribedDefaults(broker, image, view, overrides))
                    .flatMap(overrides -> ViewDecisions.alter(image, view, overrides, command))
                    .flatMap(change -> ViewDecisions.requireTombstoneChoice(broker, image, change));
        }
        if (after instanceof Outcome.Done<Map<String, String>> done) {
            Optional<String> complaint = InternalTopicDefinition.configError(name, done.value())
                    .or(() -> TopicConfig.validationError(broker, done.value()))
                    .or(() -> InternalTopicDefinition.tableError(name, before, done.value()))
                    .or(() -> ScheduleTopics.alterationError(found.get(), done.value()))
                    .or(() -> DlqSources.alterationError(found.get(), done.value()))
                    .or(() -> ViewDecisions.viewConfigError(name, done.value()))
                    .or(() -> TopicConfig.of(broker, done.value())
                            .tier()
                            .transitionError(TopicConfig.of(broker, before).tier()));
            if (complaint.isPresent()) {
                return Outcome.refused(Reason.INVALID_CONFIG, complaint.get());
            }
        }
        return after.flatMap(overrides ->
                unlessProtected(broker, found.get(), InternalTopicDefinition.withRequiredConfigs(name, overrides)));
    }

    /** A request that also disables the deletion protection may reduce the retention. */
    private static Outcome<MetadataChange> unlessProtected(
            BrokerConfig broker, TopicRegistration topic, Map<String, String> overrides) {
        return DeletionProtection.configError(
                        topic, EffectiveConfigs.ofTopic(broker, topic), TopicConfig.of(broker, overrides))
                .filter(error -> DeletionProtection.isEnabled(overrides))
                .<Outcome<MetadataChange>>map(Outcome.Refused::new)
                .orElseGet(() -> Outcome.done(new TopicConfigChanged(topic.id(), overrides)));
    }

    private Outcome<MetadataChange> alterGroup(ClusterImage image, String groupId, AlterConfig command) {
        if (groupId.isEmpty()) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST, "Default configs are not supported for groups. Specify a group ID.");
        }
        if (groupId.length() > MAX_GROUP_ID_CHARS) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    "The group ID must be at most " + MAX_GROUP_ID_CHARS + " characters long, but has "
                            + groupId.length() + ".");
        }
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, image);
        Map<String, String> before = image.dynamicConfigs().groups().getOrDefault(groupId, Map.of());
        Outcome<Map<String, String>> after = applyOperations(
                ConfigTable.GROUP, before, GroupOverrides.of(broker, before).describe(), command);
        if (after instanceof Outcome.Done<Map<String, String>> done) {
            Optional<String> complaint = GroupOverrides.validationError(broker, done.value());
            if (complaint.isPresent()) {
                return Outcome.refused(Reason.INVALID_CONFIG, complaint.get());
            }
        }
        return after.map(overrides -> new GroupConfigChanged(groupId, overrides));
    }

    private Outcome<MetadataChange> alterBroker(ClusterImage image, int nodeId, AlterConfig command) {
        if (nodeId != ClusterImage.CLUSTER_DEFAULT && !image.brokers().containsKey(nodeId)) {
            return Outcome.refused(Reason.INVALID_REQUEST, "Broker " + nodeId + " is not registered in this cluster.");
        }
        for (ConfigOperation operation : command.operations()) {
            if (operation.kind() == ConfigOperation.Kind.DELETE) {
                continue; // Any key can be deleted: an override may predate the current keys.
            }
            Optional<ConfigKey> key = ConfigTable.findBrokerKey(operation.key());
            if (key.isEmpty()) {
                return Outcome.refused(Reason.INVALID_CONFIG, ConfigTable.BROKER.unknownKeyMessage(operation.key()));
            }
            if (!key.get().isDynamic()) {
                return Outcome.refused(
                        Reason.INVALID_REQUEST,
                        operation.key()
                                + " cannot be updated dynamically. Set it in the broker configuration and restart the broker.");
            }
            Optional<String> badAddress =
                    operation.value().flatMap(value -> AlertConfig.addressError(operation.key(), value));
            if (badAddress.isPresent()) {
                return Outcome.refused(Reason.INVALID_CONFIG, badAddress.get());
            }
        }
        Map<String, String> before = image.dynamicConfigs().brokers().getOrDefault(nodeId, Map.of());
        Outcome<Map<String, String>> after = applyOperations(
                ConfigTable.BROKER,
                before,
                ConfigDescriptions.ofBroker(EffectiveConfigs.ofBroker(startup, image)),
                command);
        if (after instanceof Outcome.Done<Map<String, String>> done) {
            for (Map.Entry<String, String> entry : done.value().entrySet()) {
                Optional<String> complaint =
                        ConfigTable.findBrokerKey(entry.getKey()).flatMap(key -> key.validationError(entry.getValue()));
                if (complaint.isPresent()) {
                    return Outcome.refused(Reason.INVALID_REQUEST, complaint.get());
                }
            }
            Optional<OperationError> loss = DeletionProtection.defaultsError(
                    image, withOverrides(image, nodeId, before), withOverrides(image, nodeId, done.value()));
            if (loss.isPresent()) {
                return new Outcome.Refused<>(loss.get());
            }
            Optional<String> tiered = newlyCompactedTieredTopic(image, done.value());
            if (tiered.isPresent()) {
                return Outcome.refused(
                        Reason.INVALID_CONFIG,
                        "Topic " + tiered.get()
                                + " uses tiered storage, and this default would enable compaction for it. Set"
                                + " cleanup.policy=delete on every tiered topic first.");
            }
        }
        return after.flatMap(overrides -> Cordons.alter(image, startup, nodeId, overrides))
                .map(overrides -> new BrokerConfigChanged(nodeId, overrides));
    }

    /** Returns the config that results from these overrides of one broker, or of the cluster-wide default. */
    private BrokerConfig withOverrides(ClusterImage image, int nodeId, Map<String, String> overrides) {
        return nodeId == ClusterImage.CLUSTER_DEFAULT
                ? startup.withDynamic(overrides, Map.of())
                : startup.withDynamic(
                        image.dynamicConfigs().brokers().getOrDefault(ClusterImage.CLUSTER_DEFAULT, Map.of()),
                        overrides);
    }

    /**
     * Returns a topic with data in remote storage whose default cleanup policy these overrides would change to
     * compaction.
     */
    private Optional<String> newlyCompactedTieredTopic(ClusterImage image, Map<String, String> overrides) {
        BrokerConfig now = EffectiveConfigs.ofBroker(startup, image);
        BrokerConfig then = startup.withDynamic(overrides, Map.of());
        if (TopicConfig.of(now, Map.of()).policyIncludesCompact()
                || !TopicConfig.of(then, Map.of()).policyIncludesCompact()) {
            return Optional.empty();
        }
        return image.topicsByName().values().stream()
                .filter(topic -> {
                    TopicConfig config = EffectiveConfigs.ofTopic(then, topic);
                    return config.tier().enabled() && config.policyIncludesCompact();
                })
                .map(TopicRegistration::name)
                .min(String::compareTo);
    }

    /**
     * Applies the operations to {@code before}. Append and subtract start from the effective value, which may be a
     * default.
     */
    private static Outcome<Map<String, String>> applyOperations(
            ConfigTable table, Map<String, String> before, List<ConfigValue> effective, AlterConfig command) {
        Map<String, String> after = new HashMap<>(command.replace() ? MillraceConfigs.in(table, before) : before);
        Set<String> seen = new HashSet<>();
        for (ConfigOperation operation : command.operations()) {
            if (!seen.add(operation.key())) {
                return Outcome.refused(Reason.INVALID_REQUEST, "Duplicate config key " + operation.key() + ".");
            }
            if (operation.kind() == ConfigOperation.Kind.DELETE) {
                after.remove(operation.key());
                continue;
            }
            if (operation.value().isEmpty()) {
                return Outcome.refused(Reason.INVALID_REQUEST, "Config " + operation.key() + " requires a value.");
            }
            String value = operation.value().get();
            if (operation.kind() != ConfigOperation.Kind.SET
                    && table.find(operation.key())
                            .filter(key -> key.type() == ConfigType.LIST)
                            .isEmpty()) {
                return Outcome.refused(
                        Reason.INVALID_CONFIG,
                        "Config " + operation.key() + " is not a list, so it does not support APPEND or SUBTRACT.");
            }
            String altered =
                    operation.kind() == ConfigOperation.Kind.SET ? value : listAfter(operation, value, effective);
            Optional<String> tooLong = WireStrings.lengthError("The new value of " + operation.key(), altered);
            if (tooLong.isPresent()) {
                return Outcome.refused(Reason.INVALID_CONFIG, tooLong.get());
            }
            after.put(operation.key(), altered);
        }
        return Outcome.done(after);
    }

    private static String listAfter(ConfigOperation operation, String value, List<ConfigValue> effective) {
        List<String> entries = new ArrayList<>(effective.stream()
                .filter(config -> config.key().name().equals(operation.key()))
                .findFirst()
                .flatMap(ConfigValue::value)
                .map(ConfigDecisions::entries)
                .orElse(List.of()));
        for (String entry : entries(value)) {
            if (operation.kind() == ConfigOperation.Kind.SUBTRACT) {
                entries.remove(entry);
            } else if (!entries.contains(entry)) {
                entries.add(entry);
            }
        }
        return String.join(",", entries);
    }

    private static List<String> entries(String list) {
        return list.isBlank() ? List.of() : List.of(list.trim().split("\\s*,\\s*", -1));
    }
}
