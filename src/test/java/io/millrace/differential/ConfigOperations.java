package io.millrace.differential;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** Changes configs to their extreme values. The keys are those that Kafka describes, so none can be forgotten. */
final class ConfigOperations {
    static final List<Operation> ALL = List.of(
            Operation.write("topic-config", ConfigOperations::topicConfig),
            Operation.write("record-config", ConfigOperations::recordConfig),
            Operation.write("group-config", ConfigOperations::groupConfig),
            Operation.write("broker-config", ConfigOperations::brokerConfig),
            Operation.write("edit-configs", ConfigOperations::edit),
            Operation.read("describe-configs", ConfigOperations::describeAll));

    /** Every bound that a topic config has, with its neighbor on the invalid side, in ascending order. */
    private static final List<String> NUMBERS = List.of(
            "-9223372036854775808",
            "-2147483648",
            "-131073",
            "-131072",
            "-3",
            "-2",
            "-1",
            "0",
            "1",
            "2",
            "3",
            "4",
            "9",
            "10",
            "17",
            "18",
            "22",
            "23",
            "1000",
            "15000",
            "60000",
            "1048575",
            "1048576",
            "2147483639",
            "2147483640",
            "2147483647",
            "2147483648",
            "9223372036854775807",
            "9223372036854775808");

    private static final List<String> WORDS = List.of(
            "true",
            "false",
            "TRUE",
            "",
            "nonsense",
            "0.5",
            "*",
            "0:1",
            "compact",
            "delete",
            "compact,delete",
            "delete,delete",
            "uncompressed",
            "gzip",
            "snappy",
            "lz4",
            "zstd",
            "producer",
            "LogAppendTime",
            "CreateTime",
            "earliest",
            "latest",
            "read_committed");

    /** The broker's defaults for topics. They are only validated, because all sequences share the broker. */
    private static final List<String> BROKER_KEYS = List.of(
            "log.segment.bytes",
            "log.roll.ms",
            "log.roll.jitter.ms",
            "log.index.size.max.bytes",
            "log.index.interval.bytes",
            "log.segment.delete.delay.ms",
            "log.cleanup.policy",
            "log.retention.ms",
            "log.retention.bytes",
            "log.cleaner.delete.retention.ms",
            "log.cleaner.min.compaction.lag.ms",
            "log.cleaner.max.compaction.lag.ms",
            "log.cleaner.min.cleanable.ratio",
            "message.max.bytes",
            "compression.type",
            "compression.gzip.level",
            "compression.lz4.level",
            "compression.zstd.level",
            "log.message.timestamp.type",
            "log.message.timestamp.before.max.ms",
            "log.message.timestamp.after.max.ms",
            "log.flush.interval.messages",
            "log.flush.interval.ms");

    private static final Duration BARRIER_BASE = Duration.ofSeconds(100);

    private ConfigOperations() {}

    /**
     * Waits until Kafka's broker has applied what its controller has committed. It describes a change before it has
     * applied it, but applies changes in order, so this waits for two. Millrace applies a change before it responds.
     */
    static void awaitMetadata(Session session) {
        for (int i = 0; session.isKafka && i < 2; i++) {
            String group = session.name("barrier");
            String key = "consumer.session.timeout.ms";
            String value = Long.toString(BARRIER_BASE.toMillis() + i);
            set(session, ConfigResource.Type.GROUP, group, key, OpType.SET, value, false);
            Session.poll(
                    "the broker has the controller's metadata",
                    () -> describe(session, ConfigResource.Type.GROUP, group, List.of(key)),
                    configs -> configs.stream().anyMatch(config -> value.equals(config.value())));
        }
    }

    /** Sets a config on a topic with records, writes to the topic and reads it. */
    private static void topicConfig(Session session, Step step) {
        String topic = session.name("a");
        String key = key(session, step, ConfigResource.Type.TOPIC, topic);
        if (!setExtreme(session, step, ConfigResource.Type.TOPIC, topic, key)) {
            return;
        }
        for (int i = 0; i < 2; i++) {
            Step batch = Step.parse("produce keys=unique minute=" + i, null);
            MemoryRecords records = MemoryRecords.withRecords(Batches.codec(step), Batches.records(session, batch, 2));
            var request = ProduceOperations.request(session, topic, 0, records);
            if (key.startsWith("retention.")) {
                // The log start offset in the response depends on when retention runs.
                session.query(request, ProduceOperations.BY_NAME, ProduceResponseData.class);
            } else {
                ProduceOperations.append(session, request, ProduceOperations.BY_NAME);
            }
        }
        if (key.startsWith("retention.")) {
            CleanupOperations.awaitRetention(session);
        }
        // Kafka cannot start with the smallest index size.
        if (key.startsWith("retention.") || key.equals("segment.index.bytes") || !step.flag("keep")) {
            setOnTopic(session, key, null);
        }
        FetchOperations.observeLog(session, "a", 0, 0);
    }

    /** Changes a config that decides whether and how a batch is stored. */
    private static void recordConfig(Session session, Step step) {
        String setting = step.any(
                "set",
                "compression.type:producer",
                "compression.type:gzip",
                "compression.type:zstd",
                "compression.type:lz4",
                "compression.type:snappy",
                "compression.type:uncompressed",
                "message.timestamp.type:LogAppendTime",
                "message.timestamp.type:CreateTime",
                "max.message.bytes:2000",
                "message.timestamp.before.max.ms:3600000",
                "message.timestamp.after.max.ms:86400000",
                "cleanup.policy:compact",
                "cleanup.policy:delete");
        // Keeps the cleaner away, because it would run at different times on the two brokers.
        set(
                session,
                ConfigResource.Type.TOPIC,
                session.name("a"),
                "min.compaction.lag.ms",
                OpType.SET,
                "864000000",
                false);
        setOnTopic(session, setting.substring(0, setting.indexOf(':')), setting.substring(setting.indexOf(':') + 1));
    }

