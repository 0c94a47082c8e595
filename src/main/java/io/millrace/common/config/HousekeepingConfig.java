package io.millrace.common.config;

/**
 * Typed configs for background log maintenance. Immutable.
 *
 * @param readerGraceMs how long retention waits for an offset that a reader has used
 * @param cleanerBufferBytes the total size of the offset maps of all cleaner threads
 * @param cleanerBackoffMs the time between compaction passes
 * @param scrubIntervalMs the time between scans for corruption
 * @param backupMaxAgeMs the age at which the last backup raises an alert; -1 for never
 */
public record HousekeepingConfig(
        long retentionCheckIntervalMs,
        long readerGraceMs,
        long checkpointIntervalMs,
        int producerCheckIntervalMs,
        int cleanerThreads,
        long cleanerBufferBytes,
        long cleanerBackoffMs,
        long scrubIntervalMs,
        long scrubBytesPerSecond,
        long backupMaxAgeMs) {
    private static final long DEFAULT_READER_GRACE_MS = 900_000;

    /** A very short check interval asks for prompt retention, so it also shortens the default grace period. */
    private static final int MAX_DEFAULT_GRACE_CHECKS = 60;

    static HousekeepingConfig of(ConfigValues values) {
        long checkMs = values.number("log.retention.check.interval.ms");
        return new HousekeepingConfig(
                checkMs,
                values.optionalNumber("log.retention.reader.grace.ms")
                        .orElse(MAX_DEFAULT_GRACE_CHECKS
                                * Math.min(checkMs, DEFAULT_READER_GRACE_MS / MAX_DEFAULT_GRACE_CHECKS)),
                values.integer("log.flush.offset.checkpoint.interval.ms"),
                values.integer("producer.id.expiration.check.interval.ms"),
                values.integer("log.cleaner.threads"),
                values.number("log.cleaner.dedupe.buffer.size"),
                values.number("log.cleaner.backoff.ms"),
                values.number("log.scrub.interval.ms"),
                values.number("log.scrub.bytes.per.second"),
                values.number("backup.max.age.ms"));
    }
}
