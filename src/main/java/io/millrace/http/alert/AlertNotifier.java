package io.millrace.http.alert;

import io.millrace.common.Backoff;
import io.millrace.common.Clock;
import io.millrace.common.text.SocketErrorMessages;
import io.millrace.metadata.ClusterView;
import io.millrace.monitoring.QuorumStatus;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the {@link AlertLedger}, and notifies the configured receivers of its changes. The controller does this for all brokers;
 * without a quorum, the survivor with the lowest node ID does.
 *
 * <p>Each notification is the difference from the state last delivered. Nothing is queued, and a receiver that was
 * unreachable later gets the then-current state. A new controller continues from the latest ledger of a majority.
 * Confined to one event loop.
 */
public final class AlertNotifier {
    private static final Logger log = LoggerFactory.getLogger(AlertNotifier.class);

    private static final long MAX_BACKOFF_MS = 300_000;

    /** Brokers of 1.0.0 have no ledger, so the wait for a majority of the copies is bounded. */
    private static final long MAX_TAKEOVER_MS = 30_000;

    private final Vertx vertx;
    private final Context context;
    private final AlertAggregator aggregator;
    private final LedgerReplica ledger;
    private final Supplier<QuorumStatus> quorum;
    private final AlertReceivers configured;
    private final ClusterView cluster;
    private final Clock clock;
    private final LongSupplier nowMs;
    private final BooleanSupplier isOurs;
    private final long intervalMs;

    private final ConditionAges steadiness = new ConditionAges();

    private List<ReceiverState> receivers = List.of();
    private List<Object> settings = List.of();
    private List<LedgerReplica.Copy> copies = List.of();
    private long takeoverEndMs;
    private boolean checking;

