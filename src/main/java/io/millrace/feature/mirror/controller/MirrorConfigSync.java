package io.millrace.feature.mirror.controller;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.GroupConfigChanged;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.topic.DlqSources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Syncs the configs of mirror topics. A new mirror gets the source's effective configs, at whatever level they were
 * set. After that only changes at the source are applied, so local overrides are preserved. Immutable.
 */
public final class MirrorConfigSync {
    /** Always synced, because otherwise the mirror would accept or retain different records than the source. */
    private static final Set<String> ALWAYS_SYNCED =
            Set.of("max.message.bytes", "cleanup.policy", "message.timestamp.type");

    /** Never synced, because they refer to the source's brokers. */
    private static final Set<String> NEVER_SYNCED =
            Set.of("leader.replication.throttled.replicas", "follower.replication.throttled.replicas");

    /** A broker lists these only while they are set. */
    private static final Set<String> HOLD_KEYS = Set.of(HoldSettings.GROUPS_KEY, HoldSettings.MAX_BYTES_KEY);

    private static final Map<String, Optional<String>> BUILT_IN = effective(BrokerConfig.defaults(), Map.of());

    private final BrokerConfig startup;

    MirrorConfigSync(BrokerConfig startup) {
        this.startup = startup;
    }

    Map<String, String> initialConfigs(ClusterImage image, SourceTopic topic) {
        return with(image, Map.of(), topic, topic.configs().keySet());
    }

    /** Returns what to remember of the source's configs, so that a change is also found after a restart. */
    static Map<String, String> baseline(SourceTopic topic) {
        Map<String, String> configs = new HashMap<>(topic.configs());
        configs.entrySet()
                .removeIf(config -> NEVER_SYNCED.contains(config.getKey())
                        || !BUILT_IN.containsKey(config.getKey())
                        || Optional.of(config.getValue()).equals(BUILT_IN.get(config.getKey())));
        return configs;
    }

    Map<String, String> syncedConfigs(ClusterImage image, TopicRegistration here, SourceTopic topic) {
        Set<String> follow = new TreeSet<>(ALWAYS_SYNCED);
        follow.addAll(topic.changed());
        Optional.ofNullable(image.mirrors().topics().get(here.id()))
                .flatMap(MirrorTopic::sourceConfigs)
                .filter(before -> !topic.configs().isEmpty())
                .ifPresent(before -> follow.addAll(SourceTopic.changed(before, baseline(topic))));
        // Without a baseline, a change is missed if it precedes a broker's first sync. The mirror must not get a limit
        // without its hold.
        if ((follow.contains("retention.ms") || follow.contains("retention.bytes"))
                && !here.overrides().containsKey(HoldSettings.GROUPS_KEY)) {
            HOLD_KEYS.stream().filter(topic.configs()::containsKey).forEach(follow::add);
        }
        return with(image, here.overrides(), topic, follow);
    }

