package io.millrace.metadata.controller.protection;

import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.common.config.topic.TableSettings;
import io.millrace.common.text.FieldNames;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

/** A config change that removes or weakens a protection of a topic or view. The values are the effective ones. Immutable. */
public record RemovedProtection(String topic, String key, String before, String after) {
    private static final List<String> ACKS = List.of("0", "1", "all");

    /** By key, whether a change between two different values weakens the protection. */
    private static final Map<String, BiPredicate<String, String>> WEAKENS = Map.ofEntries(
            whenSetTo("false", DeletionProtection.KEY),
            whenSetTo("false", InternalTopicDefinition.PROTECTION_KEY),
            whenSetTo("false", TopicConfig.RECORD_VALIDATION_KEY),
            whenSetTo("false", "confluent.key.schema.validation"),
            whenSetTo("false", "confluent.value.schema.validation"),
            whenSetTo("false", "flush.before.ack"),
            whenSetTo("false", TableSettings.ENABLE_KEY),
            whenSetTo("false", ViewRegistration.INHERIT_MASK),
            whenSetTo("true", ViewRegistration.TOMBSTONES),
            whenSetTo("true", "unclean.leader.election.enable"),
            Map.entry("acks.min", (before, after) -> ACKS.indexOf(after) < ACKS.indexOf(before)),
            Map.entry("min.insync.replicas", (before, after) -> Integer.parseInt(after) < Integer.parseInt(before)),
            Map.entry(
                    HoldSettings.GROUPS_KEY,
                    (before, after) -> !HoldSettings.groupsIn(after).containsAll(HoldSettings.groupsIn(before))),
            Map.entry(HoldSettings.MAX_BYTES_KEY, (before, after) -> Long.parseLong(after) < Long.parseLong(before)),
            Map.entry("masked.fields", (before, after) -> !covers(after, before)),
            Map.entry(ViewRegistration.MASK, (before, after) -> !covers(after, before)),
            // Whether one filter implies another cannot be decided in general.
            Map.entry(ViewRegistration.FILTER, (before, after) -> !before.isEmpty()));

    /** Returns the protections that a change removes from an image. */
    public static List<RemovedProtection> by(MetadataChange change, ClusterImage image, BrokerConfig startup) {
        return switch (change) {
            case MetadataChange.TopicConfigChanged changed ->
                by(changed.topicId(), changed.overrides(), image, startup);
            case MetadataChange.ViewChanged changed
            when changed.view().isPresent() ->
                by(changed.viewId(), changed.view().get().overrides(), image, startup);
            default -> List.of();
        };
    }

    private static List<RemovedProtection> by(
            TopicId id, Map<String, String> overrides, ClusterImage image, BrokerConfig startup) {
        TopicRegistration topic = image.topic(id).orElse(null);
        if (topic == null) {
            return new ArrayList<>();
        }
        List<RemovedProtection> removed = new ArrayList<>();
        WEAKENS.forEach((key, weakens) -> {
            if (!Objects.equals(topic.overrides().get(key), overrides.get(key))) {
                BrokerConfig broker = EffectiveConfigs.ofBroker(startup, image);
                String before = TopicConfig.of(broker, topic.overrides()).text(key);
                String after = TopicConfig.of(broker, overrides).text(key);
                if (!before.equals(after) && weakens.test(before, after)) {
                    removed.add(new RemovedProtection(topic.name(), key, shown(key, before), shown(key, after)));
                }
            }
        });
        return removed;
    }

    /** A filter can quote a masked value. */
    private static String shown(String key, String value) {
        return key.equals(ViewRegistration.FILTER) && !value.isEmpty() ? ViewRegistration.HIDDEN_FILTER : value;
    }

    private static Map.Entry<String, BiPredicate<String, String>> whenSetTo(String value, String key) {
        return Map.entry(key, (before, after) -> after.equals(value));
    }

    /** Returns whether the mask {@code outer} hides everything that {@code inner} does. */
    private static boolean covers(String outer, String inner) {
        FieldNames none = new FieldNames(List.of(), List.of());
        return FieldNames.read(outer).orElse(none).covers(FieldNames.read(inner).orElse(none));
    }
}