    /**
     * Creates the notifier.
     *
     * @param nowMs the wall clock
     * @param isOurs whether this broker is currently responsible: it is serving, and is the controller or reports in
     *     its place
     * @param intervalMs the interval between alert checks
     */
    public AlertNotifier(
            Vertx vertx,
            AlertAggregator aggregator,
            LedgerReplica ledger,
            Supplier<QuorumStatus> quorum,
            AlertReceivers configured,
            ClusterView cluster,
            Clock clock,
            LongSupplier nowMs,
            BooleanSupplier isOurs,
            long intervalMs) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.aggregator = aggregator;
        this.ledger = ledger;
        this.quorum = quorum;
        this.configured = configured;
        this.cluster = cluster;
        this.clock = clock;
        this.nowMs = nowMs;
        this.isOurs = isOurs;
        this.intervalMs = intervalMs;
        this.takeoverEndMs = clock.monotonicMs() + MAX_TAKEOVER_MS;
    }

    /** A receiver and its latest attempt. Confined to the same event loop. */
    private static final class ReceiverState {
        private final AlertReceiver receiver;
        private final String id;
        private boolean sending;
        private long backoffMs;
        private long nextMs;

        ReceiverState(AlertReceiver receiver, String id) {
            this.id = id;
            this.receiver = receiver;
        }
    }

    public void start() {
        configured.start();
        context.runOnContext(begin -> vertx.setPeriodic(intervalMs, tick -> check()));
    }

    private void check() {
        if (!isOurs.getAsBoolean()) {
            takeoverEndMs = clock.monotonicMs() + MAX_TAKEOVER_MS;
            steadiness.observe(List.of(), clock.nowNanos());
            replace(List.of());
            settings = List.of();
            return;
        }
        List<Object> wanted = configured.settings();
        if (!wanted.equals(settings)) {
            settings = wanted;
            replace(configured.open().stream()
                    .map(receiver -> new ReceiverState(receiver, configured.id(receiver)))
                    .toList());
        }
        if (checking) {
            return;
        }
        checking = true;
        Future<Observation> seen = Future.succeededFuture().compose(_ -> aggregator.observe());
        Future<List<LedgerReplica.Copy>> read = ledger.read(quorum.get().connected());
        Future<Map<String, Long>> intervalsMs = aggregator.longCommitIntervalsMs();
        Future.join(seen, read, intervalsMs).onComplete(done -> {
            checking = false;
            if (done.failed()) {
                log.warn("Failed to check the alerts. Retrying in {} ms.", intervalMs, done.cause());
            } else if (isOurs.getAsBoolean()) {
                copies = read.result();
                update(seen.result(), intervalsMs.result());
            }
        });
    }

    private void update(Observation seen, Map<String, Long> commitIntervalsMs) {
        if (2 * copies.size() > cluster.image().voters().size()) {
            takeoverEndMs = clock.monotonicMs();
        }
        if (seen.hasQuorum() && clock.monotonicMs() < takeoverEndMs) {
            return;
        }
        long now = clock.nowNanos();
        steadiness.observe(seen.watcherIds(ledger.current()), now);
        ToLongFunction<String> steadyMs = watchers -> steadiness.ageMs(watchers, now);
        AlertLedger next = ledger.current()
                .after(seen, steadyMs)
                .withCommitIntervals(commitIntervalsMs, seen.areCoordinatorsSettled(steadyMs))
                .withReceivers(receivers.stream().map(state -> state.id).collect(Collectors.toSet()));
        ledger.replace(next, seen.hasQuorum(), copies, seen.timeMs());
        receivers.forEach(this::notifyReceiver);
    }

    private void replace(List<ReceiverState> next) {
        receivers.forEach(state -> state.receiver.close());
        receivers = next;
    }

    /**
     * Sends a test notification to every receiver.
     *
     * @return the error for each receiver, or an empty string on success
     */
    Future<Map<String, String>> sendTest() {
        JsonObject alert = Alerts.of(
                AlertNotification.TEST,
                Alerts.WARNING,
                "This is a test alert, sent to verify that notifications are delivered.");
        AlertNotification news = new AlertNotification(
                List.of(Alerts.withTimestamps(alert, 0, 0, nowMs.getAsLong())),
                List.of(),
                List.of(),
                nowMs.getAsLong());
        Map<String, String> outcomes = new ConcurrentSkipListMap<>();
        List<Future<Void>> sent = configured.open().stream()
                .map(receiver -> receiver.send(news, cluster.image().clusterId())
                        .transform(done -> {
                            receiver.close();
                            outcomes.put(
                                    receiver.toString(),
                                    done.succeeded() ? "" : SocketErrorMessages.describe(done.cause()));
                            return Future.<Void>succeededFuture();
                        }))
                .toList();
        return Future.join(sent).map(all -> outcomes);
    }

    private void notifyReceiver(ReceiverState state) {
        if (state.sending || nowMs.getAsLong() < state.nextMs) {
            return;
        }
        Map<String, JsonObject> delivered = ledger.current().deliveredTo(state.id);
        Map<String, JsonObject> announced = new HashMap<>();
        MutedAlerts muted = aggregator.muted();
        ledger.current().alerts().forEach((key, entry) -> {
            JsonObject sent = delivered.get(key);
            JsonObject alert = muted.mark(
                    sent == null ? entry.alert() : AlertNotification.withLabelsOf(sent, entry.alert()),
                    nowMs.getAsLong());
            // A muted alert is not announced. If it was announced before, it stays firing until it really ends.
            if (sent != null || !Alerts.isMuted(alert)) {
                announced.put(key, alert);
            }
        });
        AlertNotification news = AlertNotification.diff(delivered, announced, nowMs.getAsLong());
        if (news.isEmpty()) {
            recordDelivery(state, announced);
            return;
        }
        state.sending = true;
        state.receiver
                .send(news, cluster.image().clusterId())
                .onComplete(done -> context.runOnContext(back -> {
                    state.sending = false;
                    if (done.succeeded()) {
                        recordDelivery(state, announced);
                        state.backoffMs = 0;
                    } else {
                        state.backoffMs = new Backoff(intervalMs, MAX_BACKOFF_MS).nextMs(state.backoffMs);
                        state.nextMs = nowMs.getAsLong() + state.backoffMs;
                        log.warn(
                                "Failed to send alerts to {}. Retrying in {} s: {}",
                                state.receiver,
                                state.backoffMs / 1_000,
                                SocketErrorMessages.describe(done.cause()));
                    }
                }));
    }

    private void recordDelivery(ReceiverState state, Map<String, JsonObject> announced) {
        AlertLedger next = ledger.current().withDelivered(state.id, announced);
        boolean changed = next.differsFrom(ledger.current());
        ledger.replace(next, !quorum.get().isLost(), changed ? copies : List.of(), nowMs.getAsLong());
    }
}
