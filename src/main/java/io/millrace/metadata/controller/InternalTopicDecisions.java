package io.millrace.metadata.controller;

import static io.millrace.metadata.internaltopic.InternalTopicDefinition.PROTECTION_KEY;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigValue;
import io.millrace.common.config.GroupConfig.InternalTopic;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Enforces each {@link InternalTopicDefinition} on the controller's commands, whichever API they come from. Stateless. */
public final class InternalTopicDecisions {
    private InternalTopicDecisions() {}

    /**
     * An internal topic whose stored configs contradict its definition. Immutable.
     *
     * @param wrongConfigs each as {@code key=value instead of required}
     */
    public record Correction(InternalTopicDefinition definition, List<String> wrongConfigs) {}

    /** Fills in what a command for an internal topic leaves open from the definition, instead of the broker's defaults. */
    static Outcome<CreateTopic> complete(BrokerConfig startup, ClusterImage image, CreateTopic command) {
        InternalTopicDefinition definition =
                InternalTopicDefinition.of(command.name()).orElse(null);
        if (definition == null || command.isView()) {
            return Outcome.done(command);
        }
        if (definition == InternalTopicDefinition.SCHEMAS
                && Math.max(command.partitions(), command.assignments().size()) > 1) {
            return Outcome.refused(
                    Reason.INVALID_PARTITIONS,
                    command.name()
                            + " must have 1 partition, because schema registries do not read schemas from any other.");
        }
        InternalTopic layout = definition.layout(startup);
        boolean manual = !command.assignments().isEmpty();
        int partitions =
                manual || command.partitions() != CreateTopic.DEFAULT ? command.partitions() : layout.partitions();
        int replicationFactor = manual || command.replicationFactor() != CreateTopic.DEFAULT
                ? command.replicationFactor()
                : replicationFactor(startup, image, layout);
        int replicas = manual ? command.assignments().getOrDefault(0, List.of()).size() : replicationFactor;
        List<ConfigOperation> configs = new ArrayList<>();
        definition
                .initialConfigs(startup, replicas)
                .forEach((key, value) -> configs.add(ConfigOperation.set(key, value)));
        configs.addAll(command.configs()); // The later value of a key takes precedence.
        return Outcome.done(new CreateTopic(
                command.name(),
                partitions,
                replicationFactor,
                command.assignments(),
                configs,
                command.mayRead(),
                command.mayWrite()));
    }

    /** In an incomplete cluster the creation fails, because waiting is better than being left with one replica permanently. */
    private static int replicationFactor(BrokerConfig startup, ClusterImage image, InternalTopic layout) {
        int brokers = Math.max(
                startup.cluster().expectedClusterSize(), image.brokers().size());
        return Math.min(layout.replicationFactor(), brokers);
    }

    /** Returns why the topic must not be deleted. */
    static Optional<OperationError> deletionError(TopicRegistration topic) {
        return protectionError(topic, "Deleting the topic would destroy this state permanently");
    }

    /** Returns why the topic must keep its partition count. */
    static Optional<OperationError> expansionError(TopicRegistration topic) {
        return protectionError(
                topic, "With more partitions, keys would map to other partitions, and their state would not be found");
    }

    private static Optional<OperationError> protectionError(TopicRegistration topic, String consequence) {
        boolean disabled =
                topic.overrides().getOrDefault(PROTECTION_KEY, "").trim().equalsIgnoreCase("false");
        return InternalTopicDefinition.of(topic.name())
                .filter(definition -> definition.holdsState() && !disabled)
                .map(definition -> new OperationError(
                        Reason.POLICY_VIOLATION,
                        "%s holds %s. %s. To proceed anyway, first run: millrace topic alter %s -c %s=false"
                                .formatted(
                                        topic.name(),
                                        definition.contents(),
                                        consequence,
                                        topic.name(),
                                        PROTECTION_KEY)));
    }

    /** Stores the required configs of the internal topics that have other values. Partition counts stay as they are. */
    public static Decision<List<Correction>> correct(BrokerConfig startup, ClusterImage image) {
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, image);
        List<MetadataChange> changes = new ArrayList<>();
        List<Correction> corrections = new ArrayList<>();
        for (InternalTopicDefinition definition : InternalTopicDefinition.values()) {
            TopicRegistration topic = image.topicsByName().get(definition.topic());
            if (topic == null) {
                continue;
            }
            List<String> wrong = wrongConfigs(TopicConfig.of(broker, topic.overrides()), definition.requiredConfigs());
            if (!wrong.isEmpty()) {
                changes.add(new TopicConfigChanged(
                        topic.id(), InternalTopicDefinition.withRequiredConfigs(topic.name(), topic.overrides())));
                corrections.add(new Correction(definition, wrong));
            }
        }
        return new Decision<>(changes, corrections);
    }

    private static List<String> wrongConfigs(TopicConfig stored, Map<String, String> required) {
        List<String> wrong = new ArrayList<>();
        for (ConfigValue config : stored.describe()) {
            String expected = required.get(config.key().name());
            String actual = config.value().orElse("");
            if (expected != null && !expected.equals(actual)) {
                wrong.add(config.key().name() + "=" + actual + " instead of " + expected);
            }
        }
        return wrong;
    }
}
