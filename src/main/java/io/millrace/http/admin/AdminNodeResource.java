package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.config.key.NodeKeys;
import io.millrace.common.text.Amounts;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import io.millrace.http.proxy.NamedPartition;
import io.millrace.http.spec.Param;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.BrokerDecisions;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.placement.DrainPreview;
import io.millrace.metadata.controller.placement.StalledReassignments;
import io.millrace.metadata.service.BrokerDataCheck.Departure;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.PartitionAdminService;
import io.millrace.metadata.topic.HiddenTopics;
import io.millrace.monitoring.PartitionInstances;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Serves broker-wide operations: scaling the verticle instances that own its partitions, draining it and removing it. Thread-safe
 * because it has no mutable state.
 */
public final class AdminNodeResource {
    private static final int TIMEOUT_MS = 10_000;
    private static final String INSTANCES = "partition.instances";
    private static final String DRAINING = "node.draining";
    private static final int MAX_SHOWN_MOVES = 1_000;

    record PartitionThread(int instance, int partitions) {}

    record PartitionThreads(
            int broker, int count, long queuedCommands, long queuedBytes, List<PartitionThread> instances) {}

    record ThreadCount(
            @Range(min = 1, max = NodeKeys.MAX_PARTITION_INSTANCES)
            int count) {}

    record ThreadCountPlan(boolean dryRun, int broker, int before, int count, int movingPartitions) {}

    public record ReplicaMove(String topic, int partition, List<Integer> from, List<Integer> to) {}

    public record DrainPlan(
            boolean dryRun,
            int broker,
            int movingPartitions,
            int stuckPartitions,
            List<ReplicaMove> moves,

            @Doc("Partitions that cannot be moved to another broker")
            List<NamedPartition> unmovable) {}

    public record DrainStatus(
            int broker,
            boolean running,
            boolean draining,
            long replicas,
            int stuckPartitions,
            boolean finished,
            List<String> remaining,
            List<String> remainingFiles) {}

    record CanceledDrain(boolean dryRun, int broker, boolean draining) {}

    public record RemovedBroker(boolean dryRun, int broker) {}

    private final ClusterView cluster;
    private final ConfigService configs;
    private final PartitionAdminService admin;
    private final PartitionAdminService dryRunAdmin;
    private final PartitionInstances instances;
    private final ForwardedRequests forwarded;
    private final int nodeId;

