package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;

import io.millrace.common.config.ConfigDescriptions;
import io.millrace.common.config.ConfigValue;
import io.millrace.common.config.IgnoredKafkaConfigs;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.proxy.ConfigChanges;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.service.ConfigService;
import io.millrace.monitoring.QuorumStatus;
import io.millrace.partition.logdir.LogDirService;
import io.millrace.partition.logdir.LogDirService.LogDirDescription;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the state, configs and log directories of the cluster and its brokers. A request about a broker is forwarded
 * to that broker. Thread-safe because it has no mutable state.
 */
public final class AdminBrokerResource {
    private static final int TIMEOUT_MS = 10_000;

    record BrokerList(List<ClusterOverview.Broker> brokers) {}

    record LogDirList(int broker, List<LogDir> logDirs) {}

    record LogDir(
            String path,
            long totalBytes,
            long usableBytes,
            @Nullable String offlineReason,
            List<LogDirReplica> replicas) {}

    record LogDirReplica(
            String topic, int partition, long sizeBytes, long logEndOffset, long offsetLag, boolean future) {}

    private final ClusterView cluster;
    private final Supplier<QuorumStatus> quorum;
    private final ConfigService configs;
    private final LogDirService logDirs;
    private final ForwardedRequests forwarded;
    private final RetentionEffects effects;
    private final int nodeId;

    public AdminBrokerResource(
            ClusterView cluster,
            Supplier<QuorumStatus> quorum,
            ConfigService configs,
            LogDirService logDirs,
            ForwardedRequests forwarded,
            RetentionEffects effects,
            int nodeId) {
        this.cluster = cluster;
        this.quorum = quorum;
        this.configs = configs;
        this.logDirs = logDirs;
        this.forwarded = forwarded;
        this.effects = effects;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get("/admin/cluster", onCluster(DESCRIBE), "Describes the cluster, its brokers and their health")
                .handleSync(ClusterOverview.class, request -> overview());
        routes.get("/admin/brokers", onCluster(DESCRIBE), "Lists brokers")
                .handleSync(
                        BrokerList.class, request -> new BrokerList(overview().brokers()));
        routes.get(
                        "/admin/brokers/{broker}/configs",
                        onCluster(DESCRIBE_CONFIGS),
                        "Lists broker configs with their value, default, source and documentation")
                .via(forwarded.toOwner("broker-configs", this::owner, TIMEOUT_MS))
                .handleSync(
                        ConfigList.class, request -> ConfigList.of(Problems.valueOf(configs.describeBroker(nodeId))));
        routes.patch(
                        "/admin/brokers/{broker}/configs",
                        onCluster(ALTER_CONFIGS),
                        "Alters broker configs dynamically. A null value removes a config")
                .destructive()
                .handle(
                        ConfigPlan.Request.class,
                        ConfigPlan.class,
                        (request, body) -> alter(request, body, broker(request).nodeId()));
        routes.get(
                        "/admin/brokers/{broker}/log-dirs",
                        onCluster(DESCRIBE),
                        "Lists a broker's log directories and their replicas")
                .via(local -> forwarded.byOwner("broker-log-dirs", this::owner, TIMEOUT_MS, local))
                .handle(LogDirList.class, this::describeLogDirs);
        routes.patch(
                        "/admin/cluster/configs",
                        onCluster(ALTER_CONFIGS),
                        "Alters cluster-wide broker configs. A null value removes a config")
                .destructive()
                .handle(
                        ConfigPlan.Request.class,
                        ConfigPlan.class,
                        (request, body) -> alter(request, body, ClusterImage.CLUSTER_DEFAULT));
    }

    private Future<Integer> owner(ApiRequest request) {
        return Future.succeededFuture(broker(request).nodeId());
    }

    private BrokerRegistration broker(ApiRequest request) {
        int id = request.pathNumber("broker", ProblemCode.BROKER_NOT_FOUND);
        BrokerRegistration broker = cluster.image().brokers().get(id);
        if (broker == null) {
            throw new RequestRejectedException(
                    ProblemCode.BROKER_NOT_FOUND, "Broker " + id + " is not registered in the cluster.");
        }
        return broker;
    }

    /** Returns a summary of the cluster's composition and health. */
    public ClusterOverview overview() {
        return ClusterOverview.of(cluster.image(), quorum.get(), nodeId);
    }

    private Future<ConfigPlan> alter(ApiRequest request, ConfigPlan.Request body, int broker) {
        boolean dryRun = request.dryRun();
        AlterConfig command = body.toCommand(new AlterConfig.BrokerTarget(broker));
        boolean other = broker != nodeId && broker != ClusterImage.CLUSTER_DEFAULT;
        List<ConfigValue> before = other ? List.of() : ConfigDescriptions.ofBroker(configs.effective());
        return configs.alter(List.of(command), dryRun).compose(outcomes -> {
            MetadataChange change = Problems.valueOf(outcomes.get(0));
            ConfigPlan plan = ConfigPlan.of(
                    command,
                    before,
                    other ? List.of() : configs.describeAfter(change, request.permissions()::mayRead),
                    ConfigChanges.warnings(body.configs(), ignoredConfigs(command)));
            return dryRun ? effects.of(change).map(plan::asDryRun) : Future.succeededFuture(plan);
        });
    }

    private static List<String> ignoredConfigs(AlterConfig command) {
        List<String> keys = command.operations().stream()
                .filter(operation -> operation.value().isPresent())
                .map(ConfigOperation::key)
                .toList();
        return IgnoredKafkaConfigs.warning(keys).stream().toList();
    }

    private Future<LogDirList> describeLogDirs(ApiRequest request) {
        return logDirs.describe()
                .map(all -> new LogDirList(
                        nodeId, all.stream().map(AdminBrokerResource::describe).toList()));
    }

    private static LogDir describe(LogDirDescription directory) {
        List<LogDirReplica> replicas = directory.replicas().stream()
                .map(replica -> new LogDirReplica(
                        replica.topicPartition().topic(),
                        replica.topicPartition().partition(),
                        replica.sizeBytes(),
                        replica.logEndOffset(),
                        replica.offsetLag(),
                        replica.future()))
                .toList();
        return new LogDir(
                directory.path().toString(),
                directory.totalBytes(),
                directory.usableBytes(),
                directory.offlineReason().orElse(null),
                replicas);
    }
}
