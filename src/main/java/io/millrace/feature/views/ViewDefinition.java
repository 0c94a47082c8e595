package io.millrace.feature.views;

import io.millrace.http.masking.HiddenFields;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import java.util.Map;

/**
 * Everything that determines the records of a view. Immutable.
 *
 * @param filter empty if every record matches
 * @param topicConfigs the configs of the view's topic, which can name its schemas
 */
record ViewDefinition(String filter, HiddenFields mask, Map<String, String> topicConfigs) {

    static ViewDefinition of(ViewRegistration view, TopicRegistration topic) {
        String inherited = view.inheritsMask() ? topic.overrides().getOrDefault("masked.fields", "") : "";
        return new ViewDefinition(
                view.filter(),
                HiddenFields.parse(view.mask()).plus(HiddenFields.parse(inherited.strip())),
                topic.overrides());
    }
}
