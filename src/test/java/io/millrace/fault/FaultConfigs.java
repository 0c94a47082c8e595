package io.millrace.fault;

import java.util.Map;

/** The configs of the brokers and the watched topic of a {@link FaultCluster}. */
public final class FaultConfigs {
    static final Map<String, String> BROKER = Map.of(
            "replica.lag.time.max.ms", "5000",
            "log.segment.delete.delay.ms", "5000",
            "offsets.topic.num.partitions", Integer.toString(FaultCluster.GROUP_SHARDS),
            "transaction.state.log.num.partitions", Integer.toString(FaultCluster.TRANSACTION_SHARDS),
            "share.coordinator.state.topic.num.partitions", "3",
            "group.initial.rebalance.delay.ms", "100",
            "group.min.session.timeout.ms", "500",
            "group.consumer.heartbeat.interval.ms", "500",
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS");

    /** Every topic must survive the loss of a disk. The lag time is the default, because a short one hides stalls. */
    static final Map<String, String> OPERATOR =
            Map.of("min.insync.replicas", "2", "default.replication.factor", "3", "replica.lag.time.max.ms", "30000");

    public static final Map<String, String> TOPIC = Map.of(
            "segment.bytes", "1048576",
            "retention.ms", "-1",
            // A node whose clock is slow would refuse what clients with the right time send, as Kafka does.
            "message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));

    private FaultConfigs() {}
}
