package io.millrace.feature.queues.http.dlq;

import io.millrace.common.Clock;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.feature.queues.dlq.DeadLetterTopics;
import io.millrace.feature.queues.dlq.DeadLetterWriter;
import io.millrace.feature.queues.partition.LeaderCounts;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.feature.queues.state.ShareStateStore;
import io.millrace.http.HttpMemory;
import io.millrace.http.RouteTable;
import io.millrace.http.app.BatchValidation;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.records.RecordProducer;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;

/** Assembles the DLQ routes. Confined to broker startup. */
public final class DeadLetterRoutes {
    private final DeadLetterViews views;
    private final DeadLetterMonitor monitor;
    private final DeadLetterResource resource;
    private final GroupDeadLetterResource ofGroups;
    private final FailedJobResource ofQueues;

    /**
     * The dependencies of the routes. Immutable.
     *
     * @param clock the wall clock
     * @param codec used to decode the keys and values of DLQ records
     * @param groups rejects commits if the broker's HTTP API is read-only
     */
    public record Dependencies(
            Vertx vertx,
            Clock clock,
            WorkerExecutor workers,
            HttpMemory memory,
            ClusterView cluster,
            DeadLetterTopics topics,
            DeadLetterWriter deadLetterWriter,
            GroupService groups,
            ShareStateStore states,
            CoordinatorLookup coordinators,
            RoutedReads reads,
            RoutedOffsets offsets,
            RoutedShares shares,
            LeaderCounts leaders,
            PayloadCodec codec,
            RecordProducer producer,
            BatchValidation validation,
            ForwardedRequests forwarded,
            ScatterGather nodes) {}

    /** @param unresolved receives the periodic counts */
    public DeadLetterRoutes(Dependencies ports, UnresolvedDeadLetters unresolved) {
        DeadLetterTopicLookup topics = new DeadLetterTopicLookup(ports.cluster(), ports.topics(), ports.nodes());
        DeadLetterReader reads = new DeadLetterReader(
                ports.cluster(),
                ports.reads(),
                ports.offsets(),
                ports.codec(),
                ports.vertx(),
                ports.clock(),
                ports.workers(),
                ports.shares().largeRecords());
        DeadLetterScanRequests deadLetterScanRequests =
                new DeadLetterScanRequests(ports.memory(), ports.clock()::monotonicMs);
        DeadLetterLedger ledger = new DeadLetterLedger(
                ports.states(),
                new LedgerGroup(ports.groups(), ports.cluster(), ports.forwarded(), ports.coordinators()));
        FailedCounts counts = new FailedCounts(ports.cluster(), ports.leaders());
        FailedRecount recount = new FailedRecount(reads, ledger, counts);
        PendingRedrives pending = new PendingRedrives(ports.cluster(), topics, reads, ledger, ports.states(), recount);
        ports.deadLetterWriter().useRedriven(pending);
        RedriveTasks tasks = new RedriveTasks(ports, reads, ledger, counts, recount, pending);
        tasks.start();
        new SourceDiscovery(
                        ports.vertx(),
                        ports.forwarded().nodeId(),
                        ports.cluster(),
                        ports.topics().sources(),
                        reads)
                .start();
        this.views = new DeadLetterViews(ports.vertx(), topics, reads, ledger, deadLetterScanRequests);
        this.monitor = new DeadLetterMonitor(ports, topics, views);
        monitor.start(unresolved);
        this.ofGroups = new GroupDeadLetterResource(
                topics,
                ports.topics(),
                ports.deadLetterWriter(),
                reads,
                ports.groups(),
                ports.forwarded(),
                ports.coordinators(),
                ports.shares());
        this.resource = new DeadLetterResource(
                ports.vertx(),
                ports.clock()::nowMs,
                topics,
                reads,
                ledger,
                tasks,
                deadLetterScanRequests,
                ports.forwarded(),
                ports.coordinators());
        this.ofQueues = new FailedJobResource(
                ports,
                reads,
                ledger,
                deadLetterScanRequests,
                new QueueRedrives(ports, reads, ledger, deadLetterScanRequests, tasks, resource),
                topics);
    }

    /** Returns whether a DLQ exists, and has no unresolved record that failed recently. */
    public Future<Boolean> isResolved(String dlq) {
        return monitor.isResolved(dlq);
    }

    public void addTo(RouteTable.Builder routes) {
        views.addTo(routes);
        resource.addTo(routes);
        ofGroups.addTo(routes);
        ofQueues.addTo(routes);
    }
}
