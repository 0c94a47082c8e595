package io.millrace.metadata.service;

import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.text.FieldNames;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes valid definitions of views that are likely to surprise their consumers. Stateless. */
public final class ViewWarnings {
    private static final String CLEANUP_POLICY = "cleanup.policy";

    private ViewWarnings() {}

    /**
     * Returns the warnings for a view.
     *
     * @param view the configs that are set on the view
     * @param topic the effective configs of its topic
     */
    public static List<String> ofView(String name, Map<String, String> view, Map<String, String> topic) {
        ViewRegistration definition = new ViewRegistration(TopicId.ZERO, name, TopicId.ZERO, view);
        Set<String> masked = maskedPayloads(definition.mask());
        if (definition.inheritsMask()) {
            masked.addAll(maskedPayloads(topic.getOrDefault(ViewRegistration.TOPIC_MASK, "")));
        }
        List<String> warnings = new ArrayList<>();
        if (mayLeaveStaleKeys(definition, topic)) {
            warnings.add(staleKeys(name));
        }
        if (!masked.isEmpty()) {
            warnings.add("View " + name + " returns " + asJson(masked));
        }
        if (definition.emitsTombstones() && masked.contains("keys")) {
            warnings.add("View " + name
                    + " masks keys, so a tombstone deletes every key that looks the same after masking.");
        }
        return warnings;
    }

    /** Returns the warnings for a view in a cluster; none for a topic. */
    public static List<String> ofView(BrokerConfig startup, ClusterImage image, String name, Map<String, String> view) {
        return image.topic(view.getOrDefault(ViewRegistration.OF, ""))
                .map(topic -> ofView(name, view, configsOf(startup, image, topic)))
                .orElse(List.of());
    }

    /** Returns the warnings that new configs for a topic or view add. */
    static List<String> ofChange(
            BrokerConfig startup, ClusterImage image, TopicRegistration before, Map<String, String> after) {
        if (before.isView()) {
            List<String> known = ofView(startup, image, before.name(), before.overrides());
            return ofView(startup, image, before.name(), after).stream()
                    .filter(warning -> !known.contains(warning))
                    .toList();
        }
        return image.views().of(before.id()).stream().anyMatch(ViewRegistration::inheritsMask)
                ? ofTopicMask(before.name(), before.overrides(), after)
                : List.of();
    }

    /** Returns the warnings for the views of a topic whose configs change. They name no view, because the caller may not see it. */
    public static List<String> ofTopicMask(String topic, Map<String, String> before, Map<String, String> after) {
        Set<String> added = maskedPayloads(after.getOrDefault(ViewRegistration.TOPIC_MASK, ""));
        added.removeAll(maskedPayloads(before.getOrDefault(ViewRegistration.TOPIC_MASK, "")));
        return added.isEmpty()
                ? List.of()
                : List.of("Any views of topic " + topic
                        + " inherit its masked.fields unless view.mask.inherit is false, and then return "
                        + asJson(added));
    }

    /** Returns the fields that new configs add to the mask of a topic or view, except optional ones. */
    public static List<FieldNames.Field> addedMaskFields(Map<String, String> before, Map<String, String> after) {
        String key = after.getOrDefault(ViewRegistration.OF, "").isBlank()
                ? ViewRegistration.TOPIC_MASK
                : ViewRegistration.MASK;
        Set<FieldNames.Field> known =
                Set.copyOf(FieldNames.required(before.getOrDefault(key, "").strip()));
        return FieldNames.required(after.getOrDefault(key, "").strip()).stream()
                .filter(field -> !known.contains(field))
                .toList();
    }

    /** Returns the warning for masked fields that could not be confirmed, if there are any. */
    public static Optional<String> unconfirmedMask(String name, List<FieldNames.Field> fields) {
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of("The mask of " + name + " could not be checked against a record that has "
                        + fields.stream().map(FieldNames.Field::text).collect(Collectors.joining(", "))
                        + ". Check the spelling: a misspelled field hides nothing.");
    }

    /** Returns the configs that are set on a topic, and its effective cleanup policy. */
    public static Map<String, String> configsOf(BrokerConfig startup, ClusterImage image, TopicRegistration topic) {
        Map<String, String> configs = new HashMap<>(topic.overrides());
        EffectiveConfigs.ofTopic(EffectiveConfigs.ofBroker(startup, image), topic).describe().stream()
                .filter(config -> config.key().name().equals(CLEANUP_POLICY))
                .forEach(config -> configs.put(CLEANUP_POLICY, config.value().orElse("")));
        return configs;
    }

    /** Returns whether a view filters a compacted topic, and its author has not decided about tombstones. */
    public static boolean mayLeaveStaleKeys(ViewRegistration view, Map<String, String> topic) {
        return !view.filter().isEmpty()
                && !view.overrides().containsKey(ViewRegistration.TOMBSTONES)
                && topic.getOrDefault(CLEANUP_POLICY, "")
                        .toLowerCase(Locale.ROOT)
                        .contains("compact");
    }

    public static String staleKeys(String view) {
        return "View " + view
                + " filters a compacted topic, so a table built from it can keep keys that were deleted or no longer match."
                + " Set view.tombstones.enable=true, which reveals the keys of all records, or set it to false to accept this.";
    }

    private static String asJson(Set<String> payloads) {
        return String.join(" and ", payloads)
                + " as masked JSON without a schema ID. Consumers cannot read them with an Avro, Protobuf or JSON Schema deserializer.";
    }

    private static Set<String> maskedPayloads(String mask) {
        return FieldNames.read(mask.strip()).stream()
                .flatMap(fields -> fields.masked().stream())
                .map(FieldNames.Field::root)
                .filter(root -> !root.equals("headers"))
                .map(root -> root + "s")
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
