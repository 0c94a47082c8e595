package io.millrace.feature.mirror.compare;

import java.util.Optional;

/**
 * The group in which {@code mirror back} stores its progress at the cluster that it writes to. The metadata of a committed offset is the
 * cut-over offset, followed by pairs {@code here:there}. The last pair repeats the first with four more fields, {@code
 * here:there:end:foreign:deleted:owner}, which older versions ignore. Stateless.
 */
public final class FailbackProgressGroup {
    public static final String ID = "millrace-way-back";

    private static final String FINISHED = "finished";

    private FailbackProgressGroup() {}

    /**
     * What {@code mirror back} has written to a partition. Immutable.
     *
     * @param end the offset after its last record
     * @param foreign how many offsets before that other producers may have taken
     */
    public record Written(long end, long foreign) {}

    /** Whether the metadata of one of its committed offsets belongs to a run that began at this cut-over offset. */
    public static boolean beganAt(String metadata, long cutOverOffset) {
        return metadata.split(" ", 2)[0].equals(Long.toString(cutOverOffset));
    }

    /** Adds to metadata that has at least one pair. */
    public static String with(String metadata, Written written, long deletedOffsets) {
        return metadata + " " + metadata.split(" ", 3)[1] + ":" + written.end() + ":" + written.foreign() + ":"
                + deletedOffsets;
    }

    /** The number of offsets that were deleted before they were replicated back. Older versions did not record it. */
    public static long deletedOffsets(String metadata) {
        String[] fields = lastFields(metadata);
        return fields.length < 5 ? 0 : Long.parseLong(fields[4]);
    }

    /** Adds the cluster that the records come from to a result of {@link #with}. */
    public static String ownedBy(String metadata, String clusterId) {
        return metadata + ":" + owner(clusterId);
    }

    /** Marks the progress as that of a completed rollback. Metadata of an older version is unchanged. */
    public static String finished(String metadata) {
        return lastFields(metadata).length < 6
                ? metadata
                : metadata.substring(0, metadata.lastIndexOf(':') + 1) + FINISHED;
    }

    /**
     * Whether the progress is from before a migration of an empty partition, given that both logs now start at the same offset.
     * Leader epochs cannot show that without records. Retention can lead to the same offsets while a rollback is in progress, so
     * it also takes a sign that the rollback is over: it finished, ran on another cluster, or was followed by other writes.
     */
    public static boolean predatesMigration(long committedOffset, String metadata, long logStart, String clusterId) {
        long afterMarker = writtenAtMost(committedOffset, metadata).end() + 1;
        String[] fields = lastFields(metadata);
        return logStart > afterMarker
                || (logStart == afterMarker && fields.length >= 6 && !fields[5].equals(owner(clusterId)));
    }

    /** A hash, because a cluster ID can contain the separators. */
    private static String owner(String clusterId) {
        return Integer.toHexString(clusterId.hashCode());
    }

    private static String[] lastFields(String metadata) {
        return metadata.substring(metadata.lastIndexOf(' ') + 1).split(":", -1);
    }

    /** Empty before the first record, and for metadata of an older version. */
    public static Optional<Written> written(String metadata) {
        String[] fields = lastFields(metadata);
        return fields.length < 4
                ? Optional.empty()
                : Optional.of(new Written(Long.parseLong(fields[2]), Long.parseLong(fields[3])));
    }

    /** As {@link #written}. For an older version, the highest offset that its last transaction can have reached. */
    public static Written writtenAtMost(long committedOffset, String metadata) {
        return written(metadata).orElseGet(() -> {
            String[] parts = metadata.split(" ", 3);
            String[] pair = parts.length < 2 ? new String[] {parts[0], parts[0]} : parts[1].split(":", 2);
            // The pair precedes the last transaction, and the commit marker of the one before it.
            return new Written(Long.parseLong(pair[1]) + 1 + committedOffset - Long.parseLong(pair[0]), 0);
        });
    }
}
