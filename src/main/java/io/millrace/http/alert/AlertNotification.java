package io.millrace.http.alert;

import io.millrace.common.text.Amounts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The alerts raised and resolved since the last notification. Immutable.
 *
 * @param ongoing the alerts that were delivered earlier and are still active
 * @param timeMs when the change was detected
 */
record AlertNotification(List<JsonObject> raised, List<JsonObject> ongoing, List<JsonObject> resolved, long timeMs) {
    static final String TEST = "test";
    /** Alertmanager's end time for an alert that is firing. */
    private static final String NO_END = "0001-01-01T00:00:00Z";

    private static final List<String> LABELS = Stream.of(Alerts.SUBJECTS, List.of("broker"), Alerts.PARTS)
            .flatMap(List::stream)
            .toList();

    AlertNotification {
        raised = List.copyOf(raised);
        ongoing = List.copyOf(ongoing);
        resolved = List.copyOf(resolved);
    }

    /** Returns the difference between {@code now} and the delivered alerts, both keyed by {@link Alerts#key}. An alert whose mute has ended is raised again. */
    static AlertNotification diff(Map<String, JsonObject> delivered, Map<String, JsonObject> now, long timeMs) {
        Predicate<String> isRaised = key -> !delivered.containsKey(key)
                || (Alerts.isMuted(delivered.get(key)) && !Alerts.isMuted(Objects.requireNonNull(now.get(key))));
        return new AlertNotification(
                select(now, isRaised),
                select(now, isRaised.negate()),
                select(delivered, key -> !now.containsKey(key)),
                timeMs);
    }

    /** Returns an alert with the labels that it was first sent with, because receivers identify it by them. */
    static JsonObject withLabelsOf(JsonObject sent, JsonObject alert) {
        JsonObject same = alert.copy();
        LABELS.forEach(same::remove);
        LABELS.stream().filter(sent::containsKey).forEach(label -> same.put(label, sent.getValue(label)));
        return same;
    }

    private static List<JsonObject> select(Map<String, JsonObject> alerts, Predicate<String> byKey) {
        return alerts.keySet().stream().filter(byKey).sorted().map(alerts::get).toList();
    }

    boolean isEmpty() {
        return raised.isEmpty() && resolved.isEmpty();
    }

    /** For example {@code 2 alerts raised, 1 resolved}. */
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

    /**
     * Returns the Alertmanager webhook payload, version 4, with a {@code text} field for chat services. A cluster's alerts
     * form one group, which fires until the last one is resolved. A test has its own group, so it changes no incident.
     */
    JsonObject toJson(String clusterId) {
        List<JsonObject> alerts = new ArrayList<>();
        raised.forEach(alert -> alerts.add(toJson(alert, "firing", clusterId)));
        ongoing.forEach(alert -> alerts.add(toJson(alert, "firing", clusterId)));
        resolved.forEach(alert -> alerts.add(toJson(alert, "resolved", clusterId)));
        boolean isTest = raised.stream().map(Alerts::kind).anyMatch(TEST::equals);
        JsonObject groupLabels = new JsonObject().put("cluster", clusterId);
        return new JsonObject()
                .put("version", "4")
                .put("receiver", "millrace")
                .put("status", raised.isEmpty() && ongoing.isEmpty() ? "resolved" : "firing")
                .put("groupKey", isTest ? clusterId + "/" + TEST : clusterId)
                .put("groupLabels", isTest ? groupLabels.put("alertname", TEST) : groupLabels)
                .put("commonLabels", common(alerts, "labels"))
                .put("commonAnnotations", common(alerts, "annotations"))
                .put("externalURL", "")
                .put("truncatedAlerts", 0)
                .put("text", "Millrace: " + title() + "\n" + text())
                .put("alerts", new JsonArray(alerts));
    }

    /** Returns the entries of a field that all alerts share. */
    private static JsonObject common(List<JsonObject> alerts, String field) {
        JsonObject shared = alerts.get(0).getJsonObject(field).copy();
        alerts.forEach(alert -> shared.getMap()
                .entrySet()
                .retainAll(alert.getJsonObject(field).getMap().entrySet()));
        return shared;
    }

    private JsonObject toJson(JsonObject alert, String status, String clusterId) {
        JsonObject labels = new JsonObject()
                .put("alertname", Alerts.kind(alert))
                .put("name", Alerts.kind(alert))
                .put("severity", alert.getString("severity"))
                .put("cluster", clusterId);
        for (String label : LABELS) {
            if (alert.getValue(label) != null) {
                labels.put(label, String.valueOf(alert.getValue(label)));
            }
        }
        return new JsonObject()
                .put("status", status)
                .put("labels", labels)
                .put("annotations", new JsonObject().put("summary", alert.getString("message")))
                .put(
                        "startsAt",
                        Instant.ofEpochMilli(Objects.requireNonNullElse(alert.getLong("raised_ms"), timeMs))
                                .toString())
                .put(
                        "endsAt",
                        status.equals("firing")
                                ? NO_END
                                : Instant.ofEpochMilli(timeMs).toString())
                .put("generatorURL", "")
                .put("fingerprint", Integer.toHexString(Alerts.key(alert).hashCode()));
    }
}
