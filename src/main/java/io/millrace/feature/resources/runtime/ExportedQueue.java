package io.millrace.feature.resources.runtime;

import static io.millrace.feature.resources.yaml.PlainScalars.quote;

import io.millrace.feature.QueueRegistry;
import io.millrace.feature.QueueRegistry.Settings;
import io.millrace.metadata.TopicRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A queue in an export. Any other share group is exported as its topic and its configs. Immutable.
 *
 * @param coversTopic whether the topic has only the configs that a queue gives it, so that it needs no item of its own
 * @param groupConfigs the configs of the group that follow from the settings
 */
record ExportedQueue(
        TopicRegistration topic, Settings settings, boolean coversTopic, Map<String, String> groupConfigs) {
    /** Returns empty unless the topic was created for a queue that still has all its configs. */
    static Optional<ExportedQueue> of(TopicRegistration topic, Map<String, String> stored, QueueRegistry registry) {
        if (!registry.isOwnTopic(topic)) {
            return Optional.empty();
        }
        Settings settings = new Settings(
                topic.name(),
                Optional.ofNullable(stored.get(Settings.ATTEMPTS_KEY)).map(value -> Integer.valueOf(value.strip())),
                Optional.ofNullable(stored.get(Settings.BACKOFF_KEY))
                        .map(value -> Long.valueOf(value.strip()))
                        .filter(ms -> ms <= Settings.MAX_BACKOFF_MS));
        Map<String, String> implied = registry.groupConfigs(settings, Map.of());
        Map<String, String> ofTopic = registry.topicConfigs(topic.name());
        return stored.keySet().containsAll(implied.keySet())
                        && topic.overrides().entrySet().containsAll(ofTopic.entrySet())
                ? Optional.of(
                        new ExportedQueue(topic, settings, topic.overrides().equals(ofTopic), implied))
                : Optional.empty();
    }

    /** Returns the configs of the group that its item does not express. */
    Map<String, String> otherConfigs(Map<String, String> stored) {
        Map<String, String> others = new TreeMap<>(stored);
        others.keySet().removeAll(settings.asConfigs().keySet());
        others.entrySet().removeAll(groupConfigs.entrySet());
        return others;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of("name: " + quote(topic.name())));
        settings.attempts().ifPresent(attempts -> lines.add("attempts: " + attempts));
        settings.backoffMs().ifPresent(ms -> lines.add("backoff: " + (ms % 1_000 == 0 ? ms / 1_000 + "s" : ms + "ms")));
        if (coversTopic) {
            lines.add("partitions: " + topic.partitions().size());
            lines.add("replicationFactor: "
                    + topic.partitions().get(0).targetReplicas().size());
        }
        return lines;
    }
}
