package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.BOOLEAN;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LIST;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.any;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.between;
import static io.millrace.common.config.key.ValueRule.oneOf;

import java.util.List;

/** Defines the basic broker configs: identity, addresses, directories and general topic behavior. */
public final class NodeKeys {
    public static final String RACK_AWARE = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
    public static final int MAX_PARTITION_INSTANCES = 256;
    private static final String LEADER = "org.apache.kafka.common.replica.LeaderSelector";

    private NodeKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                        "node.id",
                        INT,
                        "1",
                        atLeast(0),
                        "The node ID of this broker. It must be unique within the cluster."),
                broker(
                        "listeners",
                        LIST,
                        "PLAINTEXT://127.0.0.1:9092",
                        any(),
                        "The addresses on which the broker accepts Kafka clients, as a comma-separated list of"
                                + " NAME://host:port. An empty host binds to all interfaces."),
                broker(
                                "advertised.listeners",
                                LIST,
                                "",
                                any(),
                                "The addresses that are advertised to clients, one per listener name. If not set, the"
                                        + " listener's host is advertised. A listener that binds to all interfaces advertises the"
                                        + " address that the client connected to.")
                        .withoutDefault(),
                broker(
                        "log.dirs",
                        LIST,
                        "data",
                        any(),
                        "The comma-separated list of directories in which partition data is stored."),
                broker(
                                "cordoned.log.dirs",
                                LIST,
                                "",
                                any(),
                                "The directories of log.dirs in which no new replicas are placed, or * for all. A broker"
                                        + " whose directories are all cordoned is assigned no new replicas. Set it for a single broker.")
                        .dynamic(),
                broker(
                        "config.providers",
                        LIST,
                        "",
                        any(),
                        "The names of the providers that resolve placeholders such as ${env:PASSWORD} at startup. Set config.providers.NAME.class to Kafka's EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider."),
                broker(
                        "kafka.compatibility.enable",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether the broker takes Kafka's defaults for listeners and topic creation, and forms a cluster from process.roles and the controller quorum configs. In the container image, KAFKA_* variables enable it."),
                broker(
                                "apply",
                                STRING,
                                "",
                                any(),
                                "A YAML file of topics, configs, users, ACLs, quotas and schemas that the broker creates or"
                                        + " updates at startup. Resources that the file does not list are kept.")
                        .withoutDefault(),
                broker(
                                "metadata.log.dir",
                                STRING,
                                "",
                                any(),
                                "The directory of Kafka's metadata log, when the broker starts on Kafka's data directories"
                                        + " and that log is not in log.dirs. The broker records new leader epochs there so that you can"
                                        + " roll back to Kafka.")
                        .withoutDefault(),
                broker(
                                "broker.rack",
                                STRING,
                                "",
                                any(),
                                "The rack or availability zone of this broker. It is reported to clients.")
                        .withoutDefault(),
                broker(
                                "replica.selector.class",
                                STRING,
                                LEADER,
                                oneOf(LEADER, RACK_AWARE),
                                "The policy that selects the replica from which consumers with client.rack fetch: the leader,"
                                        + " or an in-sync replica in the consumer's rack if there is one.")
                        .withoutDefault(),
                broker(
                        "auto.create.topics.enable",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether a topic is created automatically when a client requests one that does not exist."
                                + " It is off by default so that a misspelled name does not create a topic."),
                broker("delete.topic.enable", BOOLEAN, "true", any(), "Whether topics can be deleted."),
                broker(
                                "deleted.topics.retention.ms",
                                LONG,
                                "86400000",
                                atLeast(0),
                                "The time for which brokers keep the logs of a deleted topic, so that 'millrace topic restore' can restore it. They are"
                                        + " purged earlier if a disk runs low on space. If 0, which is the default with --dev, the logs are erased.")
                        .dynamic(),
                broker(
                                "deleted.topics.max.partitions",
                                INT,
                                "20000",
                                atLeast(1),
                                "The maximum number of partitions of deleted topics whose logs are kept. Beyond it, the oldest topics are purged.")
                        .dynamic(),
                broker(
                        "num.partitions",
                        INT,
                        "1",
                        atLeast(1),
                        "The number of partitions for topics that are created without a partition count."),
                broker(
                        "logging.format",
                        STRING,
                        "text",
                        oneOf("text", "json"),
                        "The format of the broker's application log: human-readable text, or one JSON object per line."),
                broker(
                                "default.replication.factor",
                                INT,
                                "1",
                                atLeast(1),
                                "The replication factor for topics that are created without one. The default is 3 in a cluster that was bootstrapped with three or more brokers.")
                        .dynamic(),
                broker(
                        "replica.lag.time.max.ms",
                        LONG,
                        "30000",
                        atLeast(1),
                        "The time after which a follower that has not caught up is removed from the ISR. A leader"
                                + " whose disk I/O is stalled for this time resigns leadership."),
                broker(
                        "num.network.threads",
                        INT,
                        "3",
                        between(1, 256),
                        "The number of event loops that serve Kafka clients."),
                broker(
                                "partition.instances",
                                INT,
                                "1",
                                between(1, MAX_PARTITION_INSTANCES),
                                "The number of partition threads, among which the broker's partitions are"
                                        + " distributed. It can be changed dynamically for a single broker. Partitions"
                                        + " then move between threads without"
                                        + " client errors.")
                        .dynamic(),
                broker(
                                "quota.scope",
                                STRING,
                                "node",
                                oneOf("node", "cluster"),
                                "Whether quotas are enforced separately on each broker (node) or shared by all brokers (cluster).")
                        .dynamic(),
                broker(
                        "num.recovery.threads.per.data.dir",
                        INT,
                        "2",
                        between(1, 64),
                        "The number of threads per log directory that load logs at startup."));
    }
}
