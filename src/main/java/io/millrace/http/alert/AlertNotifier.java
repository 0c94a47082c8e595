package io.millrace.http.alert;

import io.millrace.common.Backoff;
import io.millrace.common.Clock;
import io.millrace.common.text.SocketErrorMessages;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the configured receivers when alerts are raised and resolved. The controller does this for all brokers;
 * without a quorum, the survivor with the lowest node ID does.
 *
 * <p>Each notification is the difference from the state last delivered. Nothing is queued, and a receiver that was
 * unreachable later gets the then-current state. A new controller assumes that older alerts were already delivered.
 * Confined to one event loop.
 */
public final class AlertNotifier {
    private static final Logger log = LoggerFactory.getLogger(AlertNotifier.class);

    private static final long MAX_BACKOFF_MS = 300_000;

    private final Vertx vertx;
    private final Context context;
    private final AlertAggregator aggregator;
    private final AlertReceivers configured;
    private final ClusterView cluster;
    private final Clock clock;
    private final LongSupplier nowMs;
    private final BooleanSupplier isOurs;
    private final long intervalMs;

    private final LastKnownAlerts lastKnownAlerts = new LastKnownAlerts();

    private List<ReceiverState> receivers = List.of();
    private List<Object> settings = List.of();
    private long controllerSinceMs = -1;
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
            AlertReceivers configured,
            ClusterView cluster,
            Clock clock,
            LongSupplier nowMs,
            BooleanSupplier isOurs,
            long intervalMs) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.aggregator = aggregator;
        this.configured = configured;
        this.cluster = cluster;
        this.clock = clock;
        this.nowMs = nowMs;
        this.isOurs = isOurs;
        this.intervalMs = intervalMs;
    }

    /** A receiver and the alerts delivered to it. Confined to the same event loop. */
    private static final class ReceiverState {
        private final AlertReceiver receiver;
        private Map<String, JsonObject> delivered = new HashMap<>();
        private boolean sending;
        private long backoffMs;
        private long nextMs;

        ReceiverState(AlertReceiver receiver) {
            this.receiver = receiver;
        }
    }

    public void start() {
        configured.start();
        context.runOnContext(begin -> vertx.setPeriodic(intervalMs, tick -> check()));
    }

    private void check() {
        if (!isOurs.getAsBoolean() && !mustResolveQuorumLoss()) {
            controllerSinceMs = -1;
            replace(List.of());
            settings = List.of();
            return;
        }
        if (controllerSinceMs < 0) {
            controllerSinceMs = nowMs.getAsLong();
        }
        List<Object> wanted = configured.settings();
        if (!wanted.equals(settings)) {
            settings = wanted;
            replace(configured.open().stream().map(ReceiverState::new).toList());
        }
        if (receivers.isEmpty() || checking) {
            return;
        }
        checking = true;
        Future.succeededFuture().compose(begin -> aggregator.findings()).onComplete(found -> {
            checking = false;
            if (found.succeeded()) {
                Map<String, JsonObject> standing = new HashMap<>();
                found.result().alerts().forEach(alert -> standing.put(Alerts.key(alert), alert));
                Set<Integer> silent = new HashSet<>(cluster.image().brokers().keySet());
                silent.removeAll(found.result().responded());
                long now = clock.nowNanos();
                receivers.forEach(state ->
                        notifyReceiver(state, lastKnownAlerts.withLastKnown(state.delivered, standing, silent, now)));
            }
        });
    }

    /** The survivor that reported a lost quorum also reports its return, because the next controller never saw that alert. */
    private boolean mustResolveQuorumLoss() {
        return receivers.stream()
                .flatMap(state -> state.delivered.values().stream())
                .anyMatch(alert -> Alerts.kind(alert).equals(AlertAggregator.NO_QUORUM));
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

    private void notifyReceiver(ReceiverState state, Map<String, JsonObject> standing) {
        if (state.sending || nowMs.getAsLong() < state.nextMs) {
            return;
        }
        if (state.delivered.isEmpty()) { // Assume delivery of the alerts that the previous controller had time to send.
            standing.forEach((key, alert) -> {
                if (alert.getLong("raised_ms") != null
                        && alert.getLong("raised_ms") < controllerSinceMs - 2 * intervalMs) {
                    state.delivered.put(key, alert);
                }
            });
        }
        // A muted alert is not announced. If it was announced before, it stays firing until it really ends.
        Map<String, JsonObject> announced = new HashMap<>(standing);
        announced
                .entrySet()
                .removeIf(each -> Alerts.isMuted(each.getValue()) && !state.delivered.containsKey(each.getKey()));
        AlertNotification news = AlertNotification.diff(state.delivered, announced, nowMs.getAsLong());
        if (news.isEmpty()) {
            state.delivered = announced;
            return;
        }
        state.sending = true;
        state.receiver
                .send(news, cluster.image().clusterId())
                .onComplete(done -> context.runOnContext(back -> {
                    state.sending = false;
                    if (done.succeeded()) {
                        state.delivered = announced;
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
}
