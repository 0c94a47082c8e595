package io.millrace.config.key;

import static io.millrace.config.key.ConfigKey.topic;
import static io.millrace.config.key.ConfigType.BOOLEAN;
import static io.millrace.config.key.ConfigType.DOUBLE;
import static io.millrace.config.key.ConfigType.INT;
import static io.millrace.config.key.ConfigType.LIST;
import static io.millrace.config.key.ConfigType.LONG;
import static io.millrace.config.key.ConfigType.STRING;
import static io.millrace.config.key.ValueRule.any;
import static io.millrace.config.key.ValueRule.atLeast;
import static io.millrace.config.key.ValueRule.between;
import static io.millrace.config.key.ValueRule.betweenOr;
import static io.millrace.config.key.ValueRule.fields;
import static io.millrace.config.key.ValueRule.oneOf;
import static io.millrace.config.key.ValueRule.onlyFalse;
import static io.millrace.config.key.ValueRule.replicas;
import static io.millrace.config.key.ValueRule.someOf;
import static io.millrace.config.key.ValueRule.subjectStrategy;

import java.util.List;
import java.util.stream.Stream;

/** Definitions of the keys a topic may override: all of Kafka's, {@code acks.min}, {@code flush.before.ack}, {@code description} and {@code owner}. */
final class TopicKeys {
    private static final long MS_PER_HOUR = 3_600_000L;
    private static final long MS_PER_MINUTE = 60_000L;
    private static final String LONG_MAX = "9223372036854775807";

    private static final String TOPIC_NAME_STRATEGY = "io.confluent.kafka.serializers.subject.TopicNameStrategy";

    private TopicKeys() {}

    static List<ConfigKey> all() {
        return Stream.of(segments(), retention(), messages(), schemas(), durability(), tables(), tiering())
                .flatMap(List::stream)
                .toList();
    }

    private static List<ConfigKey> segments() {
        return List.of(
                topic("segment.bytes", INT, "1073741824", atLeast(1 << 20), "Size at which a segment file is full.")
                        .fallsBackTo("log.segment.bytes"),
                topic("internal.segment.bytes", INT, "0", atLeast(0), "Segment size without a lower bound, for tests.")
                        .unset()
                        .concealed(),
                topic("segment.ms", LONG, "604800000", atLeast(1), "Age at which a segment is rolled even if not full.")
                        .fallsBackTo("log.roll.ms")
                        .fallsBackTo("log.roll.hours", MS_PER_HOUR),
                topic(
                                "segment.jitter.ms",
                                LONG,
                                "0",
                                atLeast(0),
                                "Random part taken off segment.ms, against rolls at once.")
                        .fallsBackTo("log.roll.jitter.ms")
                        .fallsBackTo("log.roll.jitter.hours", MS_PER_HOUR),
                topic(
                                "segment.index.bytes",
                                INT,
                                "10485760",
                                atLeast(4),
                                "Largest size of one index file of a segment.")
                        .fallsBackTo("log.index.size.max.bytes"),
                topic(
                                "index.interval.bytes",
                                INT,
                                "4096",
                                atLeast(0),
                                "Bytes of records between two entries of an index.")
                        .fallsBackTo("log.index.interval.bytes"),
                topic(
                                "preallocate",
                                BOOLEAN,
                                "false",
                                onlyFalse("segment files are not preallocated here"),
                                "Whether a new segment file takes its full size at once; not supported.")
                        .fallsBackTo("log.preallocate"),
                topic(
                                "file.delete.delay.ms",
                                LONG,
                                "60000",
                                atLeast(0),
                                "Time between removing a file and deleting it.")
                        .fallsBackTo("log.segment.delete.delay.ms"));
    }

    private static List<ConfigKey> retention() {
        return List.of(
                topic(
                                "cleanup.policy",
                                LIST,
                                "delete",
                                someOf("compact", "delete"),
                                "What happens to old segments: delete them by age and size, compact them by key, or both.")
                        .fallsBackTo("log.cleanup.policy"),
                topic(
                                "retention.ms",
                                LONG,
                                "604800000",
                                atLeast(-1),
                                "Age at which records may be deleted; -1 keeps them.")
                        .fallsBackTo("log.retention.ms")
                        .fallsBackTo("log.retention.minutes", MS_PER_MINUTE)
                        .fallsBackTo("log.retention.hours", MS_PER_HOUR),
                topic(
                                "retention.bytes",
                                LONG,
                                "-1",
                                any(),
                                "Size of a partition above which old segments go; -1: no bound.")
                        .fallsBackTo("log.retention.bytes"),
                topic(
                                "delete.retention.ms",
                                LONG,
                                "86400000",
                                atLeast(0),
                                "How long compaction keeps a delete marker at least; it goes once every replica has it.")
                        .fallsBackTo("log.cleaner.delete.retention.ms"),
                topic("min.compaction.lag.ms", LONG, "0", atLeast(0), "Age below which a record is not compacted.")
                        .fallsBackTo("log.cleaner.min.compaction.lag.ms"),
                topic("max.compaction.lag.ms", LONG, LONG_MAX, atLeast(1), "Age at which a record must be compacted.")
                        .fallsBackTo("log.cleaner.max.compaction.lag.ms"),
                topic(
                                "min.cleanable.dirty.ratio",
                                DOUBLE,
                                "0.5",
                                between(0, 1),
                                "Share of not yet compacted bytes in a log at which compaction begins.")
                        .fallsBackTo("log.cleaner.min.cleanable.ratio"));
    }

