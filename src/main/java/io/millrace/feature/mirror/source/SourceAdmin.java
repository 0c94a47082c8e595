package io.millrace.feature.mirror.source;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.feature.mirror.compare.RecordChecksum;
import io.millrace.feature.mirror.compare.SourceTopicIds;
import io.millrace.feature.mirror.runtime.LogEndAndEpoch;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteTopic;
import io.millrace.feature.mirror.runtime.MirrorSourceException;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.security.access.AclEntry;
import io.millrace.security.kerberos.TicketProbe;
import io.millrace.security.quota.QuotaChange;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.security.JaasContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries a source cluster's topics and groups through Kafka's admin client, which is created on first use. Thread-safe
 * because the client is, and at most one exists.
 */
final class SourceAdmin {
    private static final Logger log = LoggerFactory.getLogger(SourceAdmin.class);

    private static final int CONNECT_MS = 5_000;

    private final Vertx vertx;
    private final MirrorLink link;
    private final SourceSettings settings;
    private final SourceLogin login;
    private final AtomicReference<@Nullable Admin> client = new AtomicReference<>();
    private volatile boolean closed;
    /**
     * Whether the source has ever responded, which proves that it speaks Kafka and that the address and credentials are
     * correct.
     */
    private volatile boolean hasResponded;

    private volatile boolean usesPlugin;

    SourceAdmin(Vertx vertx, SourceSettings settings, SourceLogin login) {
        this.vertx = vertx;
        this.link = settings.link();
        this.settings = settings;
        this.login = login;
    }

    <T> Future<T> call(Function<Admin, KafkaFuture<T>> question) {
        return call(question, "");
    }

    /**
     * Sends an admin request.
     *
     * @param right the permission that the link's user needs on the source; empty if the source's error names it
     */
    private <T> Future<T> call(Function<Admin, KafkaFuture<T>> question, String right) {
        Promise<T> answer = ((ContextInternal) vertx.getOrCreateContext()).promise();
        // Creating a client resolves host names and reads files.
        vertx.executeBlocking(
                        () -> question.apply(admin()).whenComplete((value, thrown) -> {
                            if (thrown == null) {
                                hasResponded = true;
                                answer.tryComplete(value);
                            } else {
                                answer.tryFail(failure(thrown, right));
                            }
                        }),
                        false)
                .onFailure(thrown -> answer.tryFail(SourceErrors.toException(link.address(), thrown)));
        return answer.future();
    }

    private MirrorSourceException failure(Throwable thrown, String right) {
        Throwable cause = SourceErrors.cause(thrown);
        if (!closed && (cause instanceof TimeoutException || cause instanceof AuthenticationException)) {
            login.onConnectionFailure();
        }
        return settings.plugins()
                .missingDependency()
                .filter(missing -> usesPlugin && !hasResponded && cause instanceof TimeoutException)
                .map(missing -> new MirrorSourceException(missing, thrown, true))
                .orElseGet(() -> SourceErrors.toException(link.address(), thrown, right, hasResponded));
    }

    /** Sends a request whose result has a future for each key, and waits for all of them. A failure of one key leaves the others intact. */
    <T> Future<Map<String, Future<T>>> callEach(Function<Admin, Map<String, KafkaFuture<T>>> request) {
        Context context = vertx.getOrCreateContext();
        return call(admin -> KafkaFuture.completedFuture(request.apply(admin))).compose(pending -> {
            Map<String, Future<T>> results = new HashMap<>();
            pending.forEach(
                    (key, result) -> results.put(key, Future.fromCompletionStage(result.toCompletionStage(), context)));
            return Future.join(List.copyOf(results.values())).transform(all -> Future.succeededFuture(results));
        });
    }

