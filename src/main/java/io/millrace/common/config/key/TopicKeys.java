package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.topic;
import static io.millrace.common.config.key.ConfigType.BOOLEAN;
import static io.millrace.common.config.key.ConfigType.DOUBLE;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LIST;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.any;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.between;
import static io.millrace.common.config.key.ValueRule.betweenOr;
import static io.millrace.common.config.key.ValueRule.fields;
import static io.millrace.common.config.key.ValueRule.oneOf;
import static io.millrace.common.config.key.ValueRule.replicas;
import static io.millrace.common.config.key.ValueRule.someOf;

import io.millrace.common.config.group.DeadLetterConfig;
import java.util.List;
import java.util.stream.Stream;

/**
 * Defines the configs that a topic can override: all of Kafka's, and Millrace's own, such as {@code acks.min}, {@code
 * flush.before.ack}, {@code description} and {@code owner}.
 */
final class TopicKeys {
    private static final long MS_PER_HOUR = 3_600_000L;
    private static final long MS_PER_MINUTE = 60_000L;
    private static final String LONG_MAX = "9223372036854775807";

    private TopicKeys() {}

    static List<ConfigKey> all() {
        return Stream.of(
                        segments(),
                        retention(),
                        messages(),
                        FeatureTopicKeys.schemas(),
                        durability(),
                        FeatureTopicKeys.views(),
                        FeatureTopicKeys.tables(),
                        FeatureTopicKeys.tiering(),
                        FeatureTopicKeys.schedules(),
                        FeatureTopicKeys.holds())
                .flatMap(List::stream)
                .toList();
    }

    private static List<ConfigKey> segments() {
        return List.of(
                topic(
                                "segment.bytes",
                                INT,
                                "1073741824",
                                atLeast(1 << 20),
                                "The maximum size of a log segment file. If it is set, retention deletes only whole segments.")
                        .fallsBackTo("log.segment.bytes"),
                topic(
                                "internal.segment.bytes",
                                INT,
                                "0",
                                atLeast(0),
                                "The segment size without a lower bound. For testing only.")
                        .withoutDefault()
                        .asHidden(),
                topic(
                                "segment.ms",
                                LONG,
                                "604800000",
                                atLeast(1),
                                "The age at which the active segment is rolled even if it is not full.")
                        .fallsBackTo("log.roll.ms")
                        .fallsBackTo("log.roll.hours", MS_PER_HOUR),
                topic(
                                "segment.jitter.ms",
                                LONG,
                                "0",
                                atLeast(0),
                                "The maximum random time subtracted from segment.ms, so that partitions do not all roll their"
                                        + " segments at the same time.")
                        .fallsBackTo("log.roll.jitter.ms")
                        .fallsBackTo("log.roll.jitter.hours", MS_PER_HOUR),
                topic(
                                "segment.index.bytes",
                                INT,
                                "10485760",
                                atLeast(4),
                                "The maximum size of each index file of a segment.")
                        .fallsBackTo("log.index.size.max.bytes"),
                topic(
                                "index.interval.bytes",
                                INT,
                                "4096",
                                atLeast(0),
                                "The number of record bytes between two index entries.")
                        .fallsBackTo("log.index.interval.bytes"),
                topic(
                                "preallocate",
                                BOOLEAN,
                                "false",
                                any(),
                                "Accepted for compatibility with Kafka. Segments are not preallocated.")
                        .fallsBackTo("log.preallocate"),
                topic(
                                "file.delete.delay.ms",
                                LONG,
                                "60000",
                                atLeast(0),
                                "The delay between the removal of a file from the log and its deletion from disk.")
                        .fallsBackTo("log.segment.delete.delay.ms"));
    }

