package io.millrace.http.alert;

import io.millrace.common.Clock;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.service.ConfigService;
import io.millrace.monitoring.QuorumStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Aggregates alerts from all brokers, each of which reports on its groups and disks. A condition that a restart could
 * explain is pending and not raised yet. Thread-safe because its state is.
 */
public final class AlertAggregator {
    static final String NO_QUORUM = "no_quorum";

    private static final BrokerCall<None, List<JsonObject>> HERE =
            BrokerCall.ofList("alerts", None.class, JsonObject.class);

    private final ClusterView cluster;
    private final Supplier<QuorumStatus> quorum;
    private final LocalAlertDetector localDetector;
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
            ConfigService configs,
            ScatterGather nodes,
            Clock clock,
            LongSupplier nowMs) {
        this.cluster = cluster;
        this.quorum = quorum;
        this.localDetector = localDetector;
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
                        .detect(afterMs)
                        .map(found -> found.stream().map(JsonObject.class::cast).toList()));
        vertx.setPeriodic(intervalMs, look -> {
            conditions.check(cluster.image(), quorum.get(), clock.nowNanos(), nowMs.getAsLong());
            localDetector.detect(afterMs);
            noQuorum();
        });
    }

    /**
     * All current findings, grouped by status. Immutable.
     *
     * @param responded the brokers that responded
     */
    record Findings(
            long timeMs,
            List<JsonObject> alerts,
            List<JsonObject> pending,
            List<JsonObject> notices,
            List<Integer> unresponsive,
            List<Integer> responded) {
        Findings {
            alerts = List.copyOf(alerts);
            pending = List.copyOf(pending);
            notices = List.copyOf(notices);
            unresponsive = List.copyOf(unresponsive);
            responded = List.copyOf(responded);
        }

        Findings withAlerts(List<JsonObject> changed) {
            return new Findings(timeMs, changed, pending, notices, unresponsive, responded);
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
        return MutedAlerts.of(configs.effective().alerts().muted())
                .of(Alerts.of(name, Alerts.NOTICE, ""), nowMs.getAsLong())
                .isPresent();
    }

    /** Returns the current findings. Muted alerts have {@code muted} and {@code muted_until_ms} set. */
    Future<Findings> findings() {
        return findings(topic -> true);
    }

    /** Like {@link #findings()}, with notices only about the topics that a user may describe. */
    Future<Findings> findings(Predicate<String> visibleTopic) {
        conditions.check(cluster.image(), quorum.get(), clock.nowNanos(), nowMs.getAsLong());
        List<Integer> asked = cluster.image().reachableBrokers().stream()
                .map(BrokerRegistration::nodeId)
                .toList();
        return nodes.query(HERE, BrokerCall.NONE, asked).map(answers -> {
            List<JsonObject> all = new ArrayList<>(noQuorum());
            all.addAll(conditions.found());
            all.addAll(answers.results());
            all.addAll(unresponsiveAlerts(answers.unresponsive()));
            MutedAlerts muted = MutedAlerts.of(configs.effective().alerts().muted());
            List<JsonObject> marked = all.stream()
                    .map(Alerts::named)
                    .map(alert -> muted.of(alert, nowMs.getAsLong())
                            .map(mute -> alert.copy()
                                    .put("muted", true)
                                    .put("muted_until_ms", mute.untilMs().orElse(null)))
                            .orElse(alert))
                    .toList();
            Predicate<JsonObject> pending = Alerts::isPending;
            Predicate<JsonObject> notice = Alerts::isNotice;
            return new Findings(
                    nowMs.getAsLong(),
                    marked.stream().filter(pending.or(notice).negate()).toList(),
                    marked.stream().filter(pending.and(notice.negate())).toList(),
                    SingleReplicaTopics.restrict(
                            MissingTopics.restrict(
                                    marked.stream().filter(notice).toList(), visibleTopic),
                            cluster.image(),
                            visibleTopic),
                    answers.unresponsive(),
                    asked.stream()
                            .filter(node -> !answers.unresponsive().contains(node))
                            .toList());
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
