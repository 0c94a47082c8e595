package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;

import io.millrace.common.Outcome;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RouteTable;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.placement.BrokerRetirement;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.topic.HiddenTopics;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** Retires the ID of a lost broker. Thread-safe because it has no mutable state. */
public final class BrokerRetirementResource {
    private static final int MAX_SHOWN_PARTITIONS = 1_000;

    public record RetirementPlan(
            boolean dryRun,
            int broker,
            int replacedPartitions,
            int reducedPartitions,
            List<String> replaced,
            List<String> reduced) {}

    private final MetadataCommands metadata;

    public BrokerRetirementResource(MetadataCommands metadata) {
        this.metadata = metadata;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.post(
                        "/admin/brokers/{broker}/retire",
                        onCluster(ALTER),
                        "Removes the ID of a lost broker from all replica assignments after a quorum recovery")
                .destructive()
                .handle(RetirementPlan.class, this::retire);
    }

    private Future<RetirementPlan> retire(ApiRequest request) {
        boolean dryRun = request.dryRun();
        int broker = request.pathNumber("broker", ProblemCode.BROKER_NOT_FOUND);
        return metadata.submit(state -> {
                    List<MetadataChange> changes = new ArrayList<>();
                    Outcome<BrokerRetirement> plan = BrokerRetirement.plan(state.image(), broker, changes::add);
                    HiddenTopics hidden = new HiddenTopics(
                            state.image(), request.permissions().access());
                    Outcome<RetirementPlan> reply = plan instanceof Outcome.Refused<BrokerRetirement> refused
                            ? Outcome.refused(
                                    refused.error().reason(),
                                    hidden.withhold(refused.error().message()))
                            : plan.map(done -> new RetirementPlan(
                                    dryRun,
                                    broker,
                                    done.replaced().size(),
                                    done.reduced().size(),
                                    shown(done.replaced(), hidden),
                                    shown(done.reduced(), hidden)));
                    return new Decision<>(dryRun ? List.of() : changes, reply);
                })
                .map(outcome -> Problems.valueOf(Problems.valueOf(outcome)));
    }

    private static List<String> shown(List<String> partitions, HiddenTopics hidden) {
        return partitions.stream()
                .filter(partition -> !hidden.areNamedIn(partition))
                .sorted()
                .limit(MAX_SHOWN_PARTITIONS)
                .toList();
    }
}
