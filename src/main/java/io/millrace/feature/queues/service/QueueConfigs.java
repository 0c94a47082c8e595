package io.millrace.feature.queues.service;

import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.feature.QueueRegistry.Settings;
import io.millrace.feature.queues.dlq.AutomaticDlq;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.service.ConfigService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The topic and group configs that make up a queue. Immutable. */
public record QueueConfigs(ConfigService service) {
    static final String DESCRIPTION_KEY = "description";
    private static final String MAX_BACKOFF_KEY = "share.retry.backoff.max.ms";

    /** No broker config allows fewer. */
    private static final int MIN_ATTEMPTS = 2;

    /** A backoff can double four times before it reaches its maximum. */
    private static final int BACKOFF_GROWTH = 16;

    /** With the append time, a delay does not depend on the clock of the producer. */
    static Map<String, String> ofTopic(String name) {
        return new TreeMap<>(Map.of(
                HoldSettings.GROUPS_KEY,
                name,
                HoldSettings.MAX_BYTES_KEY,
                HoldSettings.UNLIMITED,
                DESCRIPTION_KEY,
                description(name),
                "message.timestamp.type",
                "LogAppendTime"));
    }

    private static String description(String name) {
        return "Jobs of queue " + name;
    }

    /** The description is what permits deleting the topic with its queue. A topic that has lost it is kept. */
    public static boolean isOwnTopic(TopicRegistration topic) {
        return description(topic.name()).equals(topic.overrides().get(DESCRIPTION_KEY));
    }

    public static List<String> holders(TopicRegistration topic) {
        return HoldSettings.groupsIn(topic.overrides().getOrDefault(HoldSettings.GROUPS_KEY, ""));
    }

    public static Map<String, String> storedIn(ClusterImage image, String name) {
        return image.dynamicConfigs().groups().getOrDefault(name, Map.of());
    }

    public ShareConfig effective(Map<String, String> stored) {
        return GroupOverrides.of(service.effective(), stored).share();
    }

    String automaticDlq(String name) {
        return AutomaticDlq.topicOf(name, effective(Map.of()).deadLetters());
    }

    Optional<String> errorOf(Settings settings) {
        return settings.attempts()
                .flatMap(attempts -> attempts < MIN_ATTEMPTS
                        ? Optional.of("The number of attempts must be at least " + MIN_ATTEMPTS + ", but is " + attempts
                                + ". To fail a job at its first attempt, have the worker reject it.")
                        : GroupOverrides.rangeError(
                                        service.effective(), Settings.ATTEMPTS_KEY, "The number of attempts", attempts)
                                .map(error -> error + " Choose another number, or change that broker config."));
    }

    Map<String, String> ofGroup(Settings settings, Map<String, String> current) {
        ShareConfig before = effective(current);
        Map<String, String> configs = new TreeMap<>(current);
        configs.putAll(GroupDefaults.QUEUE.missingFrom(current, settings.name(), before.deadLetters()));
        configs.putIfAbsent("share.auto.offset.reset", "earliest");
        configs.putAll(settings.asConfigs());
        settings.backoffMs()
                .filter(backoffMs -> backoffMs != before.backoffMs())
                .map(backoffMs -> Math.min(Settings.MAX_BACKOFF_MS, backoffMs * BACKOFF_GROWTH))
                .filter(maxMs -> maxMs > before.backoffMaxMs())
                .ifPresent(maxMs -> configs.put(MAX_BACKOFF_KEY, maxMs.toString()));
        return configs;
    }
}