    /** The configs of resources by name. */
    Future<Map<String, Future<Config>>> configs(ConfigResource.Type type, Collection<String> names) {
        List<ConfigResource> resources =
                names.stream().map(name -> new ConfigResource(type, name)).toList();
        return callEach(admin -> admin.describeConfigs(resources).values().entrySet().stream()
                .collect(Collectors.toMap(entry -> entry.getKey().name(), Map.Entry::getValue)));
    }

    private Admin admin() {
        Admin known = client.get();
        if (known != null) {
            return known;
        }
        Admin made = settings.withClientConfig(config -> {
            requireReachable(config);
            requireTicket(config);
            usesPlugin = SourceLogin.usesPlugin(config, settings.plugins());
            return create(config);
        });
        if (closed || !client.compareAndSet(null, made)) {
            made.close(Duration.ZERO);
        }
        Admin first = client.get();
        if (first == null) {
            throw new KafkaException("the link is being closed");
        }
        return first;
    }

    private static Admin create(Map<String, Object> config) {
        Admin made = Admin.create(config);
        try {
            SourceLogin.requireMechanism(new AdminClientConfig(config));
            return made;
        } catch (ConfigException unknown) {
            made.close(Duration.ZERO);
            throw unknown;
        }
    }

    /** Fails fast if nothing is listening. The client would otherwise retry until the request times out. */
    private static void requireReachable(Map<String, Object> settings) {
        List<InetSocketAddress> addresses = addresses(new AdminClientConfig(settings));
        for (InetSocketAddress address : addresses) {
            try (Socket socket = new Socket()) {
                socket.connect(address, Math.max(1_000, CONNECT_MS / addresses.size()));
                return;
            } catch (IOException nobody) {
                log.debug("Failed to connect to {}", address, nobody);
            }
        }
        throw new TimeoutException("failed to connect to any of " + addresses);
    }

    /** Fails fast if the link uses Kerberos and gets no service ticket. */
    private void requireTicket(Map<String, Object> settings) {
        AdminClientConfig config = new AdminClientConfig(settings);
        if (SourceLogin.usesKerberos(config)) {
            Optional<String> failure = TicketProbe.failure(
                    JaasContext.loadClientContext(config.values())
                            .configurationEntries()
                            .get(0),
                    Optional.ofNullable(config.getString(SaslConfigs.SASL_KERBEROS_SERVICE_NAME)),
                    addresses(config).stream()
                            .map(InetSocketAddress::getHostName)
                            .distinct()
                            .toList());
            if (failure.isPresent()) {
                throw new MirrorSourceException(SourceErrors.ofKerberos(link.address(), failure.get()));
            }
        }
    }

    private static List<InetSocketAddress> addresses(AdminClientConfig config) {
        return ClientUtils.parseAndValidateAddresses(
                config.getList(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG),
                config.getString(CommonClientConfigs.CLIENT_DNS_LOOKUP_CONFIG));
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
        Admin known = client.getAndSet(null);
        if (known != null) {
            vertx.<Void>executeBlocking(
                            () -> {
                                known.close(Duration.ZERO); // Blocks until the client's thread exits.
                                return null;
                            },
                            false)
                    .onFailure(failed -> log.warn("Failed to close the admin client for {}", link.address(), failed));
        }
    }

    // ---- topics

    Future<List<RemoteTopic>> topics(Predicate<String> names) {
        return call(admin -> admin.listTopics(new ListTopicsOptions().listInternal(false))
                        .listings())
                .compose(listings -> {
                    List<String> wanted = listings.stream()
                            .map(TopicListing::name)
                            .filter(name -> names.test(name) && !InternalTopics.contains(name))
                            .sorted()
                            .toList();
                    return wanted.isEmpty() ? Future.succeededFuture(List.of()) : describe(wanted);
                });
    }

    private Future<List<RemoteTopic>> describe(List<String> names) {
        return call(admin -> admin.describeTopics(names).allTopicNames())
                .compose(topics -> clusterIdFor(topics.values())
                        .compose(clusterId -> configs(ConfigResource.Type.TOPIC, names)
                                .map(configs -> topics.values().stream()
                                        .map(topic -> found(topic, clusterId, configs.get(topic.name())))
                                        .toList())));
    }

