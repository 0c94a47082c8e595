package io.millrace.metadata.controller;

import static io.millrace.metadata.ViewRegistration.FILTER;
import static io.millrace.metadata.ViewRegistration.INHERIT_MASK;
import static io.millrace.metadata.ViewRegistration.MASK;
import static io.millrace.metadata.ViewRegistration.OF;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.common.text.Amounts;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.ViewChanged;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.protection.DeletionProtection;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Evaluates the creation of a view and changes to its configs. A view gives access to the records of its topic, so only
 * a caller who may read that topic can define what the view returns. Stateless.
 */
final class ViewDecisions {
    /** The permissions of a command without a caller. */
    static final Predicate<String> NO_TOPIC = topic -> false;

    private static final List<String> DEFINITION = List.of(OF, FILTER, MASK, INHERIT_MASK, ViewRegistration.TOMBSTONES);
    private static final List<String> ANNOTATIONS = List.of(DeletionProtection.KEY, "description", "owner");

    private ViewDecisions() {}

    /**
     * Drops the storage configs that only repeat what DescribeConfigs returns for the view, because tools recreate a
     * topic from all of its described configs.
     */
    static CreateTopic withoutDescribedDefaults(BrokerConfig startup, ClusterImage image, CreateTopic command) {
        if (!command.isView()) {
            return command;
        }
        String topic = command.configs().stream()
                .filter(config -> config.key().equals(OF))
                .findFirst()
                .flatMap(ConfigOperation::value)
                .orElse("")
                .strip();
        Map<String, Optional<String>> described = described(EffectiveConfigs.ofBroker(startup, image), image, topic);
        return command.withConfigs(command.configs().stream()
                .filter(config -> !isStorageKey(config.key()) || !config.value().equals(described.get(config.key())))
                .toList());
    }

    /** Does the same for a change, because tools also write all described configs back in order to edit one. */
    static Map<String, String> withoutDescribedDefaults(
            BrokerConfig broker, ClusterImage image, ViewRegistration view, Map<String, String> configs) {
        Map<String, Optional<String>> described = described(broker, image, view.topic());
        Map<String, String> kept = new HashMap<>(configs);
        kept.entrySet()
                .removeIf(config -> isStorageKey(config.getKey())
                        && Optional.of(config.getValue()).equals(described.get(config.getKey())));
        return kept;
    }

    private static Map<String, Optional<String>> described(BrokerConfig broker, ClusterImage image, String topic) {
        Map<String, Optional<String>> described = new HashMap<>();
        EffectiveConfigs.describe(broker, image, Map.of(OF, topic))
                .forEach(config -> described.put(config.key().name(), config.value()));
        return described;
    }

    /** Evaluates a command whose name and config values are valid. */
    static Outcome<MetadataChange> create(
            ClusterImage image, CreateTopic command, Map<String, String> configs, TopicId id) {
        String name = configs.getOrDefault(OF, "").strip();
        if (!command.mayRead().test(name)) {
            return notAuthorized("create", command.name(), name);
        }
        Optional<TopicRegistration> topic = image.topic(name);
        if (topic.isEmpty()) {
            // Clients retry UNKNOWN_TOPIC_OR_PARTITION until their timeout, and then report only the timeout.
            return Outcome.refused(
                    Reason.INVALID_CONFIG,
                    "Cannot create view %s: topic '%s' does not exist. Set view.of to an existing topic."
                            .formatted(command.name(), name));
        }
        Optional<OperationError> error = topicError(command.name(), topic.get())
                .or(() -> storageConfigError(command.name(), name, configs))
                .map(message -> new OperationError(Reason.INVALID_CONFIG, message))
                .or(() -> layoutError(command, topic.get()));
        return error.isPresent()
                ? new Outcome.Refused<>(error.get())
                : Outcome.done(changed(id, command.name(), topic.get().id(), name, configs));
    }

    /**
     * Evaluates new configs for a view. A caller from whom the filter is hidden can write back {@code ***} to keep it. Any other
     * filter counts as a change, so that the result does not confirm a guess.
     */
    static Outcome<MetadataChange> alter(
            ClusterImage image, ViewRegistration view, Map<String, String> requested, AlterConfig command) {
        Predicate<String> mayRead = command.mayRead();
        Map<String, String> configs = new HashMap<>(requested);
        if (image.views().hidesFilter(view, mayRead)
                && command.operations().stream()
                        .anyMatch(operation -> operation.key().equals(FILTER))) {
            if (!ViewRegistration.HIDDEN_FILTER.equals(configs.get(FILTER))) {
                return notAuthorized("change", view.name(), view.topic());
            }
            configs.put(FILTER, view.overrides().getOrDefault(FILTER, ""));
        }
        if (!configs.getOrDefault(OF, "").strip().equals(view.topic())) {
            return Outcome.refused(
                    Reason.INVALID_CONFIG,
                    "view.of of view %s cannot be changed or removed, because committed offsets refer to topic %s. Create another view."
                            .formatted(view.name(), view.topic()));
        }
        ViewChanged change = changed(view.id(), view.name(), view.topicId(), view.topic(), configs);
        Map<String, String> after = change.view().orElseThrow().overrides();
        boolean redefined = DEFINITION.stream()
                .anyMatch(
                        key -> !Objects.equals(after.get(key), view.overrides().get(key)));
        if (redefined && !mayRead.test(view.topic())) {
            return notAuthorized("change", view.name(), view.topic());
        }
        return valueError(configs)
                .or(() -> storageConfigError(view.name(), view.topic(), configs))
                .<Outcome<MetadataChange>>map(message -> Outcome.refused(Reason.INVALID_CONFIG, message))
                .orElseGet(() -> Outcome.done(change));
    }

