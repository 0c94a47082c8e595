package io.millrace.common.config;

import java.util.Optional;

/**
 * The tiered storage configs of a topic: what is uploaded, and when it is deleted locally. Immutable.
 *
 * @param enabled whether closed segments are uploaded
 * @param copyDisabled whether uploads are stopped while remote data stays readable
 * @param deleteOnDisable whether disabling tiered storage deletes the remote data
 * @param retentionMs the local retention time of uploaded segments; -1 for unlimited, -2 for the topic's total
 *     retention
 * @param retentionBytes the local retention size, with the same special values
 * @param lagMs the age at which closed segments are uploaded; -1 for the local retention time
 * @param lagBytes the amount of newer data at which closed segments are uploaded; -1 for the local retention size
 */
public record TierSettings(
        boolean enabled,
        boolean copyDisabled,
        boolean deleteOnDisable,
        long retentionMs,
        long retentionBytes,
        long lagMs,
        long lagBytes) {
    public static final String ENABLE_KEY = "remote.storage.enable";

    private static final long SAME_AS_TOTAL_RETENTION = -2;
    private static final long UNLIMITED = -1;

    static TierSettings of(ConfigValues values) {
        return new TierSettings(
                values.flag(ENABLE_KEY),
                values.flag("remote.log.copy.disable"),
                values.flag("remote.log.delete.on.disable"),
                values.number("local.retention.ms"),
                values.number("local.retention.bytes"),
                values.number("remote.copy.lag.ms"),
                values.number("remote.copy.lag.bytes"));
    }

    /** Returns the settings for a broker without remote storage, where local disks hold the entire retention. */
    TierSettings withoutRemoteStorage() {
        return enabled
                ? new TierSettings(false, copyDisabled, false, retentionMs, retentionBytes, lagMs, lagBytes)
                : this;
    }

    /** Whether all remote data must be deleted. */
    public boolean deletesRemoteData() {
        return !enabled && deleteOnDisable;
    }

    /** Whether closed segments are uploaded as soon as they are eligible. */
    public boolean uploadsImmediately() {
        return lagMs == 0 || lagBytes == 0;
    }

    /** The age at which a closed segment is uploaded, regardless of how much data follows it; -1 for never. */
    public long uploadAfterMs(TopicConfig topic) {
        return lagMs == UNLIMITED ? localRetentionMs(topic) : lagMs;
    }

    /** The amount of data after a closed segment at which it is uploaded, regardless of its age; -1 for never. */
    public long uploadAfterBytes(TopicConfig topic) {
        return lagBytes == UNLIMITED ? localRetentionBytes(topic) : lagBytes;
    }

    /**
     * The age at which uploaded segments, or all segments if uploads are disabled, are deleted locally; -1 for never.
     */
    public long localRetentionMs(TopicConfig topic) {
        return enabled && !copyDisabled && retentionMs != SAME_AS_TOTAL_RETENTION ? retentionMs : topic.retentionMs();
    }

    /** The size above which segments are deleted locally; -1 for never. */
    public long localRetentionBytes(TopicConfig topic) {
        return enabled && !copyDisabled && retentionBytes != SAME_AS_TOTAL_RETENTION
                ? retentionBytes
                : topic.retentionBytes();
    }

    /**
     * Returns an error message if these settings are invalid for the topic, or empty if they are valid or it is not
     * tiered.
     */
    Optional<String> validationError(TopicConfig topic, boolean hasStore) {
        if (!enabled) {
            return Optional.empty();
        }
        if (!hasStore) {
            return Optional.of(
                    "remote.storage.enable requires tiered storage, which is not configured in this cluster. Set"
                            + " remote.log.storage.system.enable=true and remote.store.bucket on every broker.");
        }
        if (topic.policyIncludesCompact()) {
            return Optional.of(
                    "remote.storage.enable requires cleanup.policy=delete. Tiered storage is not supported for"
                            + " compacted topics.");
        }
        return retentionTooLargeError("local.retention.ms", retentionMs, "retention.ms", topic.retentionMs())
                .or(() -> retentionTooLargeError(
                        "local.retention.bytes", retentionBytes, "retention.bytes", topic.retentionBytes()))
                .or(() ->
                        retentionMismatchError("local.retention.ms", retentionMs, "retention.ms", topic.retentionMs()))
                .or(() -> retentionMismatchError(
                        "local.retention.bytes", retentionBytes, "retention.bytes", topic.retentionBytes()))
                .or(() -> lagTooLargeError("remote.copy.lag.ms", lagMs, "local.retention.ms", localRetentionMs(topic)))
                .or(() -> lagTooLargeError(
                        "remote.copy.lag.bytes", lagBytes, "local.retention.bytes", localRetentionBytes(topic)));
    }

    /** Returns an error message if the change from {@code before} to these settings is not allowed, otherwise empty. */
    public Optional<String> transitionError(TierSettings before) {
        return before.enabled && !enabled && !deleteOnDisable
                ? Optional.of(
                        "Cannot disable remote.storage.enable without specifying what happens to the remote data. To"
                                + " delete it, also set remote.log.delete.on.disable=true. To stop uploads and keep it"
                                + " readable, set remote.log.copy.disable=true instead.")
                : Optional.empty();
    }

    /** With uploads disabled, local retention must equal total retention. */
    private Optional<String> retentionMismatchError(String localName, long local, String name, long whole) {
        return copyDisabled && local != SAME_AS_TOTAL_RETENTION && local != whole
                ? Optional.of(
                        ("With remote.log.copy.disable=true, segments are no longer uploaded, so %s (%s) must be equal"
                                        + " to %s (%s), or -2.")
                                .formatted(localName, local, name, whole))
                : Optional.empty();
    }

    private static Optional<String> lagTooLargeError(String lagName, long lag, String localName, long local) {
        return local != UNLIMITED && lag > local
                ? Optional.of(
                        ("%s (%s) must not be greater than %s (%s), because local segments are deleted only after they"
                                        + " are uploaded.")
                                .formatted(lagName, lag, localName, local))
                : Optional.empty();
    }

    private static Optional<String> retentionTooLargeError(String localName, long local, String name, long whole) {
        boolean longer =
                whole != UNLIMITED && local != SAME_AS_TOTAL_RETENTION && (local == UNLIMITED || local > whole);
        return longer
                ? Optional.of("%s (%s) must not be greater than %s (%s).".formatted(localName, local, name, whole))
                : Optional.empty();
    }
}
