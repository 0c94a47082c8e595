package io.millrace.metadata.service;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.AlterReassignment;
import io.millrace.metadata.controller.BrokerDecisions;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.ElectLeader;
import io.millrace.metadata.controller.ResizeDecisions;
import io.millrace.metadata.controller.placement.Resize;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.service.BrokerDataCheck.Departure;
import io.millrace.metadata.topic.HiddenTopics;
import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reassigns partitions, elects leaders and unregisters brokers. Stateless and thread-safe. */
public final class PartitionAdminService {
    private static final long REPORT_POLL_MS = 100;
    private static final int MAX_REPORT_POLLS = 50;

    private final MetadataCommands metadata;
    private final Controller controller;
    private final BrokerDataCheck dataCheck;

    public PartitionAdminService(MetadataCommands metadata, Controller controller, BrokerDataCheck dataCheck) {
        this.metadata = metadata;
        this.controller = controller;
        this.dataCheck = dataCheck;
    }

    /** Returns the check of the data that brokers store outside of partitions. */
    public BrokerDataCheck dataCheck() {
        return dataCheck;
    }

    /** A requested election and its outcome. Immutable. */
    public record Election(ElectLeader command, Outcome<PartitionChanged> outcome) {}

    /** Starts or cancels reassignments. Outcomes are in command order. */
    public Future<List<Outcome<PartitionChanged>>> reassign(List<AlterReassignment> commands) {
        return metadata.submit(state -> controller.reassign(state, commands))
                .map(outcome -> TopicService.perItemOutcomes(outcome, commands.size()));
    }

    /** Takes the next step of a resize. */
    public Future<Outcome<ResizeDecisions.Step>> resize(Resize resize, int maxMoves) {
        return metadata.submit(state -> controller.resize(state, resize, maxMoves))
                .map(outcome -> outcome.flatMap(step -> step));
    }

    /** Elects leaders of the named partitions; outcomes in the order of the commands. */
    public Future<List<Election>> elect(List<ElectLeader> commands) {
        return elect(image -> commands, MAX_REPORT_POLLS)
                .map(outcome -> elections(
                        commands,
                        TopicService.perItemOutcomes(
                                outcome.map(done ->
                                        done.stream().map(Election::outcome).toList()),
                                commands.size())));
    }

    /** Postpones the elections briefly while a live replica has yet to report its log end, as just after a leader has failed. */
    private Future<Outcome<List<Election>>> elect(Function<ClusterImage, List<ElectLeader>> select, int pollsLeft) {
        Context context = Vertx.currentContext();
        Predicate<List<Election>> postponed = elections ->
                context != null && pollsLeft > 0 && elections.stream().anyMatch(PartitionAdminService::awaitsReports);
        return metadata.submit(state -> {
                    List<ElectLeader> commands = select.apply(state.image());
                    Decision<List<Outcome<PartitionChanged>>> decision = controller.electLeaders(state, commands);
                    List<Election> elections = elections(commands, decision.reply());
                    return new Decision<>(postponed.test(elections) ? List.of() : decision.changes(), elections);
                })
                .compose(outcome -> outcome instanceof Outcome.Done<List<Election>> done && postponed.test(done.value())
                        ? context.owner().timer(REPORT_POLL_MS).compose(elapsed -> elect(select, pollsLeft - 1))
                        : Future.succeededFuture(outcome));
    }

    private static boolean awaitsReports(Election election) {
        return election.outcome() instanceof Outcome.Refused<PartitionChanged> refused
                && refused.error().reason() == Reason.TIMED_OUT;
    }

    /**
     * Runs an election for every partition that needs one of this kind, and returns results for only those partitions.
     * The results omit the topics that the caller may not describe.
     */
    public Future<Outcome<List<Election>>> electWhereNeeded(ElectLeader.Kind kind, Access caller) {
        return elect(image -> needed(image, kind), MAX_REPORT_POLLS)
                .map(outcome -> outcome.map(elections -> elections.stream()
                        .filter(election -> caller.allows(
                                Operation.DESCRIBE,
                                ResourceKind.TOPIC,
                                election.command().topic()))
                        .toList()));
    }

    /**
     * Unregisters a stopped broker that has no replicas, if the remaining brokers have all of its other data.
     *
     * @param acceptDataLoss whether to skip the {@link #dataCheck}
     */
    public Future<Outcome<BrokerRegistration>> unregister(int nodeId, boolean acceptDataLoss, Access caller) {
        Future<List<String>> checked =
                acceptDataLoss ? Future.succeededFuture(List.of()) : dataCheck.obstacles(nodeId, Departure.REMOVE);
        return checked.compose(obstacles -> metadata.submit(state -> unlessNeeded(
                        BrokerDecisions.unregister(state, nodeId, metadata.liveBrokers(state)),
                        nodeId,
                        new HiddenTopics(state.image(), caller).withhold(obstacles))))
                .map(Outcome::flatten);
    }

    /** The controller's own objections take precedence, because accepting data loss does not overcome them. */
    private static Decision<Outcome<BrokerRegistration>> unlessNeeded(
            Decision<Outcome<BrokerRegistration>> removal, int nodeId, List<String> obstacles) {
        if (obstacles.isEmpty() || removal.reply() instanceof Outcome.Refused) {
            return removal;
        }
        String message =
                ("Broker %1$s may hold data that the remaining brokers lack. %2$s Start the brokers that are down and"
                                + " run 'millrace broker drain %1$s --wait'. If the data is permanently lost, run"
                                + " 'millrace broker remove %1$s --accept-data-loss'.")
                        .formatted(nodeId, String.join(" ", obstacles));
        return new Decision<>(List.of(), Outcome.refused(Reason.INVALID_REQUEST, message));
    }

    private static List<Election> elections(List<ElectLeader> commands, List<Outcome<PartitionChanged>> outcomes) {
        List<Election> elections = new ArrayList<>(commands.size());
        for (int index = 0; index < commands.size(); index++) {
            elections.add(new Election(commands.get(index), outcomes.get(index)));
        }
        return elections;
    }

    private static List<ElectLeader> needed(ClusterImage image, ElectLeader.Kind kind) {
        List<ElectLeader> needed = new ArrayList<>();
        for (TopicRegistration topic : image.topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                boolean wrong = kind == ElectLeader.Kind.UNCLEAN
                        ? !partition.hasLeader()
                        : partition.leader() != partition.targetReplicas().get(0);
                if (wrong) {
                    needed.add(new ElectLeader(topic.name(), partition.partition(), kind));
                }
            }
        }
        return needed;
    }
}
