package io.millrace.common.config;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.common.config.topic.RetentionChange;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.common.config.topic.SchemaChecks;
import io.millrace.common.config.topic.TableSettings;
import io.millrace.common.config.topic.ThrottledReplicas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The effective configs of one topic, under Kafka's names: its overrides on top of the broker's defaults. Immutable;
 * values are parsed once. Two configs with the same effective values are equal.
 */
public final class TopicConfig {
    public static final String RECORD_VALIDATION_KEY = "record.validation.enable";
    public static final String DELETION_PROTECTION_KEY = "deletion.protection.enable";

    private static final TopicConfig DEFAULTS = of(BrokerConfig.defaults(), Map.of());

    private final BrokerConfig broker;
    private final Map<String, String> overrides;
    private final TopicSettings settings;
    private final TierSettings tier;
    private final boolean validatesRecords;
    private final boolean chosenSegmentSize;

    TopicConfig(BrokerConfig broker, Map<String, String> overrides) {
        this.broker = broker;
        this.overrides = Map.copyOf(overrides);
        this.settings = TopicSettings.read(key -> resolve(key).value());
        this.tier = broker.hasRemoteStore() ? settings.tier() : settings.tier().withoutRemoteStorage();
        this.validatesRecords =
                settings.schemaChecks().isEnabled() || settings.schedule().enabled();
        this.chosenSegmentSize = isSet("segment.bytes") || isSet("internal.segment.bytes");
    }

    private boolean isSet(String name) {
        return resolve(ConfigTable.TOPIC.find(name).orElseThrow()).source() != ConfigSource.DEFAULT;
    }

    private ConfigValue resolve(ConfigKey key) {
        return ScheduleSettings.isEnabled(overrides) && !overrides.containsKey(key.name())
                ? broker.layers().resource(key, ScheduleSettings.DEFAULTS, ConfigSource.DEFAULT)
                : broker.layers().resource(key, overrides, ConfigSource.DYNAMIC_TOPIC);
    }

    /** Returns the config of a topic without overrides on a broker with the default configuration. */
    public static TopicConfig defaults() {
        return DEFAULTS;
    }

    /** Applies a topic's validated overrides on top of the broker's configs. */
    public static TopicConfig of(BrokerConfig broker, Map<String, String> overrides) {
        return broker.topic(overrides);
    }

    boolean hasOverrides(Map<String, String> expected) {
        return overrides.equals(expected);
    }

    /**
     * Returns a copy with one more override, for example {@code with("segment.bytes", "1048576")}. The type is checked
     * but the bounds are not, so that tests can use tiny segments.
     */
    public TopicConfig with(String key, String value) {
        Map<String, String> copy = new HashMap<>(overrides);
        copy.put(key, value);
        return new TopicConfig(broker, copy);
    }

    /** Validates topic overrides against this broker and returns an error message, or empty if they are valid. */
    public static Optional<String> validationError(BrokerConfig broker, Map<String, String> overrides) {
        for (Map.Entry<String, String> override : overrides.entrySet()) {
            Optional<String> complaint = ConfigTable.TOPIC.validationError(override.getKey(), override.getValue());
            if (complaint.isPresent()) {
                return complaint;
            }
        }
        TopicConfig config = of(broker, overrides);
        if (config.minCompactionLagMs() > config.maxCompactionLagMs()) {
            return Optional.of("min.compaction.lag.ms (%s) must not be greater than max.compaction.lag.ms (%s)."
                    .formatted(config.minCompactionLagMs(), config.maxCompactionLagMs()));
        }
        return config.scheduleConflict()
                .map(conflict -> "A schedule topic cannot have " + conflict)
                .or(() -> config.settings.tier().validationError(config, broker.hasRemoteStore()));
    }

