package io.millrace.config;

import io.millrace.common.memory.HeapUse;
import io.millrace.config.key.AccessKeys;
import io.millrace.config.key.ConfigKey;
import io.millrace.config.key.ConfigTable;
import io.millrace.config.key.NodeKeys;
import io.millrace.config.key.PortKeys;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Settings of this node: file, environment and command line merged, and what was changed at run time on top. Immutable;
 * a change at run time makes a new one.
 */
public final class BrokerConfig {
    private static final BrokerConfig DEFAULTS = new BrokerConfig(ConfigLayers.NONE);

    private final ConfigLayers layers;
    private final ConfigValues values;

    BrokerConfig(ConfigLayers layers) {
        this.layers = layers;
        this.values =
                new ConfigValues(ConfigTable.BROKER, key -> layers.broker(key).value());
    }

    /** Every default: one standalone node. */
    public static BrokerConfig defaults() {
        return DEFAULTS;
    }

    /** This config with one more start-up value, for tests; its type is checked when read, its bounds are not. */
    public BrokerConfig with(String key, String value) {
        return new BrokerConfig(layers.withFixed(key, value));
    }

    /**
     * This config under what was changed at run time.
     *
     * @param clusterDefaults for all nodes
     * @param nodeOverrides for this node; stronger
     */
    public BrokerConfig withDynamic(Map<String, String> clusterDefaults, Map<String, String> nodeOverrides) {
        return new BrokerConfig(new ConfigLayers(layers.fixed(), clusterDefaults, nodeOverrides));
    }

    ConfigLayers layers() {
        return layers;
    }

    ConfigValues values() {
        return values;
    }

    /** Every listed key with its value and where it comes from, in the order of the table; then those that were set for single ports. */
    public List<ConfigValue> describe() {
        Stream<ConfigKey> ofNode = ConfigTable.BROKER.keys().stream().filter(key -> !key.hidden());
        return Stream.concat(ofNode, layers.ofPorts()).map(layers::broker).toList();
    }

    /** Keys of a Kafka broker that have no effect here or another name, as Kafka would describe them. */
    public List<ConfigValue> describeKafka() {
        Stream<ConfigValue> synonyms = KafkaSynonyms.names().stream().map(synonym -> {
            ConfigKey meant =
                    ConfigTable.BROKER.find(KafkaSynonyms.meant(synonym)).orElseThrow();
            ConfigValue value = layers.broker(meant);
            return new ConfigValue(KafkaSynonyms.listed(synonym, meant), value.value(), value.source(), value.layers());
        });
        return Stream.concat(synonyms, ConfigTable.KAFKA.keys().stream().map(layers::broker))
                .toList();
    }

    /** A line for the log about keys of a Kafka broker that were given and have no effect here; empty when there are none. */
    public Optional<String> withoutEffect() {
        return new KafkaSettings(layers.fixed()).line();
    }

    /** A line for the log about values that end in what was meant as a comment; empty when there are none. */
    public Optional<String> trailingComments() {
        return TrailingComments.remark(layers.fixed());
    }

    /** What is wrong between keys that are each right on their own, as a sentence; empty when nothing is. */
    Optional<String> complaint() {
        if (values.list("log.dirs").isEmpty() || values.list("log.dirs").contains("")) {
            return Optional.of(
                    "Invalid value for log.dirs: it must contain at least one directory and no empty entries.");
        }
        return RemoteStoreConfig.complaint(values)
                .or(() -> Listener.complaint(values.list("listeners"), values.list("advertised.listeners")))
                .or(() -> ProtocolMap.complaint(protocolMap()));
    }

    private String protocolMap() {
        return values.text("listener.security.protocol.map").orElse("");
    }

    /** What a listener speaks. */
    public SecurityProtocol protocol(Listener listener) {
        return ProtocolMap.of(protocolMap()).of(listener);
    }

    /** The settings as one listener has them. */
    public PortConfig of(Listener listener) {
        return new PortConfig(this, PortKeys.prefix(listener.name()));
    }

    /** Whether rules say who may do what. */
    public boolean accessControlled() {
        return !values.text("authorizer.class.name").orElse("").isBlank();
    }

