package io.millrace.common.config.source;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ValueRule;
import java.util.List;
import java.util.Map;

/** Kafka's synonyms of broker configs. */
public final class KafkaSynonyms {
    private static final Map<String, String> CANONICAL_NAMES = Map.of("broker.id", "node.id", "log.dir", "log.dirs");

    private KafkaSynonyms() {}

    /** Returns the key that a synonym stands for, or the name itself if it is not a synonym. */
    public static String canonicalName(String name) {
        return CANONICAL_NAMES.getOrDefault(name, name);
    }

    public static List<String> names() {
        return CANONICAL_NAMES.keySet().stream().sorted().toList();
    }

    /** Returns a key definition under which a synonym is listed with the value of the key that it stands for. */
    public static ConfigKey synonymKey(String synonym, ConfigKey canonicalName) {
        return ConfigKey.broker(
                        synonym,
                        canonicalName.type(),
                        "",
                        ValueRule.any(),
                        "An alias for " + canonicalName.name() + ".")
                .withoutDefault();
    }
}
