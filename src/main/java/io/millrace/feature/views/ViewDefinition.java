package io.millrace.feature.views;

import io.millrace.metadata.ViewRegistration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Everything that determines the records of a view. Immutable.
 *
 * @param topicConfigs the configs of the view's topic that affect it. A change of any other, such as its retention, must not discard the known gaps and matches.
 */
record ViewDefinition(ViewRegistration view, Map<String, String> topicConfigs) {
    private static final Set<String> RELEVANT_CONFIGS =
            Set.of(ViewRegistration.TOPIC_MASK, "key.schema.subject", "value.schema.subject", "cleanup.policy");

    ViewDefinition {
        topicConfigs = topicConfigs.entrySet().stream()
                .filter(config -> RELEVANT_CONFIGS.contains(config.getKey()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Empty if every record matches. */
    String filter() {
        return view.filter();
    }

    String inheritedMask() {
        return view.inheritsMask()
                ? topicConfigs.getOrDefault(ViewRegistration.TOPIC_MASK, "").strip()
                : "";
    }
}
