package io.millrace.config;

import java.util.Optional;

/**
 * What of a topic goes to the object store, and when it is deleted here. Immutable.
 *
 * @param enabled whether full segments are copied
 * @param copyDisabled whether what is there only stays readable
 * @param deleteOnDisable whether turning it off deletes what is in the store
 * @param retentionMs of what is copied, on the disks; -1 for ever, -2 as everywhere
 * @param retentionBytes the same by size
 * @param lagMs age at which full segments are copied; -1 for that at which they go from the disks
 * @param lagBytes size of what came behind them at which they are; the same
 */
public record TierSettings(
        boolean enabled,
        boolean copyDisabled,
        boolean deleteOnDisable,
        long retentionMs,
        long retentionBytes,
        long lagMs,
        long lagBytes) {
    private static final long AS_EVERYWHERE = -2;
    private static final long UNLIMITED = -1;

    static TierSettings of(ConfigValues values) {
        return new TierSettings(
                values.flag("remote.storage.enable"),
                values.flag("remote.log.copy.disable"),
                values.flag("remote.log.delete.on.disable"),
                values.number("local.retention.ms"),
                values.number("local.retention.bytes"),
                values.number("remote.copy.lag.ms"),
                values.number("remote.copy.lag.bytes"));
    }

    /** The same where there is no store: the disks keep everything for as long as it is wanted. */
    TierSettings withoutStore() {
        return enabled
                ? new TierSettings(false, copyDisabled, false, retentionMs, retentionBytes, lagMs, lagBytes)
                : this;
    }

    /** Whether everything in the store is to be deleted. */
    public boolean isTurnedOff() {
        return !enabled && deleteOnDisable;
    }

    /** Whether full segments are copied as soon as they can be. */
    public boolean isCopiedAtOnce() {
        return lagMs == 0 || lagBytes == 0;
    }

    /** Age at which a full segment is copied, whatever came behind it; -1 for never. */
    public long copyAfterMs(TopicConfig topic) {
        return lagMs == UNLIMITED ? localRetentionMs(topic) : lagMs;
    }

    /** Size of what is behind a full segment at which it is copied, however new it is; -1 for never. */
    public long copyAfterBytes(TopicConfig topic) {
        return lagBytes == UNLIMITED ? localRetentionBytes(topic) : lagBytes;
    }

    /** Age at which segments go from the disks that are copied, or all where nothing is copied any more; -1 for never. */
    public long localRetentionMs(TopicConfig topic) {
        return enabled && !copyDisabled && retentionMs != AS_EVERYWHERE ? retentionMs : topic.retentionMs();
    }

    /** Size above which they go; -1 for never. */
    public long localRetentionBytes(TopicConfig topic) {
        return enabled && !copyDisabled && retentionBytes != AS_EVERYWHERE ? retentionBytes : topic.retentionBytes();
    }

    /** Why these settings cannot be a topic's; empty when they can, or when nothing of it goes to the store. */
    Optional<String> complaint(TopicConfig topic, boolean hasStore) {
        if (!enabled) {
            return Optional.empty();
        }
        if (!hasStore) {
            return Optional.of(
                    "remote.storage.enable requires tiered storage, which is not configured in this cluster. Set"
                            + " remote.log.storage.system.enable=true and remote.store.bucket on every broker.");
        }
        if (topic.asksForCompaction()) {
            return Optional.of(
                    "remote.storage.enable requires cleanup.policy=delete. Tiered storage is not supported for"
                            + " compacted topics.");
        }
        return longer("local.retention.ms", retentionMs, "retention.ms", topic.retentionMs())
                .or(() -> longer("local.retention.bytes", retentionBytes, "retention.bytes", topic.retentionBytes()))
                .or(() -> other("local.retention.ms", retentionMs, "retention.ms", topic.retentionMs()))
                .or(() -> other("local.retention.bytes", retentionBytes, "retention.bytes", topic.retentionBytes()))
                .or(() -> later("remote.copy.lag.ms", lagMs, "local.retention.ms", localRetentionMs(topic)))
                .or(() ->
                        later("remote.copy.lag.bytes", lagBytes, "local.retention.bytes", localRetentionBytes(topic)));
    }

    /** Why these settings cannot follow others; empty when they can. */
    public Optional<String> complaintAfter(TierSettings before) {
        return before.enabled && !enabled && !deleteOnDisable
                ? Optional.of(
                        "Cannot disable remote.storage.enable without specifying what happens to the remote data. To"
                                + " delete it, also set remote.log.delete.on.disable=true. To stop uploads and keep it"
                                + " readable, set remote.log.copy.disable=true instead.")
                : Optional.empty();
    }

    /** Without copies the disks have all there is. */
    private Optional<String> other(String localName, long local, String name, long whole) {
        return copyDisabled && local != AS_EVERYWHERE && local != whole
                ? Optional.of(
                        ("With remote.log.copy.disable=true, segments are no longer uploaded, so %s (%d) must be equal"
                                        + " to %s (%d), or -2.")
                                .formatted(localName, local, name, whole))
                : Optional.empty();
    }

    private static Optional<String> later(String lagName, long lag, String localName, long local) {
        return local != UNLIMITED && lag > local
                ? Optional.of(
                        ("%s (%d) must not be greater than %s (%d), because local segments are deleted only after they"
                                        + " are uploaded.")
                                .formatted(lagName, lag, localName, local))
                : Optional.empty();
    }

    private static Optional<String> longer(String localName, long local, String name, long whole) {
        boolean longer = whole != UNLIMITED && local != AS_EVERYWHERE && (local == UNLIMITED || local > whole);
        return longer
                ? Optional.of("%s (%d) must not be greater than %s (%d).".formatted(localName, local, name, whole))
                : Optional.empty();
    }
}