    private static void groupConfig(Session session, Step step) {
        String group = session.name("configured");
        setExtreme(
                session, step, ConfigResource.Type.GROUP, group, key(session, step, ConfigResource.Type.GROUP, group));
    }

    private static void brokerConfig(Session session, Step step) {
        setExtreme(session, step, ConfigResource.Type.BROKER, "", step.any("key", BROKER_KEYS));
    }

    /** Kafka runs each step first, so it chooses among its keys, and Millrace gets the same one. */
    private static String key(Session session, Step step, ConfigResource.Type type, String name) {
        Stream<String> keys = describe(session, type, name, null).stream()
                .map(DescribeConfigsResourceResult::name)
                .sorted();
        return session.isKafka
                ? step.any("key", Stream.concat(Stream.of("no.such.key"), keys).toList())
                : Objects.requireNonNull(step.argument("key").isEmpty() ? "no.such.key" : step.argument("key"));
    }

    /** Tries values until one is accepted: the numbers from either end, or the words from any position. */
    private static boolean setExtreme(Session session, Step step, ConfigResource.Type type, String name, String key) {
        List<String> values = new ArrayList<>(NUMBERS);
        String order = step.any("value", "smallest", "largest", "word");
        if (order.equals("largest")) {
            Collections.reverse(values);
        }
        List<String> words = new ArrayList<>(WORDS);
        Collections.rotate(words, -words.indexOf(step.any("word", WORDS)));
        values.addAll(order.equals("word") ? 0 : values.size(), words);
        for (String value : values) {
            Errors error = set(session, type, name, key, OpType.SET, value, type == ConfigResource.Type.BROKER);
            session.observe("set[" + value + "].errorCode", error.name());
            if (error == Errors.NONE) {
                if (type != ConfigResource.Type.BROKER) {
                    awaitMetadata(session);
                    session.call(describeRequest(type, name, List.of(key)), 4);
                }
                return true;
            }
        }
        return false;
    }

    /** Sets a config of topic a, or deletes it if the value is null. */
    static void setOnTopic(Session session, String key, @Nullable String value) {
        Errors error = set(
                session,
                ConfigResource.Type.TOPIC,
                session.name("a"),
                key,
                value == null ? OpType.DELETE : OpType.SET,
                value,
                false);
        session.observe("set[" + key + "].errorCode", error.name());
        awaitMetadata(session);
    }

    private static void edit(Session session, Step step) {
        String topic = session.topic(step);
        String key =
                step.any("key", "cleanup.policy", "leader.replication.throttled.replicas", "flush.ms", "no.such.key");
        String given = step.any("value", "compact", "delete", "compact,delete", "0:1", "5000", "", "null");
        String value = given.equals("null") ? null : given;
        String operation = step.any("operation", "SET", "DELETE", "APPEND", "SUBTRACT", "REPLACE");
        boolean validateOnly = step.rareFlag("validate-only");
        if (operation.equals("REPLACE")) {
            var resource = new AlterConfigsRequestData.AlterConfigsResource()
                    .setResourceType(ConfigResource.Type.TOPIC.id())
                    .setResourceName(topic);
            resource.configs()
                    .add(new AlterConfigsRequestData.AlterableConfig()
                            .setName(key)
                            .setValue(value));
            var request = new AlterConfigsRequestData().setValidateOnly(validateOnly);
            request.resources().add(resource);
            session.call(request, step.version(ApiKeys.ALTER_CONFIGS));
        } else {
            Errors error =
                    set(session, ConfigResource.Type.TOPIC, topic, key, OpType.valueOf(operation), value, validateOnly);
            session.observe("set.errorCode", error.name());
        }
        awaitMetadata(session);
        session.call(describeRequest(ConfigResource.Type.TOPIC, topic, List.of(key)), 4);
    }

    private static void describeAll(Session session, Step step) {
        session.call(
                describeRequest(ConfigResource.Type.TOPIC, session.topic(step), null),
                step.version(ApiKeys.DESCRIBE_CONFIGS));
    }

    static Errors set(
            Session session,
            ConfigResource.Type type,
            String name,
            String key,
            OpType operation,
            @Nullable String value,
            boolean validateOnly) {
        var resource = new AlterConfigsResource().setResourceType(type.id()).setResourceName(name);
        resource.configs()
                .add(new AlterableConfig()
                        .setName(key)
                        .setConfigOperation(operation.id())
                        .setValue(value));
        var request = new IncrementalAlterConfigsRequestData().setValidateOnly(validateOnly);
        request.resources().add(resource);
        return Errors.forCode(session.query(request, 1, IncrementalAlterConfigsResponseData.class)
                .responses()
                .get(0)
                .errorCode());
    }

    private static List<DescribeConfigsResourceResult> describe(
            Session session, ConfigResource.Type type, String name, @Nullable List<String> keys) {
        return session.query(describeRequest(type, name, keys), 4, DescribeConfigsResponseData.class)
                .results()
                .get(0)
                .configs();
    }

    private static DescribeConfigsRequestData describeRequest(
            ConfigResource.Type type, String name, @Nullable List<String> keys) {
        return new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(type.id())
                        .setResourceName(name)
                        .setConfigurationKeys(keys)));
    }
}
