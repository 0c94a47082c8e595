package io.millrace.metadata.topic;

import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.group.DeadLetterConfig;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.security.access.TopicLinks;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The topics whose records an automatic DLQ may contain. They are a config of the DLQ, so that they outlive the group and the
 * sources, and follow the DLQ into backups and mirrors. This is in the core, because every build must enforce them. Immutable.
 *
 * <p>An entry is {@code NAME:ID}, so that it follows a topic that is restored under another name, and {@code NAME} once the topic
 * is gone. {@code ?} means that the DLQ has records that were not examined yet, and {@code *} that it has too many sources to list.
 *
 * @param startup the broker's static config
 */
public record DlqSources(BrokerConfig startup) {
    public static final String KEY = DeadLetterConfig.SOURCES_KEY;

    private static final String ENABLE_KEY = "errors.deadletterqueue.group.enable";
    private static final String TOPIC_KEY = "errors.deadletterqueue.topic.name";

    private static final String UNEXAMINED = TopicLinks.UNKNOWN_SOURCE;
    private static final String TOO_MANY = "*";

    /** A config value is a string of the Kafka protocol. */
    private static final int MAX_CHARS = Short.MAX_VALUE;

    /** Returns the entry for a source. */
    public static String entry(String name, Optional<TopicId> id) {
        return id.map(known -> name + ":" + known).orElse(name);
    }

    /** Returns the current names of the sources of a DLQ, of a view of it, or of a deleted one that can be restored. */
    public List<String> namesOf(ClusterImage image, String name) {
        TopicRegistration topic = stored(image, name);
        if (topic == null || !isAutomatic(image, topic)) {
            return List.of();
        }
        return entriesOf(image, topic)
                .map(entry -> entry.equals(TOO_MANY) ? TopicLinks.UNKNOWN_SOURCE : nameIn(current(image, entry)))
                .toList();
    }

    /** Returns the names in a value of the config, as they were when it was written. */
    public static List<String> namesIn(String value) {
        return split(value)
                .map(entry -> entry.equals(TOO_MANY) ? TopicLinks.UNKNOWN_SOURCE : nameIn(entry))
                .toList();
    }