    private static List<ConfigKey> retention() {
        return List.of(
                topic(
                                "cleanup.policy",
                                LIST,
                                "delete",
                                someOf("compact", "delete"),
                                "The cleanup policy for old segments: delete removes them by age and size, and compact keeps"
                                        + " the latest record for each key. The two can be combined.")
                        .fallsBackTo("log.cleanup.policy"),
                topic(
                                "retention.ms",
                                LONG,
                                "604800000",
                                atLeast(-1),
                                "The age at which records become eligible for deletion. If -1, there is no time limit.")
                        .fallsBackTo("log.retention.ms")
                        .fallsBackTo("log.retention.minutes", MS_PER_MINUTE)
                        .fallsBackTo("log.retention.hours", MS_PER_HOUR),
                topic(
                                "retention.bytes",
                                LONG,
                                "-1",
                                any(),
                                "The size of a partition above which its oldest records are deleted. If -1, there is no size"
                                        + " limit.")
                        .fallsBackTo("log.retention.bytes"),
                topic(
                                "delete.retention.ms",
                                LONG,
                                "86400000",
                                atLeast(0),
                                "The minimum time for which compaction retains a tombstone. A tombstone is removed only after"
                                        + " every replica has it.")
                        .fallsBackTo("log.cleaner.delete.retention.ms"),
                topic(
                                "min.compaction.lag.ms",
                                LONG,
                                "0",
                                atLeast(0),
                                "The minimum age of a record before it can be compacted.")
                        .fallsBackTo("log.cleaner.min.compaction.lag.ms"),
                topic(
                                "max.compaction.lag.ms",
                                LONG,
                                LONG_MAX,
                                atLeast(1),
                                "The maximum time that a record can remain uncompacted.")
                        .fallsBackTo("log.cleaner.max.compaction.lag.ms"),
                topic(
                                "min.cleanable.dirty.ratio",
                                DOUBLE,
                                "0.5",
                                between(0, 1),
                                "The fraction of uncompacted bytes at which a log becomes eligible for compaction.")
                        .fallsBackTo("log.cleaner.min.cleanable.ratio"));
    }

    private static List<ConfigKey> messages() {
        return List.of(
                topic("max.message.bytes", INT, "1048588", atLeast(0), "The maximum size of a record batch.")
                        .fallsBackTo("message.max.bytes"),
                topic(
                                "max.decompressed.message.bytes",
                                INT,
                                "2147483639",
                                between(1, 2_147_483_639),
                                "The maximum decompressed size of a record batch. It applies when the broker has to"
                                        + " decompress the batch.")
                        .fallsBackTo("max.decompressed.message.bytes"),
                // Listed only if set: tools copy the listed configs to new topics.
                topic(
                                "record.validation.enable",
                                BOOLEAN,
                                "true",
                                any(),
                                "Whether the leader parses every produced record and rejects malformed batches.")
                        .asHidden(),
                topic(
                                "compression.type",
                                STRING,
                                "producer",
                                oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"),
                                "The compression codec with which batches are stored. The value producer keeps the codec that"
                                        + " the producer used.")
                        .fallsBackTo("compression.type"),
                topic(
                                "compression.gzip.level",
                                INT,
                                "-1",
                                betweenOr(1, 9, -1),
                                "The compression level when compression.type is gzip.")
                        .fallsBackTo("compression.gzip.level"),
                topic(
                                "compression.lz4.level",
                                INT,
                                "9",
                                between(1, 17),
                                "The compression level when compression.type is lz4.")
                        .fallsBackTo("compression.lz4.level"),
                topic(
                                "compression.zstd.level",
                                INT,
                                "3",
                                between(-131_072, 22),
                                "The compression level when compression.type is zstd.")
                        .fallsBackTo("compression.zstd.level"),
                topic(
                                "message.timestamp.type",
                                STRING,
                                "CreateTime",
                                oneOf("CreateTime", "LogAppendTime"),
                                "Whether records keep the producer's timestamp (CreateTime) or are given the broker's time"
                                        + " (LogAppendTime).")
                        .fallsBackTo("log.message.timestamp.type"),
                topic(
                                "message.timestamp.before.max.ms",
                                LONG,
                                LONG_MAX,
                                atLeast(0),
                                "The maximum time by which a record's timestamp can be earlier than the broker's clock.")
                        .fallsBackTo("log.message.timestamp.before.max.ms"),
                topic(
                                "message.timestamp.after.max.ms",
                                LONG,
                                "3600000",
                                atLeast(0),
                                "The maximum time by which a record's timestamp can be later than the broker's clock.")
                        .fallsBackTo("log.message.timestamp.after.max.ms"));
    }