    /** Principals who may do everything. */
    public List<String> superUsers() {
        return AccessKeys.principals(values.text("super.users").orElse(""));
    }

    /** Whether everybody may do everything with what no rule is about. */
    public boolean openWithoutRules() {
        return values.flag("allow.everyone.if.no.acl.found");
    }

    public int nodeId() {
        return values.integer("node.id");
    }

    /** Addresses to bind. */
    public List<Listener> listeners() {
        return Listener.parseAll(values.list("listeners"));
    }

    /** Addresses to tell to clients; empty means: the one on which each client reached this node. */
    public List<Listener> advertisedListeners() {
        return Listener.parseAll(values.list("advertised.listeners"));
    }

    public List<Path> logDirs() {
        return values.list("log.dirs").stream()
                .map(dir -> Path.of((String) dir))
                .toList();
    }

    /** Where a Kafka that is taken over kept its metadata log; empty: in one of {@link #logDirs}. */
    public Optional<Path> metadataLogDir() {
        return values.text("metadata.log.dir").filter(path -> !path.isBlank()).map(path -> Path.of(path.trim()));
    }

    public Optional<String> rack() {
        return values.text("broker.rack");
    }

    /** Whether log lines are JSON objects. */
    public boolean logsJson() {
        return values.text("logging.format").filter("json"::equals).isPresent();
    }

    public boolean autoLeaderRebalanceEnable() {
        return values.flag("auto.leader.rebalance.enable");
    }

    public long leaderImbalanceCheckIntervalSeconds() {
        return values.number("leader.imbalance.check.interval.seconds");
    }

    public int leaderImbalancePerBrokerPercentage() {
        return values.integer("leader.imbalance.per.broker.percentage");
    }

    public boolean autoCreateTopicsEnable() {
        return values.flag("auto.create.topics.enable");
    }

    public boolean deleteTopicEnable() {
        return values.flag("delete.topic.enable");
    }

    public int numPartitions() {
        return values.integer("num.partitions");
    }

    /** What somebody has set for a number; empty where it is the default. */
    public OptionalInt explicit(String name) {
        ConfigSource source =
                layers.broker(ConfigTable.BROKER.find(name).orElseThrow()).source();
        return source == ConfigSource.DEFAULT ? OptionalInt.empty() : OptionalInt.of(values.integer(name));
    }

    public int defaultReplicationFactor() {
        return values.integer("default.replication.factor");
    }

    /** Whether consumers are sent to a replica in their own rack. */
    public boolean readsFromRack() {
        return values.text("replica.selector.class")
                .filter(NodeKeys.RACK_AWARE::equals)
                .isPresent();
    }

    /** Port for followers; 0 for any that is free. */
    public int replicationPort() {
        return values.integer("replication.port");
    }

    /** Time without catching up after which a follower is not in sync any more. */
    public long replicaLagTimeMaxMs() {
        return values.number("replica.lag.time.max.ms");
    }

    /** Instances of the Kafka server verticle. */
    public int networkInstances() {
        return values.integer("num.network.threads");
    }

    /** Verticle instances that own partitions. */
    public int partitionInstances() {
        return values.integer("partition.instances");
    }

    /** Whether somebody has said that ports without a login are meant to be reached from other machines. */
    public boolean isOpenAcknowledged() {
        return values.flag("security.open.acknowledged");
    }

    /** Where this node keeps the keys and the login that it has made for itself; empty when it has made none. */
    public Optional<Path> secretsDir() {
        return values.text("security.secrets.dir").map(Path::of);
    }

    public int fetchMaxBytes() {
        return values.integer("fetch.max.bytes");
    }

    public int maxIncrementalFetchSessionCacheSlots() {
        return values.integer("max.incremental.fetch.session.cache.slots");
    }

    /** Most partitions in one answer to DescribeTopicPartitions. */
    public int maxRequestPartitionSizeLimit() {
        return values.integer("max.request.partition.size.limit");
    }

    public int producerIdExpirationMs() {
        return values.integer("producer.id.expiration.ms");
    }

    /** Bytes a second to throttled replicas that are out of sync. */
    public long leaderReplicationThrottledRate() {
        return values.number("leader.replication.throttled.rate");
    }