    /**
     * Rejects a new filter on a compacted topic unless the view says what to do with tombstones. Neither value is safe for everyone,
     * and only an existing filter keeps the default.
     */
    static Outcome<MetadataChange> requireTombstoneChoice(
            BrokerConfig broker, ClusterImage image, MetadataChange change) {
        if (!(change instanceof ViewChanged changed)) {
            return Outcome.done(change);
        }
        ViewRegistration view = changed.view().orElseThrow();
        ViewRegistration before = image.views().byName().get(view.name());
        if (!isUndecided(view)
                || (before != null && isUndecided(before))
                || !EffectiveConfigs.ofTopic(broker, image.topic(view.topicId()).orElseThrow())
                        .policyIncludesCompact()) {
            return Outcome.done(change);
        }
        return Outcome.refused(
                Reason.INVALID_CONFIG,
                "View " + view.name() + " filters a compacted topic, so it needs " + ViewRegistration.TOMBSTONES
                        + ". With true, it reveals the keys of all records. With false, a table built from it can keep keys"
                        + " that were deleted or no longer match.");
    }

    private static boolean isUndecided(ViewRegistration view) {
        return !view.filter().isEmpty() && !view.overrides().containsKey(ViewRegistration.TOMBSTONES);
    }

    /** Validates each config on its own. The rules that relate storage configs to each other do not apply to a view. */
    static Optional<String> valueError(Map<String, String> configs) {
        return configs.entrySet().stream()
                .flatMap(config -> ConfigTable.TOPIC.validationError(config.getKey(), config.getValue()).stream())
                .findFirst();
    }

    /** Returns why a topic that is not a view cannot have these configs; normally empty. */
    static Optional<String> viewConfigError(String topic, Map<String, String> configs) {
        return Stream.of(OF, FILTER, MASK)
                .filter(key -> !configs.getOrDefault(key, "").isBlank())
                .findFirst()
                .map(key ->
                        "%s cannot be set on %s, because it is not a view. To create a view, set view.of when you create a topic."
                                .formatted(key, topic));
    }

    private static ViewChanged changed(
            TopicId id, String name, TopicId topicId, String topic, Map<String, String> configs) {
        Map<String, String> normalized = new HashMap<>(configs);
        normalized.put(OF, topic);
        return new ViewChanged(new ViewRegistration(id, name, topicId, normalized));
    }

    private static Outcome<MetadataChange> notAuthorized(String action, String view, String topic) {
        return Outcome.refused(
                Reason.TOPIC_NOT_ALLOWED,
                "Not authorized to %s view %s: this requires the READ permission on topic '%s'."
                        .formatted(action, view, topic));
    }

    private static Optional<String> topicError(String view, TopicRegistration topic) {
        if (topic.isView()) {
            return Optional.of(
                    "Cannot create view %s: %s is itself a view. Create a view of topic %s, and combine the filters with &&."
                            .formatted(view, topic.name(), topic.overrides().get(OF)));
        }
        if (ScheduleSettings.isEnabled(topic.overrides())) {
            return Optional.of(
                    "Cannot create view %s: %s is a schedule topic, so the view would return records before they are due. Create a view of its target."
                            .formatted(view, topic.name()));
        }
        return Stream.of(view, topic.name())
                .filter(name -> InternalTopics.contains(name) || InternalTopics.isReplayed(name))
                .findFirst()
                .map(name -> "Cannot create view %s: %s is an internal topic, which can neither be a view nor have one."
                        .formatted(view, name));
    }

    private static boolean isStorageKey(String key) {
        return !DEFINITION.contains(key) && !ANNOTATIONS.contains(key);
    }

    private static Optional<String> storageConfigError(String view, String topic, Map<String, String> configs) {
        return configs.keySet().stream()
                .filter(ViewDecisions::isStorageKey)
                .min(Comparator.naturalOrder())
                .map(key ->
                        "%s cannot be set on view %s, because a view stores no records. Set it on topic %s. A view supports only %s, %s."
                                .formatted(
                                        key,
                                        view,
                                        topic,
                                        String.join(", ", DEFINITION),
                                        String.join(", ", ANNOTATIONS)));
    }

    /** Older clients must send both counts, so those of the topic are accepted too. */
    private static Optional<OperationError> layoutError(CreateTopic command, TopicRegistration topic) {
        int partitions = topic.partitions().size();
        int replicas = topic.partitions().get(0).targetReplicas().size();
        Reason reason;
        if (!command.assignments().isEmpty()) {
            reason = Reason.INVALID_REPLICA_ASSIGNMENT;
        } else if (command.partitions() != CreateTopic.DEFAULT && command.partitions() != partitions) {
            reason = Reason.INVALID_PARTITIONS;
        } else if (command.replicationFactor() != CreateTopic.DEFAULT && command.replicationFactor() != replicas) {
            reason = Reason.INVALID_REPLICATION_FACTOR;
        } else {
            return Optional.empty();
        }
        return Optional.of(new OperationError(
                reason,
                ("View %s has the partitions and replicas of topic %s: %s with replication factor %s. Omit the partition count,"
                                + " the replication factor and the replica assignment.")
                        .formatted(command.name(), topic.name(), Amounts.count(partitions, "partition"), replicas)));
    }
}
