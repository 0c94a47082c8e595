package io.millrace.http.letters;

import io.millrace.cluster.ClusterView;
import io.millrace.common.Clock;
import io.millrace.deadletter.DeadLetterTopics;
import io.millrace.deadletter.DeadLetters;
import io.millrace.http.HttpMemory;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.EveryNode;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.RoutedShares;
import io.millrace.http.records.RecordProducer;
import io.millrace.service.group.GroupService;
import io.millrace.service.metadata.CoordinatorLookup;
import io.millrace.service.schema.SchemaLookup;
import io.millrace.share.ShareStateStore;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;

/** Assembles the DLQ routes. Confined to broker startup. */
public final class LetterRoutes {
    private final LetterViews views;
    private final LetterResource resource;
    private final GroupLetters ofGroups;

    /**
     * The dependencies of the routes. Immutable.
     *
     * @param clock the wall clock
     * @param schemas used to decode the keys and values of DLQ records
     * @param groups rejects commits if the broker's HTTP API is read-only
     */
    public record Ports(
            Vertx vertx,
            Clock clock,
            WorkerExecutor workers,
            HttpMemory memory,
            ClusterView cluster,
            DeadLetterTopics topics,
            DeadLetters letters,
            GroupService groups,
            ShareStateStore states,
            CoordinatorLookup coordinators,
            RoutedReads reads,
            RoutedOffsets offsets,
            RoutedShares shares,
            SchemaLookup schemas,
            RecordProducer producer,
            ForwardedRequests forwarded,
            EveryNode nodes) {}

    public LetterRoutes(Ports ports) {
        LetterTopics topics = new LetterTopics(ports.cluster(), ports.topics(), ports.nodes());
        LetterReads reads = new LetterReads(
                ports.reads(), ports.offsets(), ports.schemas(), ports.vertx(), ports.clock(), ports.workers());
        Askers askers = new Askers(ports.memory(), ports.clock()::monotonicMs);
        LetterLedger ledger = new LetterLedger(
                ports.states(),
                new LedgerGroup(ports.groups(), ports.cluster(), ports.forwarded(), ports.coordinators()));
        RedriveTasks tasks = new RedriveTasks(
                ports.vertx(),
                ports.clock()::nowMs,
                ports.forwarded().nodeId(),
                ports.cluster(),
                ports.coordinators(),
                new RedriveNotes(ports.groups(), ports.cluster()),
                reads,
                ledger,
                new Redrive(ports.cluster(), ports.shares(), ports.producer()));
        tasks.start();
        this.views = new LetterViews(ports.vertx(), topics, reads, ledger, askers);
        this.ofGroups = new GroupLetters(
                topics,
                ports.topics(),
                ports.letters(),
                reads,
                ports.groups(),
                ports.forwarded(),
                ports.coordinators());
        this.resource = new LetterResource(
                ports.vertx(),
                ports.clock()::nowMs,
                topics,
                reads,
                ledger,
                tasks,
                askers,
                ports.forwarded(),
                ports.coordinators());
    }

    public void addTo(RouteTable.Builder routes) {
        views.addTo(routes);
        resource.addTo(routes);
        ofGroups.addTo(routes);
    }
}
