package io.millrace.metadata.topic;

import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.common.text.Amounts;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules for schedule topics and their targets. They are in the core, because every build must enforce them. Pure. */
public final class ScheduleTopics {
    private ScheduleTopics() {}

    /** Returns a topic's target, or an empty string if it is not a schedule topic. Allocates nothing. */
    public static String targetOf(ClusterImage image, String name) {
        TopicRegistration topic = image.topicsByName().get(name);
        return topic == null ? "" : ScheduleSettings.targetOf(topic.overrides());
    }

    /** Returns the sorted names of the schedule topics that deliver to a topic. Scans all topics. */
    public static List<String> withTarget(ClusterImage image, String target) {
        return image.topicsByName().values().stream()
                .filter(topic -> ScheduleSettings.targetOf(topic.overrides()).equals(target))
                .map(TopicRegistration::name)
                .sorted()
                .toList();
    }

    /** Returns why a topic with these overrides cannot be created; empty for an ordinary topic. */
    public static Optional<String> creationError(ClusterImage image, String name, Map<String, String> overrides) {
        if (!ScheduleSettings.isEnabled(overrides)) {
            return Optional.empty(); // Also for an empty target, which DescribeConfigs returns for an ordinary topic.
        }
        // Unlike targetError, this includes _schemas. Existing schedule topics keep delivering to it.
        Optional<InternalTopicDefinition> internal = InternalTopicDefinition.of(ScheduleSettings.targetOf(overrides));
        if (internal.isPresent()) {
            return Optional.of(
                    "The target topic '%s' (schedule.target) is an internal topic that holds %s. Use an ordinary topic."
                            .formatted(internal.get().topic(), internal.get().contents()));
        }
        return TopicNames.validationError(ScheduleSettings.deadLetterTopic(name))
                .map(error -> "The name of a schedule topic must leave room for the suffix of its DLQ. " + error)
                .or(() -> targetError(image, ScheduleSettings.targetOf(overrides)));
    }

    /** Returns why a topic cannot receive scheduled records. */
    public static Optional<String> targetError(ClusterImage image, String target) {
        TopicRegistration topic = image.topicsByName().get(target);
        String subject = "The target topic '" + target + "' (schedule.target)";
        if (topic == null) {
            return Optional.of(subject + " does not exist, or is a view. Create it as an ordinary topic.");
        }
        if (InternalTopics.contains(target)) {
            return Optional.of(subject + " is an internal topic, which only brokers can write to.");
        }
        if (ScheduleSettings.isEnabled(topic.overrides())) {
            return Optional.of(subject + " is itself a schedule topic. Use an ordinary topic.");
        }
        return image.mirrors()
                .sourceOf(topic.id())
                .map(link -> subject + " is a read-only mirror topic of link '" + link.name() + "'. Promote it first.");
    }

    /** Returns a warning if the target partition of a key is chosen by a hash that its producer may not use. */
    public static Optional<String> partitioningWarning(
            String name, Map<String, String> overrides, int partitions, int targetPartitions) {
        boolean isAutomatic = overrides
                .getOrDefault(ScheduleSettings.PARTITIONER_KEY, ScheduleSettings.AUTO_PARTITIONER)
                .strip()
                .equalsIgnoreCase(ScheduleSettings.AUTO_PARTITIONER);
        if (!isAutomatic || partitions % targetPartitions == 0) {
            return Optional.empty();
        }
        return Optional.of(
                "Schedule topic " + name + " has " + Amounts.count(partitions, "partition") + " and its target has "
                        + targetPartitions
                        + ", so keys are placed by the Java client's hash, and can miss the partition that librdkafka or Sarama uses."
                        + " Use a multiple of the target's partition count, or set schedule.partitioner to murmur2, crc32 or fnv1a.");
    }

    /** The target is fixed, because the producers of the existing records were authorized for that target only. */
    public static Optional<String> alterationError(TopicRegistration topic, Map<String, String> overrides) {
        return ScheduleSettings.targetOf(topic.overrides()).equals(ScheduleSettings.targetOf(overrides))
                ? Optional.empty()
                : Optional.of("schedule.target of topic '" + topic.name() + "' cannot be set, changed or removed after"
                        + " the topic has been created. Create another topic with the target that you need.");
    }
}
