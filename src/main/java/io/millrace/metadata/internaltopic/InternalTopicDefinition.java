package io.millrace.metadata.internaltopic;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.GroupConfig.InternalTopic;
import io.millrace.common.config.TierSettings;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.common.config.topic.TableSettings;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The definition of each topic that brokers write for themselves: its contents, its initial layout, and the configs without
 * which it would lose records. The controller rejects requests that contradict it, and {@code EffectiveConfigs} applies it
 * even to metadata that an older version or Kafka wrote. Immutable.
 */
public enum InternalTopicDefinition {
    CONSUMER_OFFSETS(InternalTopics.CONSUMER_OFFSETS, "the committed offsets and members of all groups"),
    TRANSACTION_STATE(InternalTopics.TRANSACTION_STATE, "the state of all transactions"),
    SHARE_GROUP_STATE(InternalTopics.SHARE_GROUP_STATE, "the acknowledgments of all share groups"),
    TABLES(InternalTopics.TABLES, "the snapshots and file lists of all tables"),
    SCHEMAS(InternalTopics.SCHEMAS, "all registered schemas and their IDs"),
    AUDIT(InternalTopics.AUDIT, "the audit log"),
    STREAM_CHECKPOINTS(InternalTopics.STREAM_CHECKPOINTS, "the positions of HTTP streams");

    /** The topic config that an operator sets to false in order to delete the topic or add partitions to it. */
    public static final String PROTECTION_KEY = "state.protection.enable";