    private Optional<String> scheduleConflict() {
        if (!schedule().enabled()) {
            return Optional.empty();
        }
        if (policyIncludesCompact()) {
            return Optional.of("cleanup.policy=compact, because compaction would remove pending records that share a"
                    + " key. Use the schedule-id header to replace records.");
        }
        if (!logAppendTime()) {
            return Optional.of("message.timestamp.type=CreateTime, because delays count from the log append time.");
        }
        if (settings.tier().enabled()) {
            return Optional.of(
                    "remote.storage.enable=true, because pending records must stay on local disk. Enable it on the target topic instead.");
        }
        if (isDeadLetterTopic()) {
            return Optional.of(
                    "errors.deadletterqueue.group.enable=true, because any group could then write to its target.");
        }
        return table().enabled()
                ? Optional.of(
                        "table.enable=true, because its records are removed once they are delivered. Enable it on the target topic instead.")
                : Optional.empty();
    }

    /** Returns every listed or set key with its value and source, in table order. */
    public List<ConfigValue> describe() {
        return ConfigTable.TOPIC.keys().stream()
                .filter(key -> !key.hidden() || overrides.containsKey(key.name()))
                .map(this::resolve)
                .toList();
    }

    /** Returns the effective value of a known key in its canonical form, or an empty string if it has none. */
    public String text(String name) {
        ConfigKey key = ConfigTable.TOPIC.find(name).orElseThrow();
        return resolve(key).value().map(key.type()::canonical).orElse("");
    }

    /** Returns whether retention can delete records with this config that it keeps with the other. */
    public boolean expiresMoreThan(TopicConfig other) {
        return cleanupDelete()
                && (!other.cleanupDelete()
                        || hold().holdsLessThan(other.hold())
                        || (expiresWithinSegments() && other.chosenSegmentSize)
                        || RetentionChange.isLower(retentionMs(), other.retentionMs())
                        || RetentionChange.isLower(retentionBytes(), other.retentionBytes()));
    }

    public int segmentBytes() {
        return settings.segmentBytes();
    }

    /** Whether the topic or the broker sets the segment size. Retention then follows Kafka, and deletes only whole segments. */
    public boolean hasChosenSegmentSize() {
        return chosenSegmentSize;
    }

    /** Whether retention deletes the expired records at the start of a segment. Remote storage holds only whole segments. */
    public boolean expiresWithinSegments() {
        return !chosenSegmentSize && !tier.enabled();
    }

    public long segmentMs() {
        return settings.segmentMs();
    }

    public long segmentJitterMs() {
        return settings.segmentJitterMs();
    }

    public int segmentIndexBytes() {
        return settings.segmentIndexBytes();
    }

    public int indexIntervalBytes() {
        return settings.indexIntervalBytes();
    }

    /** -1: unlimited. */
    public long retentionMs() {
        return settings.retentionMs();
    }

    /** -1: unlimited. */
    public long retentionBytes() {
        return settings.retentionBytes();
    }

    /** Whether groups may use this topic as a DLQ. */
    public boolean isDeadLetterTopic() {
        return settings.takesDeadLetters();
    }

    public boolean cleanupDelete() {
        return settings.cleanupPolicy().contains("delete");
    }

    /**
     * Always false for a tiered topic, whose remote segments keep every record, even if the broker default has changed
     * to compact.
     */
    public boolean cleanupCompact() {
        return policyIncludesCompact() && !tier.enabled();
    }

    /** Whether {@code cleanup.policy} includes {@code compact}, through an override or the default. */
    public boolean policyIncludesCompact() {
        return settings.cleanupPolicy().contains("compact");
    }

    public long deleteRetentionMs() {
        return settings.deleteRetentionMs();
    }

    public long minCompactionLagMs() {
        return settings.minCompactionLagMs();
    }

    public long maxCompactionLagMs() {
        return settings.maxCompactionLagMs();
    }

    public double minCleanableDirtyRatio() {
        return settings.minCleanableDirtyRatio();
    }

