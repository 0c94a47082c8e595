package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ValueRule.any;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.betweenOr;

import java.util.List;
import java.util.stream.Stream;

/** Defines the broker-level topic defaults, which are derived from the topic keys, and the log management configs. */
final class LogKeys {
    private LogKeys() {}

    static List<ConfigKey> all() {
        return Stream.concat(
                        TopicKeys.all().stream()
                                .filter(topicKey -> !topicKey.synonyms().isEmpty())
                                .map(LogKeys::defaultOf),
                        managementKeys().stream())
                .toList();
    }

    /** Derives the dynamic broker key that provides a topic key's default, with the same type, bounds and meaning. */
    private static ConfigKey defaultOf(ConfigKey topicKey) {
        ConfigKey.Synonym first = topicKey.synonyms().get(0);
        ConfigKey key = broker(
                        first.name(),
                        topicKey.type(),
                        topicKey.defaultValue().orElse(""),
                        topicKey.rule(),
                        topicKey.documentation() + " This is the default for the topic config " + topicKey.name() + ".")
                .dynamic();
        List<ConfigKey.Synonym> coarser =
                topicKey.synonyms().subList(1, topicKey.synonyms().size());
        if (coarser.isEmpty()) {
            return key;
        }
        ConfigKey unset = key.withoutDefault();
        for (ConfigKey.Synonym synonym : coarser) {
            unset = unset.fallsBackTo(synonym.name(), synonym.factor());
        }
        return unset;
    }

    private static List<ConfigKey> managementKeys() {
        return List.of(
                broker(
                        "log.roll.hours",
                        INT,
                        "168",
                        atLeast(1),
                        "The maximum age of the active segment, in hours. It is used only if log.roll.ms is not set."),
                broker(
                        "log.roll.jitter.hours",
                        INT,
                        "0",
                        atLeast(0),
                        "The maximum segment roll jitter, in hours. It is used only if log.roll.jitter.ms is not set."),
                broker(
                                "log.retention.minutes",
                                INT,
                                "0",
                                any(),
                                "The retention time in minutes. It is used only if log.retention.ms is not set.")
                        .withoutDefault()
                        .fallsBackTo("log.retention.hours", 60),
                broker(
                        "log.retention.hours",
                        INT,
                        "168",
                        any(),
                        "The retention time in hours. It is used only if neither log.retention.ms nor"
                                + " log.retention.minutes is set."),
                broker(
                        "log.retention.check.interval.ms",
                        LONG,
                        "300000",
                        atLeast(1),
                        "The interval at which the broker checks for segments that have exceeded their retention."),
                broker(
                                "log.retention.reader.grace.ms",
                                LONG,
                                "0",
                                atLeast(0),
                                "How long retention waits for an offset that was fetched, committed or looked up. Readers keep"
                                        + " an expired record for at most four times as long. If 0, retention waits for no reader."
                                        + " The default is 15 minutes, or 60 times log.retention.check.interval.ms if that is less.")
                        .withoutDefault(),
                broker(
                        "log.flush.offset.checkpoint.interval.ms",
                        INT,
                        "5000",
                        atLeast(1),
                        "The interval at which recovery points, log start offsets and high watermarks are checkpointed."
                                + " A short interval limits how much recovery must validate after a crash."),
                broker(
                        "log.wal.bytes",
                        LONG,
                        "268435456",
                        betweenOr(1 << 20, 4L << 30, 0),
                        "The maximum size of the write-ahead log in each log directory, which makes small writes to many"
                                + " partitions durable with one fsync. It uses at most 2 % of the disk. With 0, each"
                                + " partition fsyncs its own log."),
                broker(
                                "disk.min.free.bytes",
                                LONG,
                                "0",
                                atLeast(0),
                                "The free space to reserve on the disk of each log directory for writes other than produce"
                                        + " requests. Producers are throttled below twice this value, and rejected below this value. If"
                                        + " 0, producers can fill the disk. The default is 2 % of the broker's data on the disk plus its free space, at most 1 GiB.")
                        .withoutDefault()
                        .dynamic(),
                broker(
                        "log.scrub.interval.ms",
                        LONG,
                        "604800000",
                        atLeast(60_000),
                        "The interval at which a background scan reads all records to detect corruption. Records that"
                                + " existed at startup are scanned once shortly after it."),
                broker(
                        "log.scrub.bytes.per.second",
                        LONG,
                        "50000000",
                        atLeast(1_000_000),
                        "The maximum read rate of the background corruption scan, in bytes per second."),
                broker(
                        "backup.max.age.ms",
                        LONG,
                        "93600000",
                        atLeast(-1),
                        "The age at which the last 'millrace backup' raises the alert backup_overdue."
                                + " A broker that has never been backed up does not raise it. -1 disables the alert."),
                broker(
                        "producer.id.expiration.ms",
                        INT,
                        "86400000",
                        atLeast(1),
                        "The time after which a partition expires the state of an idle producer ID."),
                broker(
                                "producer.id.expiration.check.interval.ms",
                                INT,
                                "600000",
                                atLeast(1),
                                "The interval at which the broker checks for expired producer IDs.")
                        .asHidden(),
                broker(
                        "transactional.id.expiration.ms",
                        INT,
                        "604800000",
                        atLeast(1),
                        "The time after which an idle transactional ID expires."));
    }
}
