package io.millrace.coordinator.group.service;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.ReaderId;
import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.coordinator.group.command.ViewGroups;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.monitor.AlertRules;
import io.millrace.coordinator.group.monitor.GroupAlert;
import io.millrace.coordinator.group.monitor.GroupAlerts;
import io.millrace.coordinator.group.monitor.GroupLag;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.coordinator.group.monitor.LagSeries;
import io.millrace.coordinator.group.monitor.MonitoredGroups;
import io.millrace.coordinator.group.monitor.PartitionLag;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.partition.service.ReaderPositions;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the groups that this broker coordinates, in {@linkplain GroupMonitorRound rounds} of bounded cost, and reports alerts and
 * rebalances to the log and the event bus.
 *
 * <p>Rounds and their state are confined to a worker thread. Results are published through a volatile field and a concurrent map,
 * so everything else is thread-safe.
 */
public final class GroupMonitor implements GroupDiagnostics {

    private static final Logger log = LoggerFactory.getLogger(GroupMonitor.class);

    /** One partition is tracked for this many bytes of heap. It costs about a tenth of that. */
    private static final int HEAP_BYTES_PER_TRACKED_PARTITION = 6_400;

    /** A larger heap tracks more groups, but a round takes no more than this weight from a queue. */
    private static final int MAX_ROUND_BUDGET = 200_000;

    private final Vertx vertx;
    private final Clock clock;
    private final GroupService groups;
    private final CoordinatorDirectory<GroupEvent> shards;
    private final LagReader reader;
    private final ReaderPositions positions;
    private final GroupEvents events;
    private final RaisedAlerts raised;
    private final long maxTrackedWeight;
    private final MonitoredGroups monitored;
    private final GroupMonitorRound.CarryOver carryOver = new GroupMonitorRound.CarryOver();
    private final Promise<Context> worker = Promise.promise();

    private volatile List<GroupAlert> alerts = List.of();
    private volatile List<GroupAlert> inherited = List.of();
    private volatile List<GroupAlert> undecided = List.of();
    private volatile Map<String, Long> inheritedIntervalsMs = Map.of();
    private volatile Map<String, Long> longCommitIntervalsMs = Map.of();
    private volatile boolean stopped;
    private long round;
    private boolean running;
    private boolean warnedOfUntracked;

    public GroupMonitor(
            Vertx vertx,
            Clock clock,
            GroupService groups,
            CoordinatorDirectory<GroupEvent> shards,
            LagReader reader,
            ReaderPositions positions,
            AlertRules rules,
            RaisedAlerts raised,
            long maxHeapBytes) {
        this.raised = raised;
        this.vertx = vertx;
        this.clock = clock;
        this.groups = groups;
        this.shards = shards;
        this.reader = reader;
        this.positions = positions;
        this.events = new GroupEvents(vertx.eventBus());
        this.maxTrackedWeight = maxHeapBytes / HEAP_BYTES_PER_TRACKED_PARTITION;
        this.monitored = new MonitoredGroups(rules, maxTrackedWeight, events::publishRebalance);
    }

    /** Starts the rounds and serves other brokers; returns at once, because a broker can run without either. */
    public void start(int intervalMs) {
        DeploymentOptions options = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName("millrace-group-watch")
                .setWorkerPoolSize(1);
        vertx.deployVerticle(
                        context -> {
                            worker.complete(context);
                            vertx.setPeriodic(intervalMs, this::round);
                            return Future.succeededFuture();
                        },
                        options)
                .onFailure(failed -> {
                    log.error("Failed to start consumer group monitoring", failed);
                    worker.tryFail(failed);
                });
        reader.serve()
                .onFailure(failed ->
                        log.error("Failed to register the handler for log offset requests from other brokers", failed));
    }

    public void stop() {
        stopped = true;
    }