    public long fileDeleteDelayMs() {
        return settings.fileDeleteDelayMs();
    }

    public int maxMessageBytes() {
        return settings.maxMessageBytes();
    }

    /** The size limit for batches that the broker must decompress. */
    public int maxDecompressedMessageBytes() {
        return settings.maxDecompressedMessageBytes();
    }

    /** Whether the leader parses every produced record to reject malformed ones. True unless the topic opts out. */
    public boolean parsesRecords() {
        return settings.parsesRecords();
    }

    public int minInsyncReplicas() {
        return settings.minInsyncReplicas();
    }

    /** The minimum acks. A producer's weaker setting is raised to it; -1 means all. */
    public short acksMin() {
        return settings.acksMin();
    }

    public long flushMessages() {
        return settings.flushMessages();
    }

    public long flushMs() {
        return settings.flushMs();
    }

    /** Whether acks=all waits for fsync. True unless the topic opts out. */
    public boolean flushBeforeAck() {
        return settings.flushBeforeAck();
    }

    /** {@code producer}, {@code uncompressed}, {@code gzip}, {@code snappy}, {@code lz4} or {@code zstd}. */
    public String compressionType() {
        return settings.compressionType();
    }

    /** The level for the codec named by {@code compressionType}; -1 if the codec has no levels. */
    public int compressionLevel() {
        return settings.compressionLevel();
    }

    /** True for {@code message.timestamp.type=LogAppendTime}. */
    public boolean logAppendTime() {
        return settings.logAppendTime();
    }

    public long timestampBeforeMaxMs() {
        return settings.timestampBeforeMaxMs();
    }

    public long timestampAfterMaxMs() {
        return settings.timestampAfterMaxMs();
    }

    public boolean uncleanLeaderElectionEnable() {
        return settings.uncleanLeaderElectionEnable();
    }

    /** The replicas to which this broker, as leader, throttles replication while they are out of sync. */
    public ThrottledReplicas leaderThrottled() {
        return settings.leaderThrottled();
    }

    /** The replicas whose fetches are throttled to their broker's rate while they are out of sync. */
    public ThrottledReplicas followerThrottled() {
        return settings.followerThrottled();
    }

    /**
     * The tiered storage configs. Always disabled on a broker without remote storage, even if Kafka or another broker
     * enabled them.
     */
    public TierSettings tier() {
        return tier;
    }

    /** Whether produced records are read before they are appended, for their schemas or their due times. */
    public boolean validatesRecords() {
        return validatesRecords;
    }

    /** The schema validation configs. */
    public SchemaChecks schemaChecks() {
        return settings.schemaChecks();
    }

    /** The configs that materialize the topic as a table. */
    public TableSettings table() {
        return settings.table();
    }

    /** The configs that make the topic a schedule topic. */
    public ScheduleSettings schedule() {
        return settings.schedule();
    }

    /** The configs that make retention wait for groups. */
    public HoldSettings hold() {
        return settings.hold();
    }

    /** Returns the enabled keys that make retention wait until the records have been copied or consumed. */
    public List<String> retentionHoldKeys() {
        List<String> keys = new ArrayList<>();
        if (tier.enabled()) {
            keys.add(TierSettings.ENABLE_KEY);
        }
        if (table().enabled() && table().holdRetentionMs() > 0) {
            keys.add(TableSettings.ENABLE_KEY);
        }
        if (schedule().enabled()) {
            keys.add(ScheduleSettings.TARGET_KEY);
        }
        if (hold().enabled()) {
            keys.add(HoldSettings.GROUPS_KEY);
        }
        return keys;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TopicConfig config
                && settings.equals(config.settings)
                && tier.equals(config.tier)
                && chosenSegmentSize == config.chosenSegmentSize;
    }

    @Override
    public int hashCode() {
        return settings.hashCode();
    }

    @Override
    public String toString() {
        return "TopicConfig" + overrides;
    }
}
