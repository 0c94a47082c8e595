package io.millrace.coordinator.group.common;

/** The limits and timeouts of the group coordinator, with Kafka's names and units. Immutable. */
public record GroupSettings(Classic classic, Consumer consumer, Offsets offsets, Share share, Streams streams) {
    /** Creates settings with the defaults for share groups and streams groups. */
    public GroupSettings(Classic classic, Consumer consumer, Offsets offsets) {
        this(classic, consumer, offsets, Share.DEFAULTS, Streams.DEFAULTS);
    }

    /**
     * The classic protocol.
     *
     * @param minSessionTimeoutMs {@code group.min.session.timeout.ms}
     * @param maxSessionTimeoutMs {@code group.max.session.timeout.ms}
     * @param initialRebalanceDelayMs {@code group.initial.rebalance.delay.ms}
     * @param maxSize {@code group.max.size}
     */
    public record Classic(int minSessionTimeoutMs, int maxSessionTimeoutMs, int initialRebalanceDelayMs, int maxSize) {
        public static final Classic DEFAULTS = new Classic(6_000, 1_800_000, 3_000, Integer.MAX_VALUE);
    }

    /**
     * The consumer protocol (KIP-848), except for its {@link ConsumerTimings}.
     *
     * @param maxSize {@code group.consumer.max.size}
     * @param migration {@code group.consumer.migration.policy}
     */
    public record Consumer(int maxSize, MigrationPolicy migration) {
        public static final Consumer DEFAULTS = new Consumer(Integer.MAX_VALUE, MigrationPolicy.BIDIRECTIONAL);
    }

    /**
     * Share groups (KIP-932), except for their {@link ShareTimings}.
     *
     * @param maxSize {@code group.share.max.size}
     */
    public record Share(int maxSize) {
        public static final Share DEFAULTS = new Share(200);
    }

    /**
     * Streams groups (KIP-1071), except for their {@link StreamsGroupConfig}.
     *
     * @param maxSize {@code group.streams.max.size}
     */
    public record Streams(int maxSize) {
        public static final Streams DEFAULTS = new Streams(Integer.MAX_VALUE);
    }

    /**
     * Committed offsets.
     *
     * @param metadataMaxBytes {@code offset.metadata.max.bytes}
     * @param retentionMs {@code offsets.retention.minutes}
     * @param retentionCheckIntervalMs {@code offsets.retention.check.interval.ms}
     * @param held the expired offsets that are kept anyway, because their records are retained or they were restored from a backup
     */
    public record Offsets(int metadataMaxBytes, long retentionMs, long retentionCheckIntervalMs, Hold held) {
        public Offsets(int metadataMaxBytes, long retentionMs, long retentionCheckIntervalMs) {
            this(metadataMaxBytes, retentionMs, retentionCheckIntervalMs, (_, _, _, _, _) -> false);
        }

        public static final Offsets DEFAULTS = new Offsets(4_096, 604_800_000L, 600_000L);
    }

    /** Decides whether an offset that has expired is kept. */
    @FunctionalInterface
    public interface Hold {
        /** {@code isRequested} is true if the commit has set its own retention time. */
        boolean keeps(String groupId, String topic, boolean isRequested, long expiresMs, long nowMs);
    }

    /** Kafka's defaults. */
    public static final GroupSettings DEFAULTS =
            new GroupSettings(Classic.DEFAULTS, Consumer.DEFAULTS, Offsets.DEFAULTS);
}
