package io.millrace.metadata.controller.protection;

import static java.util.stream.Collectors.joining;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.config.EffectiveConfigs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Extends {@link DeletionProtection} to the config file. Each broker records the retention defaults that it started with, and
 * cannot start with others that would delete more of a protected topic. Stateless.
 */
public final class StaticRetention {
    private static final List<String> KEYS = List.of(
            "log.retention.ms",
            "log.retention.minutes",
            "log.retention.hours",
            "log.retention.bytes",
            "log.cleanup.policy",
            "log.segment.bytes");
    private static final String SEPARATOR = "; ";

    private StaticRetention() {}

    /**
     * Returns why a broker must not start. Call it before the broker registers: a new one is compared with the other brokers, but not
     * one that last ran an earlier version, whose defaults may always have differed.
     */
    public static Optional<String> startupError(BrokerConfig startup, ClusterImage image) {
        if (isControllerOnly(startup)) {
            return Optional.empty();
        }
        String nodeId = Integer.toString(startup.nodeId());
        Map<String, String> compared = new TreeMap<>(recorded(image));
        if (image.brokers().containsKey(startup.nodeId())) {
            compared.keySet().retainAll(List.of(nodeId));
        }
        BrokerConfig now = EffectiveConfigs.ofBroker(startup, image);
        for (Map.Entry<String, String> earlier : compared.entrySet()) {
            Optional<String> topic =
                    DeletionProtection.topicThatLoses(image, now.withStatic(KEYS, parse(earlier.getValue())), now);
            if (topic.isPresent()) {
                return Optional.of(
                        ("Topic %s has deletion protection, and would lose records with this broker's retention defaults (%s)."
                                        + " Start the broker with %s (%s). To change them, first set the"
                                        + " current values on every protected topic that inherits them.")
                                .formatted(
                                        topic.get(),
                                        describe(textOf(startup)),
                                        earlier.getKey().equals(nodeId)
                                                ? "the previous ones"
                                                : "those of broker " + earlier.getKey(),
                                        describe(earlier.getValue())));
            }
        }
        return Optional.empty();
    }

    /** Returns the change, if any, that records the defaults of a registered broker. It also forgets those of removed brokers. */
    public static List<MetadataChange> changesTo(BrokerConfig startup, ClusterImage image) {
        Map<String, String> entries = new HashMap<>(recorded(image));
        entries.keySet().removeIf(nodeId -> !image.brokers().containsKey(Integer.valueOf(nodeId)));
        if (!isControllerOnly(startup)) {
            entries.put(Integer.toString(startup.nodeId()), textOf(startup));
        }
        return entries.equals(recorded(image))
                ? List.of()
                : List.of(new MetadataChange.BrokerConfigChanged(ClusterImage.STATIC_RETENTION, entries));
    }

    private static boolean isControllerOnly(BrokerConfig startup) {
        return startup.listeners().stream()
                .anyMatch(listener -> listener.name().equals(BrokerRegistration.CONTROLLER_ONLY));
    }

    private static Map<String, String> recorded(ClusterImage image) {
        return image.dynamicConfigs().brokers().getOrDefault(ClusterImage.STATIC_RETENTION, Map.of());
    }

    private static String textOf(BrokerConfig startup) {
        return KEYS.stream()
                .flatMap(key -> startup.staticValue(key).map(value -> key + "=" + value).stream())
                .collect(joining(SEPARATOR));
    }

    private static Map<String, String> parse(String text) {
        Map<String, String> values = new HashMap<>();
        for (String entry : text.split(SEPARATOR, -1)) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                values.put(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        return values;
    }

    private static String describe(String text) {
        return text.isEmpty() ? "none set" : text;
    }
}
