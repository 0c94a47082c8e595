package io.millrace.metadata.service;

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
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** Reassigns partitions, elects leaders and unregisters brokers. Stateless and thread-safe. */
public final class PartitionAdminService {
    private final MetadataCommands metadata;
    private final Controller controller;

    public PartitionAdminService(MetadataCommands metadata, Controller controller) {
        this.metadata = metadata;
        this.controller = controller;
    }

    /** A requested election and its outcome. Immutable. */
    public record Election(ElectLeader command, Outcome<PartitionChanged> outcome) {}

    /** Starts or cancels reassignments. Outcomes are in command order. */
    public Future<List<Outcome<PartitionChanged>>> reassign(List<AlterReassignment> commands) {
        return metadata.submit(state -> controller.reassign(state, commands))
                .map(outcome -> TopicService.perItemOutcomes(outcome, commands.size()));
    }

    /** Elects leaders of the named partitions; outcomes in the order of the commands. */
    public Future<List<Election>> elect(List<ElectLeader> commands) {
        return metadata.submit(state -> controller.electLeaders(state, commands))
                .map(outcome -> elections(commands, TopicService.perItemOutcomes(outcome, commands.size())));
    }

    /**
     * Runs an election for every partition that needs one of this kind, and returns results for only those partitions.
     */
    public Future<Outcome<List<Election>>> electWhereNeeded(ElectLeader.Kind kind) {
        return metadata.submit(state -> {
            List<ElectLeader> commands = needed(state.image(), kind);
            Decision<List<Outcome<PartitionChanged>>> decision = controller.electLeaders(state, commands);
            return new Decision<>(decision.changes(), elections(commands, decision.reply()));
        });
    }

    /** Unregisters a stopped broker that has no replicas. */
    public Future<Outcome<BrokerRegistration>> unregister(int nodeId) {
        return metadata.submit(state -> BrokerDecisions.unregister(state, nodeId))
                .map(outcome -> outcome instanceof Outcome.Done<Outcome<BrokerRegistration>> done
                        ? done.value()
                        : new Outcome.Refused<>(((Outcome.Refused<Outcome<BrokerRegistration>>) outcome).error()));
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
