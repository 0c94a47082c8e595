package io.millrace.testkit;

import java.util.HashMap;
import java.util.Map;

/** Configs that give each internal topic three partitions instead of 50, which a broker would create, recover and back up. */
public final class SmallInternalTopics {
    public static final Map<String, String> CONFIGS = Map.of(
            "offsets.topic.num.partitions", "3",
            "transaction.state.log.num.partitions", "3",
            "share.coordinator.state.topic.num.partitions", "3");

    private SmallInternalTopics() {}

    /** Returns a modifiable map of these configs and the given ones, which take precedence. */
    public static Map<String, String> and(Map<String, String> others) {
        Map<String, String> configs = new HashMap<>(CONFIGS);
        configs.putAll(others);
        return configs;
    }
}