    /** Bytes a second of throttled replicas of this node that are out of sync. */
    public long followerReplicationThrottledRate() {
        return values.number("follower.replication.throttled.rate");
    }

    /** Bytes a second of replicas that move between log directories. */
    public long replicaAlterLogDirsIoMaxBytesPerSecond() {
        return values.number("replica.alter.log.dirs.io.max.bytes.per.second");
    }

    /** Whether the nodes of the cluster share the quotas of clients. */
    public boolean quotasOfCluster() {
        return values.text("quota.scope").filter("cluster"::equals).isPresent();
    }

    /** Room that producers leave free on each disk; 0 for none. */
    public long diskMinFreeBytes() {
        return values.number("disk.min.free.bytes");
    }

    public int numRecoveryThreadsPerDataDir() {
        return values.integer("num.recovery.threads.per.data.dir");
    }

    /** The nodes of this one's cluster, and the ways between them. */
    public ClusterConfig cluster() {
        return ClusterConfig.of(values, new PortConfig(this, "cluster.tls."));
    }

    /** The heap limits that are set explicitly, in bytes. */
    public Map<HeapUse, Long> heapLimits() {
        return Arrays.stream(HeapUse.values())
                .filter(use -> values.number(use.setting()) >= 0)
                .collect(Collectors.toMap(use -> use, use -> values.number(use.setting())));
    }

    /** What connections of clients may take. */
    public ConnectionConfig connections() {
        return ConnectionConfig.of(values);
    }

    /** Work on logs that goes on beside clients. */
    public HousekeepingConfig housekeeping() {
        return HousekeepingConfig.of(values);
    }

    boolean hasRemoteStore() {
        return RemoteStoreConfig.isOn(values);
    }

    /** A line for the log if tiered storage is enabled without a bucket. */
    public Optional<String> remoteStoreWarning() {
        return RemoteStoreConfig.warning(values);
    }

    /** Where old segments of topics go; empty where there is no tiered storage. */
    public Optional<RemoteStoreConfig> remoteStore() {
        return RemoteStoreConfig.of(values);
    }

    /** Everything about delegation tokens. */
    public DelegationTokenConfig delegationTokens() {
        return DelegationTokenConfig.of(values);
    }

    /** Everything about the HTTP server. */
    public HttpConfig http() {
        return HttpConfig.of(values, new PortConfig(this, PortKeys.HTTP));
    }

    /** Where it is kept who did what. */
    public AuditConfig audit() {
        return AuditConfig.of(values, logDirs());
    }

    /** Where settings of links to other clusters are that only this node knows. */
    public Optional<Path> mirrorSettingsDirectory() {
        return values.text("mirror.settings.dir")
                .filter(text -> !text.isBlank())
                .map(Path::of);
    }

    /** When there are alerts, and who hears of them. */
    public List<String> otherConsoles() {
        return values.texts("console.clusters");
    }

    public AlertConfig alerts() {
        return AlertConfig.of(values);
    }

    /** Everything about consumer groups. */
    public GroupConfig groups() {
        return GroupConfig.of(values);
    }

    /** Everything about share groups, but for what each may have of its own. */
    public ShareCoordinatorConfig shares() {
        return ShareCoordinatorConfig.of(values);
    }

    /** Most members of one streams group; each may have the rest of its settings for itself. */
    public int maxStreamsSize() {
        return values.integer("group.streams.max.size");
    }

    /** Everything about transactions. */
    public TransactionConfig transactions() {
        return TransactionConfig.of(values);
    }

    /** Every key of a subscription to figures of clients, with its value; as in Kafka, defaults are no layer of their own. */
    public List<ConfigValue> clientMetrics(Map<String, String> overrides) {
        return ConfigTable.CLIENT_METRICS.keys().stream()
                .map(key -> layers.resource(key, overrides, ConfigSource.DYNAMIC_CLIENT_METRICS))
                .map(config -> new ConfigValue(
                        config.key(),
                        config.value(),
                        config.source(),
                        config.layers().stream()
                                .filter(layer -> layer.source() == ConfigSource.DYNAMIC_CLIENT_METRICS)
                                .toList()))
                .toList();
    }
}