    /** A round that takes longer than the interval is not overtaken by the next one. */
    private void round(long timerId) {
        if (stopped) {
            vertx.cancelTimer(timerId);
        } else if (!running) {
            running = true;
            Future.succeededFuture().compose(begin -> runRound()).onComplete(result -> {
                running = false;
                if (result.failed() && !stopped) {
                    log.error("Failed to check the lag of the groups on this broker", result.cause());
                }
                publish();
            });
        }
    }

    private Future<Void> runRound() {
        reader.removeExpiredLookups();
        monitored.inheritCommitIntervals(inheritedIntervalsMs);
        monitored.beginRound(clock.nowMs());
        int budget = (int) Math.min(maxTrackedWeight, MAX_ROUND_BUDGET);
        return new GroupMonitorRound(++round, budget, shards.all(), carryOver, monitored, this::lags, reader).run();
    }

    private Future<List<GroupLag>> lags(List<GroupView> views) {
        return reader.read(views, monitored.summaries(), clock::nowMs)
                .onSuccess(lags -> lags.forEach(this::renewOffsets));
    }

    /** Makes retention wait for the members that are behind, even if they neither fetch nor commit for a while. */
    private void renewOffsets(GroupLag group) {
        ReaderId id = ReaderId.of(group.groupId());
        for (PartitionLag each : group.partitions()) {
            if (each.ownerId().isPresent() && each.lag().orElse(0L) > 0) {
                each.sinceCommitMs()
                        .ifPresent(ageMs -> positions.renew(
                                id, each.partition(), each.committed().orElseThrow(), ageMs));
            }
        }
    }

    private void publish() {
        GroupAlerts.Changes changes = monitored.endRound();
        alerts = changes.active();
        longCommitIntervalsMs = monitored.longCommitIntervalsMs();
        undecided = monitored.undecided(inherited);
        changes.raised().forEach(alert -> log.warn("ALERT {}: {}", alert.kind().label(), alert.message()));
        changes.cleared()
                .forEach(alert -> log.info("Alert {} resolved: {}", alert.kind().label(), alert.message()));
        events.publishAlerts(changes);
        if (monitored.untrackedWithMembers() > 0 && !warnedOfUntracked) {
            warnedOfUntracked = true;
            log.warn(
                    "Some active groups are not monitored for alerts, because the heap can track only about {}"
                            + " group partitions and members. Increase the heap size (MILLRACE_HEAP).",
                    maxTrackedWeight);
        }
    }

    @Override
    public Future<Outcome<GroupLag>> lag(String groupId) {
        return groups.submit(groupId, new ViewGroups(List.of(groupId)))
                .compose(outcome -> outcome.fold(
                        reply -> lags(reply.groups())
                                .map(checks -> checks.get(0))
                                .map(check -> Outcome.done(
                                        monitored.withLatestHealth(check, reader.expectsConsumers(check)))),
                        error -> Future.succeededFuture(outcome.propagate())));
    }

    @Override
    public Future<Outcome<RebalanceHistory.Reply>> rebalanceHistory(String groupId) {
        return groups.submit(groupId, new RebalanceHistory(groupId));
    }

    @Override
    public Future<LagSeries> lagHistory(String groupId, int mostPartitions, Predicate<String> topics) {
        Promise<LagSeries> found = ((ContextInternal) vertx.getOrCreateContext()).promise();
        worker.future()
                .onSuccess(context -> context.runOnContext(
                        read -> found.complete(monitored.history(groupId, mostPartitions, topics))))
                .onFailure(found::fail);
        return found.future();
    }

    @Override
    public Map<String, GroupSummary> summaries() {
        return monitored.summaries();
    }

    @Override
    public List<GroupAlert> alerts() {
        return Stream.concat(alerts.stream(), raised.active().stream()).toList();
    }

    @Override
    public void inherit(List<GroupAlert> firing, Map<String, Long> commitIntervalsMs) {
        inherited = List.copyOf(firing);
        inheritedIntervalsMs = Map.copyOf(commitIntervalsMs);
    }

    @Override
    public Map<String, Long> longCommitIntervalsMs() {
        return longCommitIntervalsMs;
    }

    @Override
    public List<GroupAlert> undecidedAlerts() {
        return undecided;
    }
}