    private static List<ConfigKey> messages() {
        return List.of(
                topic("max.message.bytes", INT, "1048588", atLeast(0), "Largest record batch that is accepted.")
                        .fallsBackTo("message.max.bytes"),
                topic(
                                "max.decompressed.message.bytes",
                                INT,
                                "2147483639",
                                between(1, 2_147_483_639),
                                "Largest size a batch may have once decompressed, where the broker has to look inside.")
                        .fallsBackTo("max.decompressed.message.bytes"),
                topic(
                                "compression.type",
                                STRING,
                                "producer",
                                oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"),
                                "Codec batches are stored with; producer keeps what the producer chose.")
                        .fallsBackTo("compression.type"),
                topic("compression.gzip.level", INT, "-1", betweenOr(1, 9, -1), "Level for compression.type gzip.")
                        .fallsBackTo("compression.gzip.level"),
                topic("compression.lz4.level", INT, "9", between(1, 17), "Level for compression.type lz4.")
                        .fallsBackTo("compression.lz4.level"),
                topic("compression.zstd.level", INT, "3", between(-131_072, 22), "Level for compression.type zstd.")
                        .fallsBackTo("compression.zstd.level"),
                topic(
                                "message.timestamp.type",
                                STRING,
                                "CreateTime",
                                oneOf("CreateTime", "LogAppendTime"),
                                "Whether records keep the producer's time or get the broker's.")
                        .fallsBackTo("log.message.timestamp.type"),
                topic(
                                "message.timestamp.before.max.ms",
                                LONG,
                                LONG_MAX,
                                atLeast(0),
                                "How far a producer's time may lie behind the broker's.")
                        .fallsBackTo("log.message.timestamp.before.max.ms"),
                topic(
                                "message.timestamp.after.max.ms",
                                LONG,
                                "3600000",
                                atLeast(0),
                                "How far a producer's time may lie ahead of the broker's.")
                        .fallsBackTo("log.message.timestamp.after.max.ms"));
    }

