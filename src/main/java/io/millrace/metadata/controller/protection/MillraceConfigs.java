package io.millrace.metadata.controller.protection;

import io.millrace.common.config.key.ConfigTable;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Distinguishes Millrace's own dynamic configs from Kafka's. A tool that replaces all configs of a resource sends only the keys
 * that it knows, so the others must survive. Kafka's keys are the ones listed, which makes every new key one of Millrace's. Stateless.
 */
public final class MillraceConfigs {
    private static final Set<String> KAFKA_TOPIC = names("""
            cleanup.policy compression.gzip.level compression.lz4.level compression.type compression.zstd.level
            delete.retention.ms errors.deadletterqueue.group.enable file.delete.delay.ms flush.messages flush.ms
            follower.replication.throttled.replicas index.interval.bytes internal.segment.bytes
            leader.replication.throttled.replicas local.retention.bytes local.retention.ms max.compaction.lag.ms
            max.decompressed.message.bytes max.message.bytes message.timestamp.after.max.ms
            message.timestamp.before.max.ms message.timestamp.type min.cleanable.dirty.ratio min.compaction.lag.ms
            min.insync.replicas preallocate remote.copy.lag.bytes remote.copy.lag.ms remote.log.copy.disable
            remote.log.delete.on.disable remote.storage.enable retention.bytes retention.ms segment.bytes
            segment.index.bytes segment.jitter.ms segment.ms unclean.leader.election.enable
            """);
    private static final Set<String> KAFKA_GROUP = names("""
            consumer.assignment.interval.ms consumer.assignor.offload.enable consumer.heartbeat.interval.ms
            consumer.session.timeout.ms errors.deadletterqueue.copy.record.enable errors.deadletterqueue.topic.name
            share.assignment.interval.ms share.assignor.offload.enable share.auto.offset.reset
            share.delivery.count.limit share.heartbeat.interval.ms share.isolation.level
            share.partition.max.record.locks share.record.lock.duration.ms share.renew.acknowledge.enable
            share.session.timeout.ms streams.acceptable.recovery.lag streams.assignment.interval.ms
            streams.assignor.name streams.assignor.offload.enable streams.heartbeat.interval.ms
            streams.initial.rebalance.delay.ms streams.num.standby.replicas streams.num.warmup.replicas
            streams.rack.aware.assignment.tags streams.session.timeout.ms streams.task.offset.interval.ms
            """);

    /** Without the keys for TLS and listeners, and without the defaults of topic and group configs. */
    private static final Set<String> KAFKA_BROKER = names("""
            auto.leader.rebalance.enable cordoned.log.dirs default.replication.factor
            errors.deadletterqueue.auto.create.topics.enable errors.deadletterqueue.topic.name.prefix
            follower.replication.throttled.rate leader.replication.throttled.rate log.cleaner.backoff.ms
            max.connections max.connections.per.ip max.connections.per.ip.overrides
            remote.log.manager.copy.max.bytes.per.second remote.log.manager.fetch.max.bytes.per.second
            replica.alter.log.dirs.io.max.bytes.per.second
            """);

    private MillraceConfigs() {}

    /** Returns the overrides whose keys the table defines and Kafka does not. */
    public static Map<String, String> in(ConfigTable table, Map<String, String> overrides) {
        return overrides.entrySet().stream()
                .filter(config -> table.find(config.getKey()).isPresent() && !isKafkaKey(table, config.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static boolean isKafkaKey(ConfigTable table, String name) {
        if (table == ConfigTable.BROKER) {
            return KAFKA_BROKER.contains(name)
                    || name.startsWith("ssl.")
                    || name.startsWith("listener.name.")
                    || isDefaultOf(ConfigTable.TOPIC, KAFKA_TOPIC, name)
                    || isDefaultOf(ConfigTable.GROUP, KAFKA_GROUP, name);
        }
        return table == ConfigTable.CLIENT_METRICS
                || (table == ConfigTable.TOPIC ? KAFKA_TOPIC : KAFKA_GROUP).contains(name);
    }

    private static boolean isDefaultOf(ConfigTable table, Set<String> keys, String brokerKey) {
        return keys.stream()
                .flatMap(name -> table.find(name).stream())
                .flatMap(key -> key.synonyms().stream())
                .anyMatch(synonym -> synonym.name().equals(brokerKey));
    }

    private static Set<String> names(String text) {
        return Set.of(text.strip().split("\\s+", -1));
    }
}
