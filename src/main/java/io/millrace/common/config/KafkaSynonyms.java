package io.millrace.common.config;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ValueRule;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Aliases of broker configs: Kafka's synonyms, and the former names of renamed Millrace configs. */
public final class KafkaSynonyms {
    private static final Map<String, String> MEANT =
            Map.of("broker.id", "node.id", "log.dir", "log.dirs", "log.format", "logging.format");

    private KafkaSynonyms() {}

    /** Returns the key that a synonym stands for, or the name itself if it is not a synonym. */
    public static String meant(String name) {
        return MEANT.getOrDefault(name, name);
    }

    static List<String> names() {
        return MEANT.keySet().stream().sorted().toList();
    }

    /** Orders names with the synonyms first, so that the key itself wins if a file sets both, as in Kafka. */
    static List<String> first(Collection<String> names) {
        return names.stream()
                .sorted(Comparator.comparing(name -> !MEANT.containsKey(name)))
                .toList();
    }

    /** Returns a key definition under which a synonym is listed with the value of the key that it stands for. */
    static ConfigKey listed(String synonym, ConfigKey meant) {
        return ConfigKey.broker(synonym, meant.type(), "", ValueRule.any(), "An alias for " + meant.name() + ".")
                .unset();
    }
}
