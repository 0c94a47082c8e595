package io.millrace.http.admin;

import static io.millrace.http.BodySchema.listOf;
import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.oneOf;
import static io.millrace.http.BodySchema.text;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import io.millrace.common.Outcome;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.BodySchema;
import io.millrace.http.JsonFields;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.controller.AlterReassignment;
import io.millrace.metadata.controller.ElectLeader;
import io.millrace.metadata.service.PartitionAdminService;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Serves partition reassignments and leader elections. Thread-safe because it has no mutable state. */
public final class AdminReassignmentResource {
    private static final int MAX_NODE_ID = Integer.MAX_VALUE;

    private final ClusterView cluster;
    private final PartitionAdminService partitions;
    private final PartitionAdminService dryRunPartitions;

    /**
     * Creates the resource.
     *
     * @param dryRunPartitions the dry-run service, which validates without committing
     */
    public AdminReassignmentResource(
            ClusterView cluster, PartitionAdminService partitions, PartitionAdminService dryRunPartitions) {
        this.cluster = cluster;
        this.partitions = partitions;
        this.dryRunPartitions = dryRunPartitions;
    }

    public void addTo(RouteTable.Builder routes) {
        BodySchema place = object().withRequired("topic", text()).withRequired("partition", number());
        routes.post("/admin/reassignments", onCluster(ALTER), this::reassign, "dry_run")
                .body(object().withRequired("partitions", listOf(place.with("replicas", listOf(number())))))
                .post("/admin/elections", onCluster(ALTER), this::elect, "dry_run")
                .body(object().with("kind", oneOf("preferred", "unclean")).withRequired("partitions", listOf(place)));
    }

    /**
     * Expects a body such as {@code {"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}}. Omitting the
     * replicas cancels a reassignment.
     */
    private Future<ApiReply> reassign(ApiRequest request) {
        JsonFields body = request.json();
        List<AlterReassignment> commands = new ArrayList<>();
        for (JsonFields partition : body.objects("partitions")) {
            List<Integer> replicas = partition.numbers("replicas");
            commands.add(new AlterReassignment(
                    partition.requiredText("topic"),
                    (int) partition.requiredNumber("partition", 0, MAX_NODE_ID),
                    replicas.isEmpty() ? Optional.empty() : Optional.of(replicas),
                    true));
            partition.rejectUnknownFields();
        }
        body.rejectUnknownFields();
        requireNonEmpty(commands);
        boolean dryRun = request.queryFlag("dry_run");
        return (dryRun ? dryRunPartitions : partitions).reassign(commands).map(outcomes -> {
            JsonArray plan = new JsonArray();
            for (int index = 0; index < commands.size(); index++) {
                plan.add(result(commands.get(index).topic(), commands.get(index).partition(), outcomes.get(index)));
            }
            return ApiReply.json(new JsonObject().put("dry_run", dryRun).put("partitions", plan));
        });
    }

    /** Expects a body such as {@code {"kind": "preferred", "partitions": [{"topic": "t", "partition": 0}]}}. */
    private Future<ApiReply> elect(ApiRequest request) {
        JsonFields body = request.json();
        ElectLeader.Kind kind = kind(body.text("kind").orElse("preferred"));
        List<ElectLeader> commands = new ArrayList<>();
        for (JsonFields partition : body.objects("partitions")) {
            commands.add(new ElectLeader(
                    partition.requiredText("topic"),
                    (int) partition.requiredNumber("partition", 0, MAX_NODE_ID),
                    kind));
            partition.rejectUnknownFields();
        }
        body.rejectUnknownFields();
        requireNonEmpty(commands);
        boolean dryRun = request.queryFlag("dry_run");
        return (dryRun ? dryRunPartitions : partitions)
                .elect(commands)
                .compose(elections -> {
                    JsonArray plan = new JsonArray();
                    elections.forEach(election -> plan.add(result(
                            election.command().topic(), election.command().partition(), election.outcome())));
                    return dryRun && kind == ElectLeader.Kind.UNCLEAN
                            ? withLossWarnings(plan, commands)
                            : Future.succeededFuture(plan);
                })
                .map(plan ->
                        ApiReply.json(new JsonObject().put("dry_run", dryRun).put("partitions", plan)));
    }

    /** Warns of each election that would succeed. The rejection of a clean election has the replicas' end offsets. */
    private Future<JsonArray> withLossWarnings(JsonArray plan, List<ElectLeader> unclean) {
        List<ElectLeader> clean = unclean.stream()
                .map(command -> new ElectLeader(command.topic(), command.partition(), ElectLeader.Kind.PREFERRED))
                .toList();
        return dryRunPartitions.elect(clean).map(elections -> {
            for (int index = 0; index < elections.size(); index++) {
                JsonObject entry = plan.getJsonObject(index);
                if (!entry.containsKey("error_code")
                        && elections.get(index).outcome() instanceof Outcome.Refused<PartitionChanged> refused) {
                    entry.put(
                            "warning",
                            "Acknowledged records that the new leader lacks are lost. "
                                    + refused.error().message());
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

    private JsonObject result(String topic, int partition, Outcome<PartitionChanged> outcome) {
        if (outcome instanceof Outcome.Done<PartitionChanged> done) {
            return Partitions.toJson(cluster.image(), topic, done.value().partition());
        }
        Problem problem = Problems.of(outcome.error());
        return new JsonObject()
                .put("topic", topic)
                .put("partition", partition)
                .put("error_code", problem.code().code())
                .put("message", problem.detail());
    }
}