    /** Sets only the values that differ from the defaults here, and only valid ones. */
    private Map<String, String> with(
            ClusterImage image, Map<String, String> before, SourceTopic topic, Set<String> names) {
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, image);
        // A schedule topic has defaults of its own.
        Map<String, Optional<String>> defaults =
                effective(broker, Map.of(ScheduleSettings.TARGET_KEY, ScheduleSettings.targetOf(topic.configs())));
        defaults.put(ScheduleSettings.TARGET_KEY, Optional.of(""));
        Map<String, String> after = new HashMap<>(before);
        Map<String, String> wanted = new TreeMap<>();
        for (String name : names) {
            String value = topic.configs().get(name);
            if (value == null && HOLD_KEYS.contains(name)) {
                after.remove(name);
            }
            if (value == null || NEVER_SYNCED.contains(name) || !defaults.containsKey(name)) {
                continue;
            }
            if (Optional.of(value).equals(defaults.get(name))) {
                after.remove(name);
            } else if (!value.equals(before.get(name))) {
                wanted.put(name, value);
            }
        }
        putValid(after, wanted, overrides -> validationError(broker, topic, overrides));
        return InternalTopicDefinition.withRequiredConfigs(topic.name(), after);
    }

    private static Optional<String> validationError(
            BrokerConfig broker, SourceTopic topic, Map<String, String> overrides) {
        return InternalTopicDefinition.configError(topic.name(), overrides)
                .or(() -> TopicConfig.validationError(broker, overrides));
    }

    /**
     * Adds as many values as are valid. Some are valid only together, or only after another one.
     *
     * @return the validation error of each value that was left out, by key
     */
    private static Map<String, String> putValid(
            Map<String, String> configs,
            Map<String, String> wanted,
            Function<Map<String, String>, Optional<String>> validation) {
        Map<String, String> all = new HashMap<>(configs);
        all.putAll(wanted);
        if (wanted.isEmpty() || validation.apply(all).isEmpty()) {
            configs.putAll(wanted);
            return new HashMap<>();
        }
        Map<String, String> rejected = new TreeMap<>();
        for (int pass = 0; pass < 2; pass++) {
            rejected.clear();
            new TreeMap<>(wanted).forEach((name, value) -> {
                Map<String, String> tried = new HashMap<>(configs);
                tried.put(name, value);
                validation
                        .apply(tried)
                        .ifPresentOrElse(error -> rejected.put(name, error), () -> configs.put(name, value));
            });
        }
        return rejected;
    }

    private static Map<String, Optional<String>> effective(BrokerConfig broker, Map<String, String> overrides) {
        Map<String, Optional<String>> values = new HashMap<>();
        TopicConfig topic = TopicConfig.of(broker, overrides);
        topic.describe().forEach(config -> values.put(config.key().name(), config.value()));
        HOLD_KEYS.forEach(name -> values.putIfAbsent(name, Optional.of(topic.text(name))));
        values.putIfAbsent(DlqSources.KEY, Optional.of(""));
        return values;
    }

    /**
     * The configs of a source topic that cannot be applied here, each as {@code key=value (reason)}.
     *
     * @param explicit keys that are set on the topic itself; an unknown key that only has its default is not reported
     */
    public List<String> unsupported(ClusterImage image, SourceTopic topic, Set<String> explicit) {
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, image);
        Map<String, String> overrides = initialConfigs(image, topic);
        Map<String, Optional<String>> applied = effective(broker, overrides);
        List<String> unsupported = new ArrayList<>();
        new TreeMap<>(topic.configs()).forEach((name, value) -> {
            if (NEVER_SYNCED.contains(name) || !applied.containsKey(name)) {
                if (explicit.contains(name) && !value.isEmpty()) {
                    unsupported.add("%s=%s (%s)"
                            .formatted(
                                    name,
                                    value,
                                    NEVER_SYNCED.contains(name)
                                            ? "refers to brokers of the source cluster"
                                            : "not supported by Millrace"));
                }
            } else if (!overrides.containsKey(name) && !Optional.of(value).equals(applied.get(name))) {
                Map<String, String> tried = new HashMap<>(overrides);
                tried.put(name, value);
                validationError(broker, topic, tried)
                        .ifPresent(error -> unsupported.add("%s=%s (%s)".formatted(name, value, error)));
            }
        });
        return unsupported;
    }

    /** The supported configs whose effective value here is not the one at the source, each with both values. */
    public List<String> differences(ClusterImage image, TopicRegistration here, SourceTopic topic) {
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, image);
        Map<String, Optional<String>> actual = effective(broker, here.overrides());
        Map<String, Optional<String>> expected = effective(broker, initialConfigs(image, topic));
        return topic.configs().keySet().stream()
                .filter(name -> !name.equals(DlqSources.KEY)) // Each cluster maintains it.
                .filter(name -> !NEVER_SYNCED.contains(name) && !Objects.equals(actual.get(name), expected.get(name)))
                .sorted()
                .map(name -> "%s is %s in this cluster and %s in the source cluster"
                        .formatted(
                                name,
                                actual.getOrDefault(name, Optional.empty()).orElse("not set"),
                                topic.configs().get(name)))
                .toList();
    }

    /** The configs of a source group that cannot be applied here, with the validation error of each. */
    public Map<String, String> unsupportedGroupConfigs(ClusterImage image, Map<String, String> configs) {
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, image);
        return putValid(new HashMap<>(), configs, overrides -> GroupOverrides.validationError(broker, overrides));
    }

    /**
     * Applies the configs that groups have at the source.
     *
     * @param obsolete whether a key of a group is removed here unless the source sets it
     * @return the number of groups that changed
     */
    public Decision<Integer> syncGroups(
            ClusterState state, Map<String, Map<String, String>> source, BiPredicate<String, String> obsolete) {
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, state.image());
        List<MetadataChange> changes = new ArrayList<>();
        source.forEach((group, configs) -> {
            Map<String, String> before = state.image().dynamicConfigs().groups().getOrDefault(group, Map.of());
            Map<String, String> after = new HashMap<>(before);
            after.keySet().removeIf(name -> obsolete.test(group, name));
            putValid(after, configs, overrides -> GroupOverrides.validationError(broker, overrides));
            if (!after.equals(before)
                    && GroupOverrides.validationError(broker, after).isEmpty()) {
                changes.add(new GroupConfigChanged(group, after));
            }
        });
        return new Decision<>(changes, changes.size());
    }
}
