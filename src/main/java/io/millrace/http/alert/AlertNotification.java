package io.millrace.http.alert;

import io.millrace.common.text.Amounts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The alerts raised and resolved since the last notification. Immutable. */
record AlertNotification(List<JsonObject> raised, List<JsonObject> resolved) {
    AlertNotification {
        raised = List.copyOf(raised);
        resolved = List.copyOf(resolved);
    }

    /** Returns the difference between {@code now} and the delivered alerts, both keyed by {@link Alerts#key}. */
    static AlertNotification diff(Map<String, JsonObject> told, Map<String, JsonObject> now) {
        Map<String, JsonObject> raised = new HashMap<>(now);
        raised.keySet().removeAll(told.keySet());
        Map<String, JsonObject> over = new HashMap<>(told);
        over.keySet().removeAll(now.keySet());
        return new AlertNotification(List.copyOf(raised.values()), List.copyOf(over.values()));
    }

    boolean isEmpty() {
        return raised.isEmpty() && resolved.isEmpty();
    }

    /** For example {@code 2 alerts raised, 1 over}. */
    String title() {
        List<String> parts = new ArrayList<>();
        if (!raised.isEmpty()) {
            parts.add(Amounts.count(raised.size(), "alert") + " raised");
        }
        if (!resolved.isEmpty()) {
            parts.add(
                    parts.isEmpty()
                            ? Amounts.count(resolved.size(), "alert") + " resolved"
                            : Amounts.count(resolved.size()) + " resolved");
        }
        return String.join(", ", parts);
    }

    /** Returns one line per alert. */
    String text() {
        StringBuilder text = new StringBuilder();
        raised.forEach(alert -> text.append(alert.getString("severity"))
                .append(": ")
                .append(alert.getString("message"))
                .append('\n'));
        resolved.forEach(alert ->
                text.append("resolved: ").append(alert.getString("message")).append('\n'));
        return text.toString();
    }

    /** Returns the Alertmanager webhook payload, version 4, with a {@code text} field for chat services. */
    JsonObject toJson(String clusterId) {
        JsonArray alerts = new JsonArray();
        raised.forEach(alert -> alerts.add(toJson(alert, "firing", clusterId)));
        resolved.forEach(alert -> alerts.add(toJson(alert, "resolved", clusterId)));
        return new JsonObject()
                .put("version", "4")
                .put("receiver", "millrace")
                .put("status", raised.isEmpty() ? "resolved" : "firing")
                .put("groupKey", clusterId)
                .put("text", "Millrace: " + title() + "\n" + text())
                .put("alerts", alerts);
    }

    private static JsonObject toJson(JsonObject alert, String status, String clusterId) {
        JsonObject labels = new JsonObject()
                .put("alertname", Alerts.kind(alert))
                .put("name", Alerts.name(alert))
                .put("severity", alert.getString("severity"))
                .put("cluster", clusterId);
        for (String label : List.of("group", "broker")) {
            if (alert.getValue(label) != null) {
                labels.put(label, String.valueOf(alert.getValue(label)));
            }
        }
        JsonObject json = new JsonObject()
                .put("status", status)
                .put("labels", labels)
                .put("annotations", new JsonObject().put("summary", alert.getString("message")))
                .put("fingerprint", Integer.toHexString(Alerts.key(alert).hashCode()));
        return alert.getLong("raised_ms") == null
                ? json
                : json.put(
                        "startsAt",
                        Instant.ofEpochMilli(alert.getLong("raised_ms")).toString());
    }
}
