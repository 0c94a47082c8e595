package io.millrace.feature.views;

import io.millrace.metadata.ViewRegistration;
import java.util.Map;

/**
 * Everything that determines the records of a view. Immutable.
 *
 * @param topicConfigs the configs of the view's topic, which can name its schemas
 */
record ViewDefinition(ViewRegistration view, Map<String, String> topicConfigs) {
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
