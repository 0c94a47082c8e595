package io.millrace.metadata;

import io.millrace.common.TopicId;
import java.util.Map;

/**
 * The metadata of one view: a read-only topic that has the partitions and offsets of another topic, and no log.
 * Immutable.
 *
 * @param topicId the topic that the view reads. A new topic with the same name is a different topic.
 * @param overrides the view's configs, including {@link #OF}
 */
public record ViewRegistration(TopicId id, String name, TopicId topicId, Map<String, String> overrides) {
    public static final String OF = "view.of";
    public static final String FILTER = "view.filter";
    public static final String HIDDEN_FILTER = "***";
    public static final String MASK = "view.mask";
    public static final String INHERIT_MASK = "view.mask.inherit";
    public static final String TOMBSTONES = "view.tombstones.enable";

    /** The config of a topic that its views inherit. */
    public static final String TOPIC_MASK = "masked.fields";

    public ViewRegistration {
        overrides = Map.copyOf(overrides);
    }

    /** Returns the name of the topic that the view reads. */
    public String topic() {
        return overrides.getOrDefault(OF, "");
    }

    /** Returns the filter expression; empty if every record matches. */
    public String filter() {
        return overrides.getOrDefault(FILTER, "").strip();
    }

    /** Returns the list of the fields that the view itself masks. */
    public String mask() {
        return overrides.getOrDefault(MASK, "").strip();
    }

    /** Returns whether the view also masks the {@code masked.fields} of its topic. */
    public boolean inheritsMask() {
        return !overrides.getOrDefault(INHERIT_MASK, "").strip().equalsIgnoreCase("false");
    }

    /** Returns whether the view masks a field, given the configs of its topic. */
    public boolean masksAny(Map<String, String> topicConfigs) {
        return !mask().isEmpty()
                || (inheritsMask() && !topicConfigs.getOrDefault(TOPIC_MASK, "").isBlank());
    }

    /** Returns whether the view returns a tombstone in place of a record that does not match. */
    public boolean emitsTombstones() {
        return overrides.getOrDefault(TOMBSTONES, "").strip().equalsIgnoreCase("true");
    }

    /** Returns the view as clients see it: a topic with the partitions of the one that it reads. */
    public TopicRegistration over(TopicRegistration topic) {
        return new TopicRegistration(id, name, overrides, topic.partitions());
    }
}
