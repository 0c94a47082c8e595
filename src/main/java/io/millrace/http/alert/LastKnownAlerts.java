package io.millrace.http.alert;

import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Retains the last known alerts of unreachable brokers. Stopping a broker does not resolve its full disk, and a group's
 * new coordinator needs time to detect the same condition. Thread-safe because its state is.
 */
final class LastKnownAlerts {
    /** More than a new coordinator needs to raise an alert. */
    private static final long COORDINATOR_MS = 300_000;

    private final ConditionAges silence = new ConditionAges();

    /**
     * Returns the active alerts plus the last known alerts of unresponsive brokers.
     *
     * @param told the alerts already delivered, by {@link Alerts#key}
     * @param now the current alerts, with the same keys
     * @param silent the brokers that did not respond
     */
    Map<String, JsonObject> withLastKnown(
            Map<String, JsonObject> told, Map<String, JsonObject> now, Collection<Integer> silent, long nowNanos) {
        silence.observe(silent.stream().map(String::valueOf).toList(), nowNanos);
        Map<String, JsonObject> all = new HashMap<>(now);
        told.forEach((key, alert) -> {
            Integer broker = alert.getInteger("broker");
            boolean ofItself = !alert.containsKey("group") && !alert.containsKey("link") && !alert.containsKey("table");
            if (broker != null
                    && silent.contains(broker)
                    && (ofItself || silence.ageMs(String.valueOf(broker), nowNanos) < COORDINATOR_MS)) {
                all.putIfAbsent(key, alert);
            }
        });
        return all;
    }
}
