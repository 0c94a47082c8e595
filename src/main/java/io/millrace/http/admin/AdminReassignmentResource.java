package io.millrace.http.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.Outcome;
import io.millrace.http.ApiRequest;
import io.millrace.http.PlanId;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.millrace.http.json.Range;
import io.millrace.http.json.Required;
import io.millrace.http.proxy.NamedPartition;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.AlterReassignment;
import io.millrace.metadata.controller.ElectLeader;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.PartitionAdminService;
import io.millrace.metadata.topic.TopicChangeWarnings;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves partition reassignments and leader elections. Thread-safe because it has no mutable state. */
public final class AdminReassignmentResource {
    record Reassignment(
            String topic,
            @Range(min = 0) int partition,
            @Doc("Omit to cancel a reassignment") List<Integer> replicas) {}

    record Reassignments(@Required List<Reassignment> partitions) {}

    record Elections(
            @OneOf({"preferred", "unclean"}) @Nullable String kind,
            @Required List<NamedPartition> partitions) {}

    sealed interface Result {}

    record ChangedPartition(
            @JsonUnwrapped PartitionState state,
            @JsonInclude(NON_NULL) @Nullable String warning) implements Result {}

    record FailedPartition(String topic, int partition, int errorCode, String message) implements Result {}

    record PartitionChanges(
            boolean dryRun,
            List<Result> partitions,
            @Doc(PlanId.FIELD) String planId) {}

    private final ClusterView cluster;
    private final ConfigService configs;
    private final PartitionAdminService partitions;
    private final PartitionAdminService dryRunPartitions;

    /**
     * Creates the resource.
     *
     * @param dryRunPartitions the dry-run service, which validates without committing
     */
    public AdminReassignmentResource(
            ClusterView cluster,
            ConfigService configs,
            PartitionAdminService partitions,
            PartitionAdminService dryRunPartitions) {
        this.configs = configs;
        this.cluster = cluster;
        this.partitions = partitions;
        this.dryRunPartitions = dryRunPartitions;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.post("/admin/reassignments", onCluster(ALTER), "Reassigns partitions to other brokers")
                .query(PlanId.PARAMETER)
                .destructive()
                .handle(Reassignments.class, PartitionChanges.class, this::reassign);
        routes.post(
                        "/admin/elections",
                        onCluster(ALTER),
                        "Runs a preferred or an unclean leader election. An unclean election can lose records, and its dry run has a warning with the end offset of each replica")
                .query(PlanId.PARAMETER)
                .destructive()
                .handle(Elections.class, PartitionChanges.class, this::elect);
    }

    private Future<PartitionChanges> reassign(ApiRequest request, Reassignments body) {
        List<AlterReassignment> commands = body.partitions().stream()
                .map(each -> new AlterReassignment(
                        each.topic(),
                        each.partition(),
                        each.replicas().isEmpty() ? Optional.empty() : Optional.of(each.replicas()),
                        true))
                .toList();
        requireNonEmpty(commands);
        String planId = verifyTopics(request, commands.stream().map(AlterReassignment::topic));
        boolean dryRun = request.dryRun();
        List<Optional<String>> warnings =
                commands.stream().map(this::replicaWarning).toList();
        return (dryRun ? dryRunPartitions : partitions).reassign(commands).map(outcomes -> {
            List<Result> plan = new ArrayList<>();
            for (int index = 0; index < commands.size(); index++) {
                Result result =
                        result(commands.get(index).topic(), commands.get(index).partition(), outcomes.get(index));
                plan.add(
                        result instanceof ChangedPartition changed
                                ? new ChangedPartition(
                                        changed.state(), warnings.get(index).orElse(null))
                                : result);
            }
            return new PartitionChanges(dryRun, plan, planId);
        });
    }

    private String verifyTopics(ApiRequest request, Stream<String> names) {
        return PlanId.verify(
                request,
                "a topic of the request",
                names.distinct()
                        .sorted()
                        .map(name -> cluster.image().topic(name).map(TopicRegistration::id))
                        .toList());
    }

    private Optional<String> replicaWarning(AlterReassignment command) {
        int replicas = command.replicas().map(List::size).orElse(Integer.MAX_VALUE);
        return cluster.image()
                .topic(command.topic())
                .filter(topic -> topic.partition(command.partition())
                        .filter(before -> replicas < before.targetReplicas().size())
                        .isPresent())
                .flatMap(topic -> TopicChangeWarnings.ofReplicas(
                        replicas, configs.effective(topic).minInsyncReplicas()));
    }

    private Future<PartitionChanges> elect(ApiRequest request, Elections body) {
        ElectLeader.Kind kind = kind(Objects.requireNonNullElse(body.kind(), "preferred"));
        List<ElectLeader> commands = body.partitions().stream()
                .map(each -> new ElectLeader(each.topic(), each.partition(), kind))
                .toList();
        requireNonEmpty(commands);
        String planId = verifyTopics(request, commands.stream().map(ElectLeader::topic));
        boolean dryRun = request.dryRun();
        return (dryRun ? dryRunPartitions : partitions)
                .elect(commands)
                .compose(elections -> {
                    List<Result> plan = new ArrayList<>();
                    elections.forEach(election -> plan.add(result(
                            election.command().topic(), election.command().partition(), election.outcome())));
                    return dryRun && kind == ElectLeader.Kind.UNCLEAN
                            ? withLossWarnings(plan, commands)
                            : Future.succeededFuture(plan);
                })
                .map(plan -> new PartitionChanges(dryRun, plan, planId));
    }

    /** Warns of each election that would succeed. The rejection of a clean election has the replicas' end offsets. */
    private Future<List<Result>> withLossWarnings(List<Result> plan, List<ElectLeader> unclean) {
        List<ElectLeader> clean = unclean.stream()
                .map(command -> new ElectLeader(command.topic(), command.partition(), ElectLeader.Kind.PREFERRED))
                .toList();
        return dryRunPartitions.elect(clean).map(elections -> {
            for (int index = 0; index < elections.size(); index++) {
                if (plan.get(index) instanceof ChangedPartition changed
                        && elections.get(index).outcome() instanceof Outcome.Refused<PartitionChanged> refused) {
                    plan.set(
                            index,
                            new ChangedPartition(
                                    changed.state(),
                                    "Acknowledged records that the new leader lacks are lost. "
                                            + refused.error().message()));
                }
            }
            return plan;
        });
    }

    private static ElectLeader.Kind kind(String name) {
        for (ElectLeader.Kind kind : ElectLeader.Kind.values()) {
            if (kind.name().equalsIgnoreCase(name)) {
                return kind;
            }
        }
        throw new RequestRejectedException(
                ProblemCode.UNPROCESSABLE, "Unknown election kind '" + name + "'. Valid values: preferred, unclean.");
    }

    private static void requireNonEmpty(List<?> commands) {
        if (commands.isEmpty()) {
            throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, "The request body contains no partitions.");
        }
    }

    private Result result(String topic, int partition, Outcome<PartitionChanged> outcome) {
        return outcome.fold(
                changed -> new ChangedPartition(
                        PartitionState.of(cluster.image(), topic, changed.partition(), false), null),
                error -> {
                    Problem problem = Problems.of(error);
                    return new FailedPartition(topic, partition, problem.code().code(), problem.detail());
                });
    }
}
