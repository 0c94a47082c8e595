package io.millrace.http.alert;

import io.millrace.common.text.Amounts;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The JSON representation of alerts, for brokers and users. The fields are {@code alert}, {@code severity}, {@code
 * message}, {@code since_ms} (when the condition began) and {@code raised_ms} (when the alert was raised). If known,
 * there are also {@code group}, {@code broker}, {@code link} and {@code unavailable_brokers} (the brokers whose return would
 * resolve it). Stateless.
 */
final class Alerts {
    static final String CRITICAL = "critical";
    static final String WARNING = "warning";
    /** The severity of a configured state that nevertheless deserves attention. */
    static final String NOTICE = "notice";

    /** The name of this field between brokers. The API calls it {@code pending}. */
    private static final String PENDING = "young";

    private static final String STALE = "stale";

    /** The fields that name what an alert is about, other than a broker. */
    static final List<String> SUBJECTS = List.of("group", "topic", "table", "link");

    /** The fields that distinguish the alerts of one broker. */
    static final List<String> PARTS = List.of("path", "port");

    private static final int MAX_LISTED_NAMES = 3;

    private Alerts() {}

    static JsonObject of(String kind, String severity, String message) {
        return new JsonObject().put("alert", kind).put("severity", severity).put("message", message);
    }

    /** Adds the timestamps. The alert is pending until it has lasted for {@code afterMs}. */
    static JsonObject withTimestamps(JsonObject alert, long ageMs, long afterMs, long nowMs) {
        long sinceMs = nowMs - ageMs;
        alert.put("since_ms", sinceMs).put("raised_ms", sinceMs + afterMs);
        return ageMs < afterMs ? alert.put(PENDING, true) : alert;
    }

    /** Lists a few of the names, with internal topics last, and counts the rest. */
    static String summarizeNames(List<String> names) {
        int more = names.size() - MAX_LISTED_NAMES;
        return names.stream()
                        .sorted(Comparator.comparing(name -> name.startsWith("_")))
                        .limit(MAX_LISTED_NAMES)
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + Amounts.count(more) + " more" : "");
    }

    static boolean isPending(JsonObject alert) {
        return alert.getBoolean(PENDING, false);
    }

    /** Returns a copy that shows the last known state. */
    static JsonObject stale(JsonObject alert) {
        return alert.copy().put(STALE, true);
    }

    static boolean isStale(JsonObject alert) {
        return alert.getBoolean(STALE, false);
    }

    /** Returns a report that keeps an alert firing, but cannot raise it. */
    static JsonObject undecided(JsonObject alert) {
        return stale(alert).put(PENDING, true);
    }

    /** Returns a report as the continuation of an alert that was raised earlier, possibly by another broker. */
    static JsonObject continuing(JsonObject report, JsonObject raised) {
        JsonObject alert =
                report.copy().put("since_ms", raised.getLong("since_ms")).put("raised_ms", raised.getLong("raised_ms"));
        alert.remove(PENDING);
        return alert;
    }

    static boolean isMuted(JsonObject alert) {
        return alert.getBoolean("muted", false);
    }

    static boolean isNotice(JsonObject alert) {
        return NOTICE.equals(alert.getString("severity"));
    }

    static String kind(JsonObject alert) {
        return alert.getString("alert");
    }

    /** Returns a copy of an alert with its name in both fields of the API. */
    static JsonObject named(JsonObject alert) {
        return alert.copy().put("name", kind(alert));
    }

    /** Returns whether the alert is about its broker. Other alerts only name the broker that currently reports them. */
    static boolean isOfBroker(JsonObject alert) {
        return alert.containsKey("broker")
                && SUBJECTS.stream().noneMatch(alert::containsKey)
                && !AlertKinds.followsLeaders(kind(alert));
    }

    /** Returns the alert's group, topic, table, link or broker, or an empty string for a cluster-wide alert. */
    static String subject(JsonObject alert) {
        return first(alert, SUBJECTS)
                .orElseGet(() -> isOfBroker(alert) ? String.valueOf(alert.getValue("broker")) : "");
    }

    /** Returns the alert's identity, which is the same whichever broker reports it. */
    static String key(JsonObject alert) {
        // The alert of a DLQ names a group only while no other group uses that DLQ.
        boolean isOfTopic = alert.containsKey("topic") && kind(alert).equals("failed_jobs");
        return kind(alert) + ":" + (isOfTopic ? alert.getString("topic") : subject(alert))
                + first(alert, PARTS).map(part -> ":" + part).orElse("");
    }

    private static Optional<String> first(JsonObject alert, List<String> fields) {
        return fields.stream().filter(alert::containsKey).findFirst().map(alert::getString);
    }
}
