package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.between;

import java.util.List;

/** Defines the log cleaner (compaction) configs. */
final class CleanerKeys {
    private CleanerKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                        "log.cleaner.threads",
                        INT,
                        "1",
                        between(1, 64),
                        "The number of log cleaner threads. Each compacts one log at a time."),
                broker(
                        "log.cleaner.dedupe.buffer.size",
                        LONG,
                        "16777216",
                        atLeast(1 << 16),
                        "The memory for key deduplication during compaction, shared by all log cleaner threads."
                                + " The default fits into a heap of 256 MB."),
                broker(
                                "log.cleaner.backoff.ms",
                                LONG,
                                "15000",
                                atLeast(0),
                                "The time that the log cleaner waits when no log needs compaction.")
                        .dynamic());
    }
}