    /** Only needed to derive IDs for topics that have none. */
    private Future<String> clusterIdFor(Collection<TopicDescription> topics) {
        return topics.stream().anyMatch(topic -> idOf(topic).equals(TopicId.ZERO))
                ? call(admin -> admin.describeCluster().clusterId())
                : Future.succeededFuture("");
    }

    private static TopicId idOf(TopicDescription topic) {
        Uuid id = topic.topicId();
        return id == null ? TopicId.ZERO : new TopicId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** Reading configs needs a separate permission, and records can be mirrored without them. */
    private static RemoteTopic found(TopicDescription topic, String clusterId, @Nullable Future<Config> config) {
        Map<String, String> settings = new HashMap<>();
        Set<String> explicit = new HashSet<>();
        if (config != null && config.succeeded()) {
            for (ConfigEntry entry : config.result().entries()) {
                if (entry.value() != null) {
                    settings.put(entry.name(), entry.value());
                }
                if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) {
                    explicit.add(entry.name());
                }
            }
        }
        return new RemoteTopic(
                SourceTopicIds.of(idOf(topic), clusterId, topic.name()),
                topic.name(),
                topic.partitions().size(),
                topic.partitions().stream()
                        .mapToInt(partition -> partition.replicas().size())
                        .max()
                        .orElse(1),
                settings,
                explicit);
    }