    private static List<ConfigKey> durability() {
        return List.of(
                topic(
                        "acks.min",
                        STRING,
                        "0",
                        oneOf("0", "1", "all"),
                        "The minimum acks level for the topic. A weaker acks value from a producer is raised to this"
                                + " level, so that all records have the same durability."),
                topic(
                                "flush.before.ack",
                                BOOLEAN,
                                "true",
                                any(),
                                "Whether a produce request with acks=all is acknowledged only after the batch is fsynced.")
                        .fallsBackTo("log.flush.before.ack"),
                topic(
                                "flush.messages",
                                LONG,
                                LONG_MAX,
                                atLeast(1),
                                "The number of records after which the log is fsynced.")
                        .fallsBackTo("log.flush.interval.messages"),
                topic("flush.ms", LONG, LONG_MAX, atLeast(0), "The time after which the log is fsynced.")
                        .fallsBackTo("log.flush.interval.ms"),
                topic(
                                "min.insync.replicas",
                                INT,
                                "1",
                                atLeast(1),
                                "The minimum number of in-sync replicas required to accept a write with acks=all."
                                        + " A cluster that bootstraps with three brokers, or grows to three, defaults to 2.")
                        .fallsBackTo("min.insync.replicas"),
                topic(
                                "unclean.leader.election.enable",
                                BOOLEAN,
                                "false",
                                any(),
                                "Whether an out-of-sync replica is automatically elected leader when no in-sync replica is"
                                        + " available, which loses records. The live replica with the most recent log is elected.")
                        .fallsBackTo("unclean.leader.election.enable"),
                topic(
                        "leader.replication.throttled.replicas",
                        LIST,
                        "",
                        replicas(),
                        "The replicas whose replication is throttled on the leader."),
                topic(
                        "follower.replication.throttled.replicas",
                        LIST,
                        "",
                        replicas(),
                        "The replicas whose replication is throttled on the follower."),
                topic(
                        "key.schema.subject",
                        STRING,
                        "",
                        any(),
                        "The subject whose latest schema is used to decode keys that have no schema ID, when records"
                                + " are viewed or written to a table. The schema can be Avro, or a Protobuf file, whose first"
                                + " message type is used."),
                topic(
                        "value.schema.subject",
                        STRING,
                        "",
                        any(),
                        "The subject whose latest schema is used to decode values that have no schema ID. See"
                                + " key.schema.subject."),
                topic(
                        "masked.fields",
                        STRING,
                        "",
                        fields(),
                        "The fields that are masked over HTTP and in the console for principals that have masked"
                                + " access to the topic but no READ permission on it."),
                topic(
                                "state.protection.enable",
                                BOOLEAN,
                                "true",
                                any(),
                                "Whether requests to delete an internal topic or to add partitions to it are rejected.")
                        .asHidden(),
                topic(
                                "deletion.protection.enable",
                                BOOLEAN,
                                "false",
                                any(),
                                "Whether requests to delete the topic, to delete its records or to reduce its retention are rejected.")
                        .asHidden(),
                topic("description", STRING, "", any(), "A description of the topic, shown in the console."),
                topic("owner", STRING, "", any(), "The owner of the topic, such as a team or an email address."),
                topic(
                        "errors.deadletterqueue.group.enable",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether groups can use this topic as a DLQ."),
                topic(
                                DeadLetterConfig.SOURCES_KEY,
                                STRING,
                                "",
                                any(),
                                "The topics whose failed records an automatic DLQ may contain. Access to the DLQ requires access to all of them. Brokers maintain this config.")
                        .asHidden());
    }
}