    private static final String DLQ_KEY = "errors.deadletterqueue.group.enable";
    private static final String UNCLEAN_KEY = "unclean.leader.election.enable";
    private static final int TABLE_PARTITIONS = 8;
    private static final int AUDIT_PARTITIONS = 3;
    private static final Duration RETENTION = Duration.ofDays(7);
    private static final long CHECKPOINT_RETENTION_BYTES = 1L << 30;
    private static final int MAX_CHECKPOINT_BYTES = 8 << 20;
    private static final Map<String, InternalTopicDefinition> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(each -> each.topic, each -> each));

    private final String topic;
    private final String contents;

    InternalTopicDefinition(String topic, String contents) {
        this.topic = topic;
        this.contents = contents;
    }

    /** Returns the definition of a topic; empty for an ordinary topic. */
    public static Optional<InternalTopicDefinition> of(String topic) {
        return Optional.ofNullable(BY_NAME.get(topic));
    }

    public String topic() {
        return topic;
    }

    /** Describes what the topic holds, for messages. */
    public String contents() {
        return contents;
    }

    /** Returns whether a coordinator rebuilds its state from the topic. */
    public boolean holdsState() {
        return this != AUDIT && this != STREAM_CHECKPOINTS;
    }

    /** Returns the layout with which the topic is created, unless the request specifies another. */
    public InternalTopic layout(BrokerConfig config) {
        return switch (this) {
            case CONSUMER_OFFSETS -> config.groups().offsetsTopic();
            case TRANSACTION_STATE -> config.transactions().stateTopic();
            case SHARE_GROUP_STATE -> config.shares().stateTopic();
            case TABLES -> likeOffsets(config, TABLE_PARTITIONS);
            case SCHEMAS, STREAM_CHECKPOINTS -> likeOffsets(config, 1);
            case AUDIT -> likeOffsets(config, AUDIT_PARTITIONS);
        };
    }

    private static InternalTopic likeOffsets(BrokerConfig config, int partitions) {
        InternalTopic offsets = config.groups().offsetsTopic();
        return new InternalTopic(
                partitions, offsets.replicationFactor(), offsets.segmentBytes(), offsets.minInSyncReplicas());
    }

    /**
     * Returns the configs that cannot be changed. Some topics cannot be compacted: share group records build on each other, so
     * their coordinator trims the log itself, and audit events and checkpoints have no key.
     */
    public Map<String, String> requiredConfigs() {
        return switch (this) {
            case CONSUMER_OFFSETS, TRANSACTION_STATE, TABLES, SCHEMAS -> Map.of("cleanup.policy", "compact");
            case SHARE_GROUP_STATE -> Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1");
            case AUDIT, STREAM_CHECKPOINTS -> Map.of("cleanup.policy", "delete");
        };
    }

    /** Returns the configs of a new topic with this many replicas. */
    public Map<String, String> initialConfigs(BrokerConfig config, int replicationFactor) {
        InternalTopic layout = layout(config);
        Map<String, String> configs = new HashMap<>(requiredConfigs());
        configs.put("compression.type", "producer");
        configs.put("segment.bytes", Integer.toString(layout.segmentBytes()));
        layout.minInSyncReplicas()
                .ifPresent(replicas -> configs.put(
                        "min.insync.replicas", Integer.toString(Math.max(1, Math.min(replicas, replicationFactor)))));
        if (!holdsState()) {
            configs.put("retention.ms", Long.toString(RETENTION.toMillis()));
        }
        if (this == STREAM_CHECKPOINTS) {
            configs.put("retention.bytes", Long.toString(CHECKPOINT_RETENTION_BYTES));
            configs.put("max.message.bytes", Integer.toString(MAX_CHECKPOINT_BYTES));
        }
        return configs;
    }

    /** Returns a topic's overrides with its required configs on top. An ordinary topic has none. */
    public static Map<String, String> withRequiredConfigs(String topic, Map<String, String> overrides) {
        InternalTopicDefinition definition = BY_NAME.get(topic);
        if (definition == null) {
            return overrides;
        }
        Map<String, String> configs = new HashMap<>(overrides);
        configs.putAll(definition.requiredConfigs());
        return configs;
    }

    /** Returns why the topic's definition, or its lack of one, rules out these overrides. They may omit required configs. */
    public static Optional<String> configError(String topic, Map<String, String> overrides) {
        InternalTopicDefinition definition = BY_NAME.get(topic);
        if (overrides.containsKey(PROTECTION_KEY) && (definition == null || !definition.holdsState())) {
            return Optional.of(
                    PROTECTION_KEY + " applies only to topics that hold coordinator state, not to " + topic + ".");
        }
        return definition == null
                ? Optional.empty()
                : definition.requiredConfigError(overrides).or(() -> definition.featureError(overrides));
    }

    /** Returns why a change must not enable the topic's table. One that an earlier version enabled does not block other changes. */
    public static Optional<String> tableError(String topic, Map<String, String> before, Map<String, String> after) {
        return of(topic)
                .filter(definition ->
                        isEnabled(after, TableSettings.ENABLE_KEY) && !isEnabled(before, TableSettings.ENABLE_KEY))
                .map(definition ->
                        "%s cannot be enabled on %s, because it is an internal topic that holds %s. Copy the records to an ordinary topic."
                                .formatted(TableSettings.ENABLE_KEY, topic, definition.contents));
    }

    private Optional<String> requiredConfigError(Map<String, String> overrides) {
        for (Map.Entry<String, String> required : new TreeMap<>(requiredConfigs()).entrySet()) {
            String value = overrides
                    .getOrDefault(required.getKey(), required.getValue())
                    .trim();
            if (!value.equals(required.getValue())) {
                return Optional.of(
                        "%s holds %s and requires %s, so it cannot be set to '%s'. To reduce its size, lower %s."
                                .formatted(
                                        topic,
                                        contents,
                                        required,
                                        value,
                                        holdsState() ? "segment.bytes or segment.ms" : "retention.ms"));
            }
        }
        return Optional.empty();
    }

    private Optional<String> featureError(Map<String, String> overrides) {
        if (holdsState() && isEnabled(overrides, TierSettings.ENABLE_KEY)) {
            return Optional.of(TierSettings.ENABLE_KEY + " cannot be set on " + topic
                    + ", because brokers load this topic from local disk at startup. It is backed up for cluster"
                    + " restore without this config.");
        }
        if (holdsState() && isEnabled(overrides, UNCLEAN_KEY)) {
            return Optional.of(UNCLEAN_KEY + " cannot be enabled on " + topic + ", which holds " + contents
                    + ". To accept a loss in an offline partition, run: millrace partition elect --unclean");
        }
        return ScheduleSettings.isEnabled(overrides) || isEnabled(overrides, DLQ_KEY)
                ? Optional.of(topic + " is an internal topic and cannot be a schedule topic or a DLQ, because it holds "
                        + contents + ". Use an ordinary topic.")
                : Optional.empty();
    }

    private static boolean isEnabled(Map<String, String> overrides, String key) {
        return Boolean.parseBoolean(overrides.getOrDefault(key, "").trim());
    }
}