    private static List<ConfigKey> schemas() {
        return List.of(
                topic(
                        "confluent.key.schema.validation",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether keys must name a schema that is registered for the topic; see confluent.value.schema.validation."),
                topic(
                        "confluent.value.schema.validation",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether values must name a schema that is registered for the topic; others are refused as INVALID_RECORD. Only"
                                + " the id is looked at, and batches are unpacked for it, which takes time where they are compressed."),
                topic(
                        "confluent.key.subject.name.strategy",
                        STRING,
                        TOPIC_NAME_STRATEGY,
                        subjectStrategy(),
                        "Under which subject the schemas of keys must be registered, as in the settings of serializers."),
                topic(
                        "confluent.value.subject.name.strategy",
                        STRING,
                        TOPIC_NAME_STRATEGY,
                        subjectStrategy(),
                        "Under which subject the schemas of values must be registered, as in the settings of serializers."));
    }

    private static List<ConfigKey> durability() {
        return List.of(
                topic(
                        "acks.min",
                        STRING,
                        "0",
                        oneOf("0", "1", "all"),
                        "What the acks of a producer counts as at least, so that all records of the topic are equally safe."),
                topic("flush.before.ack", BOOLEAN, "true", any(), "Whether acks=all waits until the batch is on disk.")
                        .fallsBackTo("log.flush.before.ack"),
                topic("flush.messages", LONG, LONG_MAX, atLeast(1), "Records after which a log is forced to disk.")
                        .fallsBackTo("log.flush.interval.messages"),
                topic("flush.ms", LONG, LONG_MAX, atLeast(0), "Time after which a log is forced to disk.")
                        .fallsBackTo("log.flush.interval.ms"),
                topic("min.insync.replicas", INT, "1", atLeast(1), "Replicas that must be in sync for acks=all.")
                        .fallsBackTo("min.insync.replicas"),
                topic(
                                "unclean.leader.election.enable",
                                BOOLEAN,
                                "false",
                                onlyFalse("replicas out of sync lead only when an operator elects them"
                                        + " (ElectLeaders, or 'millrace partition elect --unclean')"),
                                "Whether a replica out of sync leads by itself when no other is left, at the price of"
                                        + " records; not supported.")
                        .fallsBackTo("unclean.leader.election.enable"),
                topic(
                        "leader.replication.throttled.replicas",
                        LIST,
                        "",
                        replicas(),
                        "Replicas whose reading is throttled on the leader."),
                topic(
                        "follower.replication.throttled.replicas",
                        LIST,
                        "",
                        replicas(),
                        "Replicas whose replication is throttled on the follower."),
                topic(
                        "key.schema.subject",
                        STRING,
                        "",
                        any(),
                        "Subject whose newest schema describes keys that name none themselves, for those who look at"
                                + " records and for tables: a Protobuf file by its first message, or Avro."),
                topic("value.schema.subject", STRING, "", any(), "The same for values."),
                topic(
                        "masked.fields",
                        STRING,
                        "",
                        fields(),
                        "Fields that are hidden from those who may look at the topic but not read it, over HTTP and in the console."),
                topic("description", STRING, "", any(), "What the topic is for; the console shows it."),
                topic("owner", STRING, "", any(), "Whom to ask about the topic, such as a team or an address."),
                topic(
                        "errors.deadletterqueue.group.enable",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether groups may write the records that they give up to this topic."));
    }

    private static List<ConfigKey> tables() {
        return List.of(
                topic(
                        "table.enable",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether the topic is an Apache Iceberg table as well, from its first record on. Switched off, the table stays as it"
                                + " is."),
                topic(
                        "table.mode",
                        STRING,
                        "all",
                        oneOf("all", "latest"),
                        "Whether the table has all records, or one row for each key: that of its latest record, and none after a null. A table keeps"
                                + " the mode that it began with."),
                topic(
                        "table.max.lag.ms",
                        LONG,
                        "300000",
                        atLeast(1_000),
                        "How long a record may wait until it comes into the table, when nobody loads the table before."),
                topic(
                        "table.min.interval.ms",
                        LONG,
                        "0",
                        atLeast(0),
                        "How old the table may be for who loads it; 0 means that it has every record acknowledged before."),
                topic(
                        "table.load.timeout.ms",
                        LONG,
                        "2000",
                        between(0, 60_000),
                        "How long who loads the table waits for the newest records before it gets what the table has."),
                topic(
                        "table.hold.retention.ms",
                        LONG,
                        "86400000",
                        atLeast(0),
                        "How much longer than retention says a topic keeps records that its table has not, unless the disk has little room;"
                                + " 0 means that retention does not wait for the table."),
                topic(
                        "table.retention.ms",
                        LONG,
                        "-1",
                        atLeast(-1),
                        "Age at which rows leave the table, whatever the topic keeps; -1 keeps them. They go by whole files."));
    }

    private static List<ConfigKey> tiering() {
        return List.of(
                topic(
                        "remote.storage.enable",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether full segments are copied to the object store and then deleted here after local.retention."),
                topic(
                        "remote.log.copy.disable",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether no more segments are copied, and what is in the store stays readable until its retention is over."),
                topic(
                        "remote.log.delete.on.disable",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether everything in the store is deleted when remote.storage.enable is turned off; it must be."),
                topic(
                                "remote.copy.lag.ms",
                                LONG,
                                "0",
                                atLeast(-1),
                                "Age at which full segments are copied, if remote.copy.lag.bytes does not say so before; 0: at once, -1:"
                                        + " when local.retention.ms is over.")
                        .fallsBackTo("log.remote.copy.lag.ms"),
                topic(
                                "remote.copy.lag.bytes",
                                LONG,
                                "-1",
                                atLeast(-1),
                                "Size of what is behind a full segment at which it is copied; -1: as local.retention.bytes.")
                        .fallsBackTo("log.remote.copy.lag.bytes"),
                topic(
                                "local.retention.ms",
                                LONG,
                                "-2",
                                atLeast(-2),
                                "Age at which segments that are in the store are deleted here; -2: as retention.ms.")
                        .fallsBackTo("log.local.retention.ms"),
                topic(
                                "local.retention.bytes",
                                LONG,
                                "-2",
                                atLeast(-2),
                                "Size of a partition here above which segments that are in the store go; -2: as retention.bytes.")
                        .fallsBackTo("log.local.retention.bytes"));
    }
}
