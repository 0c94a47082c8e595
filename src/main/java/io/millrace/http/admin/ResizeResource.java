package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.AdminNodeResource.ReplicaMove;
import io.millrace.http.json.Range;
import io.millrace.http.json.Required;
import io.millrace.http.proxy.NamedPartition;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.ResizeDecisions;
import io.millrace.metadata.controller.placement.Resize;
import io.millrace.metadata.controller.placement.ResizePlan;
import io.millrace.metadata.service.PartitionAdminService;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Changes replication factors, and grows and shrinks the cluster. A request starts the next batch of reassignments and
 * reports what is left, so a client repeats it until it is finished. Thread-safe because it has no mutable state.
 */
public final class ResizeResource {
    private static final int DEFAULT_MAX_MOVES = 100;
    private static final int MAX_LISTED = 1_000;

    public record Replicate(
            @Required List<String> topics,
            @Range(min = 1, max = Short.MAX_VALUE) int replicas,

            @Range(min = 1, max = Controller.MAX_PARTITIONS_PER_COMMAND) @Nullable
            Integer maxMoves) {}

    public record Grow(
            @Range(min = 1, max = Short.MAX_VALUE) int replicas,

            @Range(min = 1, max = Controller.MAX_PARTITIONS_PER_COMMAND) @Nullable
            Integer maxMoves) {}

    public record Shrink(
            @Required List<Integer> brokers,
            boolean reduceReplicas,

            @Range(min = 1, max = Controller.MAX_PARTITIONS_PER_COMMAND) @Nullable
            Integer maxMoves) {}

    public record FactorChange(String topic, int from, int to) {}

    public record BlockedMoves(String reason, int count, List<NamedPartition> partitions) {}

    public record ResizeStep(
            boolean dryRun,
            boolean finished,
            int remainingPartitions,
            int reassigningPartitions,
            int startedPartitions,
            int changingTopics,
            List<FactorChange> topics,
            List<ReplicaMove> moves,
            List<BlockedMoves> blocked,
            List<String> notes) {}

    private final ClusterView cluster;
    private final PartitionAdminService partitions;
    private final PartitionAdminService dryRunPartitions;

    public ResizeResource(
            ClusterView cluster, PartitionAdminService partitions, PartitionAdminService dryRunPartitions) {
        this.cluster = cluster;
        this.partitions = partitions;
        this.dryRunPartitions = dryRunPartitions;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.post(
                        "/admin/reassignments/replication-factor",
                        onCluster(ALTER),
                        "Changes the replication factor of topics, one batch of partitions per request. Repeat it until finished is true")
                .destructive()
                .handle(Replicate.class, ResizeStep.class, this::replicate);
        routes.post(
                        "/admin/cluster/grow",
                        onCluster(ALTER),
                        "Raises all topics to a replication factor, one batch of partitions per request. Repeat it until finished is true")
                .dryRun()
                .handle(Grow.class, ResizeStep.class, this::grow);
        routes.post(
                        "/admin/cluster/shrink",
                        onCluster(ALTER),
                        "Drains several brokers at once. Repeat it until finished is true")
                .destructive()
                .handle(Shrink.class, ResizeStep.class, this::shrink);
    }

    private Future<ResizeStep> replicate(ApiRequest request, Replicate body) {
        return step(request, new Resize.Replicate(nonEmpty(body.topics(), "topics"), body.replicas()), body.maxMoves());
    }

    private Future<ResizeStep> grow(ApiRequest request, Grow body) {
        return step(request, new Resize.Grow(body.replicas()), body.maxMoves());
    }

    private Future<ResizeStep> shrink(ApiRequest request, Shrink body) {
        return step(
                request,
                new Resize.Shrink(nonEmpty(body.brokers(), "brokers"), body.reduceReplicas()),
                body.maxMoves());
    }

    private static <T> Set<T> nonEmpty(List<T> values, String field) {
        if (values.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE, "The request body contains no " + field + ".");
        }
        return Set.copyOf(values);
    }

    private Future<ResizeStep> step(ApiRequest request, Resize resize, @Nullable Integer maxMoves) {
        requireVisibleTopics(request, resize);
        boolean dryRun = request.dryRun();
        return (dryRun ? dryRunPartitions : partitions)
                .resize(resize, Objects.requireNonNullElse(maxMoves, DEFAULT_MAX_MOVES))
                .map(outcome -> describe(Problems.valueOf(outcome), dryRun));
    }

    /** A plan names its topics, and one that omitted some could not be reviewed. */
    private void requireVisibleTopics(ApiRequest request, Resize resize) {
        if (resize instanceof Resize.Replicate replicate) {
            for (String topic : replicate.topics()) {
                if (!request.permissions().canSeeTopic(topic)) {
                    throw new RequestRejectedException(
                            ProblemCode.TOPIC_NOT_FOUND, "Topic '" + topic + "' does not exist.");
                }
            }
        } else if (!cluster.image().topicsByName().keySet().stream().allMatch(request.permissions()::canSeeTopic)) {
            throw new RequestRejectedException(
                    ProblemCode.NOT_ALLOWED,
                    "Resizing the cluster requires DESCRIBE on all topics, including internal ones.");
        }
    }

    private static ResizeStep describe(ResizeDecisions.Step step, boolean dryRun) {
        ResizePlan plan = step.plan();
        return new ResizeStep(
                dryRun,
                plan.remaining() == 0,
                plan.remaining(),
                plan.inProgress(),
                step.started(),
                plan.factorChanges().size(),
                list(plan.factorChanges(), change -> new FactorChange(change.topic(), change.from(), change.to())),
                list(
                        plan.moves(),
                        move -> new ReplicaMove(
                                move.partition().topic(), move.partition().partition(), move.from(), move.to())),
                list(
                        plan.blocked().entrySet(),
                        blocked -> new BlockedMoves(
                                blocked.getKey(),
                                blocked.getValue().size(),
                                list(blocked.getValue(), name -> new NamedPartition(name.topic(), name.partition())))),
                step.notes());
    }

    private static <T, R> List<R> list(Collection<T> items, Function<T, R> describe) {
        return items.stream().limit(MAX_LISTED).map(describe).toList();
    }
}
