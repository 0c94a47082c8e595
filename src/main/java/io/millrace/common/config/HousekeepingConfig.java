package io.millrace.common.config;

/**
 * Typed configs for background log maintenance. Immutable.
 *
 * @param cleanerBufferBytes the total size of the offset maps of all cleaner threads
 * @param cleanerBackoffMs the time between compaction passes
 * @param scrubIntervalMs the time between scans for corruption
 * @param backupMaxAgeMs the age at which the last backup raises an alert; -1 for never
 */
public record HousekeepingConfig(
        long retentionCheckIntervalMs,
        long checkpointIntervalMs,
        int producerCheckIntervalMs,
        int cleanerThreads,
        long cleanerBufferBytes,
        long cleanerBackoffMs,
        long scrubIntervalMs,
        long scrubBytesPerSecond,
        long backupMaxAgeMs) {
    static HousekeepingConfig of(ConfigValues values) {
        return new HousekeepingConfig(
                values.number("log.retention.check.interval.ms"),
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
