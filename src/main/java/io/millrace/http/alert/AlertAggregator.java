package io.millrace.http.alert;

import io.millrace.common.Clock;
import io.millrace.http.CallerPermissions;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.Gathered;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.service.ConfigService;
import io.millrace.monitoring.QuorumStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Aggregates alerts from all brokers, each of which reports on its groups and disks. A condition that a restart could
 * explain is pending and not raised yet. An alert of the {@link AlertLedger} stays until it is seen to be gone. Thread-safe because its state is.
 */
public final class AlertAggregator {
    private static final String NO_QUORUM = "no_quorum";

    private static final BrokerCall<None, List<JsonObject>> HERE =
            BrokerCall.ofList("alerts", None.class, JsonObject.class);

    private static final BrokerCall<Groups, List<String>> CONSUMING =
            BrokerCall.ofList("groups with topics", Groups.class, String.class);

    private static final BrokerCall<None, List<CommitIntervals>> INTERVALS =
            BrokerCall.ofList("commit intervals", None.class, CommitIntervals.class);

    record CommitIntervals(Map<String, Long> byGroupMs) {}

    record Groups(List<String> ids) {}

    private final ClusterView cluster;
    private final Supplier<QuorumStatus> quorum;
    private final LocalAlertDetector localDetector;
    private final LedgerReplica ledger;
    private final ConfigService configs;
    private final ScatterGather nodes;
    private final Clock clock;
    private final LongSupplier nowMs;
    private final long afterMs;
    private final ClusterConditions conditions;
    private final ConditionAges silence = new ConditionAges();
    private final ConditionAges quorumLoss = new ConditionAges();

    /**
     * Creates the aggregator.
     *
     * @param nowMs the wall clock
     */
    public AlertAggregator(
            ClusterView cluster,
            Supplier<QuorumStatus> quorum,
            LocalAlertDetector localDetector,
            LedgerReplica ledger,
            ConfigService configs,
            ScatterGather nodes,
            Clock clock,
            LongSupplier nowMs) {
        this.cluster = cluster;
        this.quorum = quorum;
        this.localDetector = localDetector;
        this.ledger = ledger;
        this.configs = configs;
        this.nodes = nodes;
        this.clock = clock;
        this.nowMs = nowMs;
        this.afterMs = configs.effective().alerts().afterMs();
        this.conditions = new ClusterConditions(afterMs, configs.minInsyncReplicas());
    }

    /** Starts the periodic checks of brokers, partitions and local state, and starts serving other brokers. */
    public void start(Vertx vertx, long intervalMs) {
        nodes.serve(
                HERE,
                none -> localDetector
                        .detect(afterMs, ledger.current())
                        .map(found -> found.stream().map(JsonObject.class::cast).toList()));
        nodes.serveSync(
                CONSUMING,
                groups -> groups.ids().stream().filter(localDetector::hasTopics).toList());
        nodes.serveSync(INTERVALS, _ -> List.of(new CommitIntervals(localDetector.longCommitIntervalsMs())));
        vertx.setPeriodic(intervalMs, look -> {
            conditions.check(cluster.image(), quorum.get(), clock.nowNanos(), nowMs.getAsLong());
            localDetector.detect(afterMs, ledger.current());
            noQuorum();
        });
    }

    /** All current findings, grouped by status. Immutable. */
    record Findings(
            long timeMs,
            List<JsonObject> alerts,
            List<JsonObject> pending,
            List<JsonObject> notices,
            List<Integer> unresponsive) {
        Findings {
            alerts = List.copyOf(alerts);
            pending = List.copyOf(pending);
            notices = List.copyOf(notices);
            unresponsive = List.copyOf(unresponsive);
        }

        Findings withAlerts(List<JsonObject> changed) {
            return new Findings(timeMs, changed, pending, notices, unresponsive);
        }
    }

    /** An alert or a notice. Immutable. */
    public record Condition(String name, String message, boolean isNotice, boolean muted) {}

    /** Returns the alerts, pending alerts and notices that are not about a group. */
    public Future<List<Condition>> conditions(Predicate<String> visibleTopic) {
        return findings(visibleTopic)
                .map(found -> Stream.of(found.alerts(), found.pending(), found.notices())
                        .flatMap(List::stream)
                        .filter(alert -> !alert.containsKey("group"))
                        .map(alert -> new Condition(
                                Alerts.kind(alert),
                                alert.getString("message"),
                                Alerts.isNotice(alert),
                                Alerts.isMuted(alert)))
                        .toList());
    }

    /** Returns whether a name is muted for the whole cluster. */
    public boolean isMuted(String name) {
        return muted().of(Alerts.of(name, Alerts.NOTICE, ""), nowMs.getAsLong()).isPresent();
    }