    /**
     * Creates the resource.
     *
     * @param configs rejects changes if the broker's HTTP API is read-only
     */
    public AdminNodeResource(
            ClusterView cluster,
            ConfigService configs,
            PartitionAdminService admin,
            PartitionAdminService dryRunAdmin,
            PartitionInstances instances,
            ForwardedRequests forwarded,
            int nodeId) {
        this.cluster = cluster;
        this.configs = configs;
        this.admin = admin;
        this.dryRunAdmin = dryRunAdmin;
        this.instances = instances;
        this.forwarded = forwarded;
        this.nodeId = nodeId;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/brokers/{broker}/instances",
                        onCluster(DESCRIBE),
                        "Returns the number of partition threads of a broker")
                .via(local -> forwarded.byOwner("instances", this::owner, TIMEOUT_MS, local))
                .handleSync(PartitionThreads.class, this::instances);
        routes.put(
                        "/admin/brokers/{broker}/instances",
                        onCluster(ALTER),
                        "Changes the number of partition threads of a broker without a restart")
                .dryRun()
                .via(local -> forwarded.byOwner("instances-set", this::owner, TIMEOUT_MS, local))
                .handle(ThreadCount.class, ThreadCountPlan.class, this::setInstances);
        routes.delete(
                        "/admin/brokers/{broker}",
                        onCluster(ALTER),
                        "Removes a drained and stopped broker, if the remaining brokers have all of its data")
                .destructive()
                .query(Param.flag(
                        "accept_data_loss",
                        "Whether to remove the broker even if it may hold the only copy of table files"))
                .handle(RemovedBroker.class, this::remove);
        routes.get(
                        "/admin/brokers/{broker}/drain",
                        onCluster(ALTER),
                        "Reports the replicas and files that have yet to move off a broker")
                .handle(DrainStatus.class, this::drainProgress);
        routes.post(
                        "/admin/brokers/{broker}/drain",
                        onCluster(ALTER),
                        "Drains a broker by reassigning all of its replicas, so that it can be removed")
                .dryRun()
                .handle(DrainPlan.class, this::drain);
        routes.delete(
                        "/admin/brokers/{broker}/drain",
                        onCluster(ALTER),
                        "Cancels a drain. The broker keeps its remaining replicas and can be assigned new ones")
                .destructive()
                .handle(CanceledDrain.class, this::cancelDrain);
    }

    private Future<Integer> owner(ApiRequest request) {
        return Future.succeededFuture(broker(request).nodeId());
    }

    private BrokerRegistration broker(ApiRequest request) {
        int id = request.pathNumber("broker", ProblemCode.BROKER_NOT_FOUND);
        return Optional.ofNullable(cluster.image().brokers().get(id))
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BROKER_NOT_FOUND, "Broker " + id + " is not registered in the cluster."));
    }

    private PartitionThreads instances(ApiRequest request) {
        List<Integer> partitions = instances.partitions();
        List<PartitionThread> threads = IntStream.range(0, partitions.size())
                .mapToObj(number -> new PartitionThread(number, partitions.get(number)))
                .toList();
        return new PartitionThreads(
                nodeId, threads.size(), instances.queuedCommands(), instances.queuedBytes(), threads);
    }

    private Future<ThreadCountPlan> setInstances(ApiRequest request, ThreadCount body) {
        boolean dryRun = request.dryRun();
        int count = body.count();
        int before = instances.partitions().size();
        int moving = instances.partitionsMovedAt(count);
        return alter(nodeId, ConfigOperation.set(INSTANCES, Integer.toString(count)), dryRun)
                .map(new ThreadCountPlan(dryRun, nodeId, before, count, moving));
    }

    private Future<Void> alter(int broker, ConfigOperation operation, boolean dryRun) {
        AlterConfig command = new AlterConfig(new AlterConfig.BrokerTarget(broker), List.of(operation), false);
        return configs.alter(List.of(command), dryRun).map(outcomes -> {
            Problems.valueOf(outcomes.get(0));
            return null;
        });
    }

    /**
     * Asks the controller to drain a broker. Its partitions are reassigned a few at a time, and it receives no new
     * ones. The plan counts all partitions, and lists those that the caller may describe.
     */
    private Future<DrainPlan> drain(ApiRequest request) {
        boolean dryRun = request.dryRun();
        BrokerRegistration broker = broker(request);
        if (cluster.image().brokers().size() == 1) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "No other broker is available to host the partitions of broker " + broker.nodeId() + ".");
        }
        DrainPreview preview = DrainPreview.of(cluster.image(), broker);
        List<ReplicaMove> moves = preview.moves().stream()
                .filter(move -> request.permissions().canSeeTopic(move.topic()))
                .limit(MAX_SHOWN_MOVES)
                .map(move -> new ReplicaMove(move.topic(), move.partition(), move.from(), move.to()))
                .toList();
        List<NamedPartition> unmovable = preview.stuck().stream()
                .filter(stuck -> request.permissions().canSeeTopic(stuck.topic()))
                .limit(MAX_SHOWN_MOVES)
                .map(stuck -> new NamedPartition(stuck.topic(), stuck.partition()))
                .toList();
        return alter(broker.nodeId(), ConfigOperation.set(DRAINING, "true"), dryRun)
                .map(new DrainPlan(
                        dryRun,
                        broker.nodeId(),
                        preview.moves().size(),
                        preview.stuck().size(),
                        moves,
                        unmovable));
    }

    /** Reports what the broker still holds. */
    private Future<DrainStatus> drainProgress(ApiRequest request) {
        BrokerRegistration broker = broker(request);
        // Count first: a broker that still has replicas can write new files after the data check.
        long replicas = BrokerDecisions.replicasOn(cluster.image(), broker.nodeId());
        int stuck = replicas == 0
                ? 0
                : DrainPreview.of(cluster.image(), broker).stuck().size()
                        + new StalledReassignments(configs.effective(), cluster.image()).countLeaving(broker.nodeId());
        return admin.dataCheck().obstacles(broker.nodeId(), Departure.REMOVE).map(found -> {
            List<String> obstacles =
                    new HiddenTopics(cluster.image(), request.permissions().access()).withhold(found);
            List<String> remaining = new ArrayList<>();
            if (replicas > 0) {
                remaining.add("Broker " + broker.nodeId() + " hosts " + Amounts.count(replicas, "replica") + ".");
            }
            remaining.addAll(obstacles);
            return new DrainStatus(
                    broker.nodeId(),
                    broker.reachable(),
                    broker.draining(),
                    replicas,
                    stuck,
                    remaining.isEmpty(),
                    remaining,
                    obstacles);
        });
    }

    private Future<RemovedBroker> remove(ApiRequest request) {
        int broker = broker(request).nodeId();
        boolean dryRun = request.dryRun();
        return (dryRun ? dryRunAdmin : admin)
                .unregister(
                        broker,
                        request.queryFlag("accept_data_loss"),
                        request.permissions().access())
                .map(Problems::valueOf)
                .map(new RemovedBroker(dryRun, broker));
    }

    /** Cancels a drain. Partitions that have already moved are not moved back. */
    private Future<CanceledDrain> cancelDrain(ApiRequest request) {
        boolean dryRun = request.dryRun();
        int broker = broker(request).nodeId();
        ConfigOperation back = new ConfigOperation(ConfigOperation.Kind.DELETE, DRAINING, Optional.empty());
        return alter(broker, back, dryRun).map(new CanceledDrain(dryRun, broker, false));
    }
}