    Future<Set<String>> absent(List<String> topics) {
        if (topics.isEmpty()) {
            return Future.succeededFuture(Set.of());
        }
        return callEach(admin -> admin.describeTopics(topics).topicNameValues())
                .map(results -> results.entrySet().stream()
                        .filter(result -> result.getValue().failed()
                                && SourceErrors.cause(result.getValue().cause())
                                        instanceof UnknownTopicOrPartitionException)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet()));
    }

    /** Uses the largest replica of each partition, because one that is catching up is smaller. */
    Future<Map<String, Long>> sizes(List<String> topics) {
        Set<String> wanted = Set.copyOf(topics);
        return call(admin -> admin.describeCluster().nodes())
                .compose(nodes -> call(admin -> admin.describeLogDirs(
                                nodes.stream().map(Node::id).toList())
                        .allDescriptions()))
                .map(brokers -> {
                    Map<org.apache.kafka.common.TopicPartition, Long> largest = new HashMap<>();
                    brokers.values()
                            .forEach(directories -> directories
                                    .values()
                                    .forEach(directory -> directory
                                            .replicaInfos()
                                            .forEach((partition, replica) -> {
                                                if (wanted.contains(partition.topic()) && !replica.isFuture()) {
                                                    largest.merge(partition, replica.size(), Math::max);
                                                }
                                            })));
                    Map<String, Long> sizes = new HashMap<>();
                    largest.forEach((partition, size) -> sizes.merge(partition.topic(), size, Long::sum));
                    return sizes;
                });
    }

    Future<Map<TopicPartition, Long>> offsets(Collection<TopicPartition> partitions, OffsetSpec spec) {
        return offsets(partitions, spec, IsolationLevel.READ_UNCOMMITTED);
    }

    Future<Map<TopicPartition, Long>> offsets(
            Collection<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation) {
        return listOffsets(partitions, spec, isolation).map(found -> {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            found.forEach((partition, listed) -> offsets.put(fromKafka(partition), listed.offset()));
            return offsets;
        });
    }

    Future<Map<TopicPartition, Integer>> leaderEpochs(Collection<TopicPartition> partitions) {
        return listOffsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED)
                .map(found -> {
                    Map<TopicPartition, Integer> epochs = new HashMap<>();
                    found.forEach((partition, listed) ->
                            listed.leaderEpoch().ifPresent(epoch -> epochs.put(fromKafka(partition), epoch)));
                    return epochs;
                });
    }

    private Future<Map<org.apache.kafka.common.TopicPartition, ListOffsetsResultInfo>> listOffsets(
            Collection<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation) {
        Map<org.apache.kafka.common.TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(toKafka(partition), spec));
        return wanted.isEmpty()
                ? Future.succeededFuture(Map.of())
                : call(admin -> admin.listOffsets(wanted, new ListOffsetsOptions(isolation))
                        .all());
    }

    Future<Map<TopicPartition, List<RecordChecksum>>> checksums(Map<TopicPartition, OffsetRange> ranges) {
        if (ranges.isEmpty()) {
            return Future.succeededFuture(Map.of());
        }
        return vertx.executeBlocking(
                        () -> settings.withClientConfig(config -> SourceChecksums.read(config, ranges)), false)
                .recover(thrown -> Future.failedFuture(SourceErrors.toException(link.address(), thrown)));
    }

    Future<Map<TopicPartition, Long>> firstCommitted(Map<TopicPartition, OffsetRange> ranges) {
        if (ranges.isEmpty()) {
            return Future.succeededFuture(Map.of());
        }
        return offsets(ranges.keySet(), OffsetSpec.earliest()).compose(starts -> {
            Map<TopicPartition, OffsetRange> retained = new HashMap<>(ranges);
            retained.replaceAll((partition, range) ->
                    new OffsetRange(Math.max(range.start(), starts.getOrDefault(partition, 0L)), range.endExclusive()));
            return vertx.executeBlocking(
                            () -> settings.withClientConfig(config -> SourceChecksums.firstCommitted(config, retained)),
                            false)
                    .recover(thrown -> Future.failedFuture(SourceErrors.toException(link.address(), thrown)));
        });
    }

    Future<Map<TopicPartition, Long>> divergenceOffsets(Map<TopicPartition, LogEndAndEpoch> here) {
        Map<org.apache.kafka.common.TopicPartition, LogEndAndEpoch> tips = new HashMap<>();
        here.forEach((partition, tip) -> tips.put(toKafka(partition), tip));
        return listOffsets(here.keySet(), OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED)
                .compose(there -> vertx.executeBlocking(
                                () -> settings.withClientConfig(
                                        config -> LogDivergenceFinder.find(config, tips, there)),
                                false)
                        .recover(thrown -> Future.failedFuture(SourceErrors.toException(link.address(), thrown))))
                .map(found -> {
                    Map<TopicPartition, Long> shared = new HashMap<>();
                    found.forEach((partition, end) -> shared.put(fromKafka(partition), end));
                    return shared;
                });
    }

    static org.apache.kafka.common.TopicPartition toKafka(TopicPartition partition) {
        return new org.apache.kafka.common.TopicPartition(partition.topic(), partition.partition());
    }

    static TopicPartition fromKafka(org.apache.kafka.common.TopicPartition partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }

    // ---- users, ACLs and quotas

    Future<List<String>> users() {
        return call(admin -> admin.describeUserScramCredentials().users())
                .map(users -> users.stream().sorted().toList())
                .otherwise(List.of()); // Needs an additional permission, and Kafka 2.7.
    }

    Future<List<AclEntry>> acls() {
        return call(admin -> admin.describeAcls(AclBindingFilter.ANY).values(), "DESCRIBE on the cluster")
                .map(bindings -> bindings.stream()
                        .flatMap(binding -> SourceAclConverter.of(binding).stream())
                        .toList());
    }

    Future<List<QuotaChange>> quotas() {
        return call(
                        admin -> admin.describeClientQuotas(ClientQuotaFilter.all())
                                .entities(),
                        "DESCRIBE_CONFIGS on the cluster")
                .map(found -> found.entrySet().stream()
                        .map(quota -> SourceAclConverter.quota(quota.getKey(), quota.getValue()))
                        .filter(change -> change.validate().isEmpty())
                        .toList());
    }
}