    /** Returns the mutes in force whose subjects a user may describe. */
    public List<MuteInForce> mutes(CallerPermissions caller) {
        return muted().inForce(nowMs.getAsLong()).stream()
                .filter(mute -> mute.isVisibleTo(caller, cluster.image()))
                .toList();
    }

    MutedAlerts muted() {
        return MutedAlerts.of(configs.effective().alerts().muted());
    }

    /** Queries all reachable brokers. */
    Future<Observation> observe() {
        conditions.check(cluster.image(), quorum.get(), clock.nowNanos(), nowMs.getAsLong());
        List<Integer> asked = cluster.image().reachableNodeIds();
        Future<Set<String>> deleted = deletedGroups(asked);
        Future<Gathered<JsonObject>> reported = nodes.query(HERE, BrokerCall.NONE, asked);
        return Future.all(deleted, reported).map(_ -> {
            Gathered<JsonObject> answers = reported.result();
            List<JsonObject> quorumAlert = noQuorum();
            return new Observation(
                    Stream.of(
                                    quorumAlert,
                                    conditions.found(),
                                    answers.results(),
                                    unresponsiveAlerts(answers.unresponsive()))
                            .flatMap(List::stream)
                            .map(Alerts::named)
                            .toList(),
                    asked.stream()
                            .filter(node -> !answers.unresponsive().contains(node))
                            .toList(),
                    answers.unresponsive(),
                    deleted.result(),
                    cluster.newestImage(),
                    quorumAlert.isEmpty(),
                    afterMs,
                    nowMs.getAsLong());
        });
    }

    /** Returns the commit intervals of the groups that commit rarely, from the coordinators that respond. */
    Future<Map<String, Long>> longCommitIntervalsMs() {
        return nodes.query(INTERVALS, BrokerCall.NONE)
                .map(found -> found.results().stream()
                        .flatMap(intervals -> intervals.byGroupMs().entrySet().stream())
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max)));
    }

    /** Returns the groups of stale alerts that no coordinator has, or whose topics have been deleted. */
    private Future<Set<String>> deletedGroups(List<Integer> brokers) {
        List<String> ids = ledger.current().alerts().values().stream()
                .map(AlertLedger.Entry::alert)
                .filter(alert -> Alerts.isStale(alert) && alert.containsKey("group"))
                .map(alert -> alert.getString("group"))
                .toList();
        return nodes.query(CONSUMING, new Groups(ids), ids.isEmpty() ? List.of() : brokers)
                .map(found -> ids.stream()
                        .filter(id -> found.unresponsive().isEmpty()
                                && !found.results().contains(id))
                        .collect(Collectors.toSet()));
    }

    /** Returns the current findings, with notices only about the topics that a user may describe. */
    Future<Findings> findings(Predicate<String> visibleTopic) {
        return observe().map(seen -> {
            MutedAlerts muted = muted();
            List<JsonObject> marked = ledger.current().complete(seen).stream()
                    .map(alert -> muted.mark(alert, seen.timeMs()))
                    .toList();
            Predicate<JsonObject> pending = Alerts::isPending;
            Predicate<JsonObject> notice = Alerts::isNotice;
            return new Findings(
                    seen.timeMs(),
                    marked.stream().filter(pending.or(notice).negate()).toList(),
                    marked.stream().filter(pending.and(notice.negate())).toList(),
                    SingleReplicaTopics.restrict(
                            MissingTopics.restrict(
                                    marked.stream().filter(notice).toList(), visibleTopic),
                            cluster.image(),
                            visibleTopic),
                    seen.unresponsive());
        });
    }

    /** Raised immediately, because a rolling restart cannot explain it. */
    private List<JsonObject> noQuorum() {
        QuorumStatus status = quorum.get();
        long now = clock.nowNanos();
        quorumLoss.observe(status.isLost() ? List.of(NO_QUORUM) : List.of(), now);
        if (!status.isLost()) {
            return List.of();
        }
        JsonObject alert = Alerts.of(NO_QUORUM, Alerts.CRITICAL, status.message())
                .put("unavailable_brokers", new JsonArray(status.unreachable()));
        return List.of(Alerts.withTimestamps(alert, quorumLoss.ageMs(NO_QUORUM, now), 0, nowMs.getAsLong()));
    }

    private List<JsonObject> unresponsiveAlerts(List<Integer> unanswered) {
        long now = clock.nowNanos();
        silence.observe(unanswered.stream().map(String::valueOf).toList(), now);
        return unanswered.stream()
                .map(node -> Alerts.withTimestamps(
                        Alerts.of(
                                        "broker_unresponsive",
                                        Alerts.CRITICAL,
                                        "Broker " + node + " does not respond to status requests.")
                                .put("broker", node),
                        silence.ageMs(String.valueOf(node), now),
                        afterMs,
                        nowMs.getAsLong()))
                .toList();
    }
}