    /** Returns the groups that an automatic DLQ is named after. Allocates nothing for other topics. */
    public List<String> groupsOf(ClusterImage image, String name) {
        TopicRegistration topic = name.contains(DeadLetterConfig.AUTOMATIC_INFIX) ? stored(image, name) : null;
        if (topic == null || !isAutomatic(image, topic)) {
            return List.of();
        }
        return groupIn(name)
                .map(List::of)
                .orElseGet(() -> image.dynamicConfigs().groups().entrySet().stream()
                        .filter(group -> name.equals(group.getValue().get(TOPIC_KEY)))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    /** Returns the name of a group's DLQ, or an empty string if it has none. */
    public static String dlqOf(ClusterImage image, String group) {
        return image.dynamicConfigs().groups().getOrDefault(group, Map.of()).getOrDefault(TOPIC_KEY, "");
    }

    /** Returns the group ID that the name of an automatic DLQ ends with; empty if it has a hash, or may be that of a schedule. */
    public static Optional<String> groupIn(String name) {
        int infix = name.indexOf(DeadLetterConfig.AUTOMATIC_INFIX);
        return infix < 0 || name.endsWith(ScheduleSettings.DLQ_SUFFIX)
                ? Optional.empty()
                : Optional.of(name.substring(infix + DeadLetterConfig.AUTOMATIC_INFIX.length()))
                        .filter(group -> !group.contains("."));
    }

    private static @Nullable TopicRegistration stored(ClusterImage image, String name) {
        TopicRegistration topic = image.topicsByName().get(name);
        if (topic != null) {
            return topic;
        }
        ViewRegistration view = image.views().byName().get(name);
        if (view != null) {
            return image.views().topicOf(view);
        }
        return name.contains(DeadLetterConfig.AUTOMATIC_INFIX) || name.endsWith(ScheduleSettings.DLQ_SUFFIX)
                ? image.deletions().restorable().values().stream()
                        .map(SoftDeletedTopic::topic)
                        .filter(deleted -> deleted.name().equals(name)
                                && deleted.overrides().containsKey(KEY))
                        .findAny()
                        .orElse(null)
                : null;
    }

    /** Returns whether this is the DLQ that brokers create for a group or a schedule topic. Allocates nothing for other topics. */
    public boolean isAutomatic(ClusterImage image, TopicRegistration topic) {
        if (topic.overrides().containsKey(KEY)) {
            return true;
        }
        return topic.overrides().containsKey(ENABLE_KEY)
                && (scheduleOf(image, topic).isPresent()
                        || topic.name()
                                .startsWith(GroupOverrides.of(EffectiveConfigs.ofBroker(startup, image), Map.of())
                                                .deadLetters()
                                                .namePrefix()
                                        + DeadLetterConfig.AUTOMATIC_INFIX));
    }

    /** Returns whether an automatic DLQ is hidden until its records have been examined. */
    public static boolean isUnexamined(ClusterImage image, TopicRegistration dlq) {
        return entriesOf(image, dlq).anyMatch(UNEXAMINED::equals);
    }

    private static Optional<TopicRegistration> scheduleOf(ClusterImage image, TopicRegistration dlq) {
        String name = dlq.name();
        return name.endsWith(ScheduleSettings.DLQ_SUFFIX)
                ? image.topic(name.substring(0, name.length() - ScheduleSettings.DLQ_SUFFIX.length()))
                        .filter(topic -> ScheduleSettings.isEnabled(topic.overrides()))
                : Optional.empty();
    }

    private static Stream<String> entriesOf(ClusterImage image, TopicRegistration dlq) {
        String recorded = dlq.overrides().get(KEY);
        return recorded != null
                ? split(recorded)
                : Stream.of(scheduleOf(image, dlq)
                        .map(schedule -> entry(schedule.name(), Optional.of(schedule.id())))
                        .orElse(UNEXAMINED));
    }

    /**
     * Returns the change that adds sources to an automatic DLQ and updates their names; empty if nothing would change. A source
     * that is itself a DLQ passes on its own sources.
     *
     * @param examined whether {@code added} and the recorded entries cover all records of the DLQ
     */
    public Optional<MetadataChange> add(ClusterImage image, TopicId dlqId, Collection<String> added, boolean examined) {
        TopicRegistration dlq = image.topicsById().get(dlqId);
        if (dlq == null || !isAutomatic(image, dlq)) {
            return Optional.empty();
        }
        Set<String> entries = new TreeSet<>();
        Stream.concat(
                        entriesOf(image, dlq).filter(entry -> !(examined && entry.equals(UNEXAMINED))),
                        added.stream().flatMap(entry -> withInherited(image, dlq, entry)))
                .forEach(entry -> entries.add(current(image, entry)));
        String all = String.join(",", entries);
        String value = entries.contains(TOO_MANY) || all.length() > MAX_CHARS ? TOO_MANY : all;
        Map<String, String> overrides = new HashMap<>(dlq.overrides());
        return value.equals(overrides.put(KEY, value))
                ? Optional.empty()
                : Optional.of(new MetadataChange.TopicConfigChanged(dlqId, overrides));
    }

    private Stream<String> withInherited(ClusterImage image, TopicRegistration dlq, String entry) {
        TopicRegistration source = stored(image, nameIn(current(image, entry)));
        return source == null || source.id().equals(dlq.id()) || !isAutomatic(image, source)
                ? Stream.of(entry)
                : Stream.concat(Stream.of(entry), entriesOf(image, source));
    }

    /** Returns why a user cannot change a topic's overrides like this. */
    public static Optional<String> alterationError(TopicRegistration topic, Map<String, String> overrides) {
        return Objects.equals(topic.overrides().get(KEY), overrides.get(KEY))
                ? Optional.empty()
                : Optional.of(KEY + " of topic '" + topic.name()
                        + "' is maintained by the brokers, and cannot be set, changed or removed.");
    }

    private static String current(ClusterImage image, String entry) {
        return TopicId.parse(entry.substring(entry.indexOf(':') + 1))
                .filter(id -> entry.contains(":"))
                .flatMap(id -> image.topic(id).or(() -> image.deletions().findRestorable(id)))
                .map(topic -> entry(topic.name(), Optional.of(topic.id())))
                .orElseGet(() -> nameIn(entry));
    }

    private static String nameIn(String entry) {
        int colon = entry.indexOf(':');
        return colon < 0 ? entry : entry.substring(0, colon);
    }

    private static Stream<String> split(String value) {
        return Arrays.stream(value.split(",", -1)).map(String::strip).filter(entry -> !entry.isEmpty());
    }
}
