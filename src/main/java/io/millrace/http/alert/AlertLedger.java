package io.millrace.http.alert;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The alerts that are firing in a cluster, and what each receiver has been sent. Immutable.
 *
 * <p>One rule ends an alert, whatever its source: all of its {@link Watchers} are running and none reports it, and either
 * the same watchers reported it before, or they have watched for long enough to have found it.
 *
 * @param version higher in a later ledger. It does not change without a quorum
 * @param alerts by {@link Alerts#key}
 * @param delivered by receiver, and then by {@link Alerts#key}
 * @param commitIntervalsMs of the groups that commit rarely, so that their next coordinator raises no alert between two commits
 */
record AlertLedger(
        String clusterId,
        long version,
        Map<String, Entry> alerts,
        Map<String, Map<String, JsonObject>> delivered,
        Map<String, Long> commitIntervalsMs) {

    /** A source reports from its latest check, so for this long after a move, a report may be the former watcher's. */
    static final long SETTLE_MS = 15_000;

    /** A restart resets the time that the watchers have been steady, so it could extend a longer wait without end. */
    private static final long MAX_STEADY_MS = 1_800_000;

    AlertLedger {
        alerts = Map.copyOf(alerts);
        delivered = Map.copyOf(delivered);
        commitIntervalsMs = Map.copyOf(commitIntervalsMs);
    }

    /**
     * A firing alert.
     *
     * @param alert the latest report, with the timestamps of the first
     * @param reportedBy the {@link Watchers#id} of those that have reported it; empty if the current ones have not
     * @param missingSinceMs the wall-clock time since which no broker reports it, or 0
     * @param provisional whether it was raised without a quorum, so that a later ledger may lack it
     */
    record Entry(JsonObject alert, String reportedBy, long missingSinceMs, boolean provisional) {}

    static AlertLedger empty(String clusterId) {
        return new AlertLedger(clusterId, 0, Map.of(), Map.of(), Map.of());
    }

    /**
     * Returns the ledger after a check of the cluster.
     *
     * @param steadyMs how long the watchers with an ID have been running, with the same partitions
     */
    AlertLedger after(Observation seen, ToLongFunction<String> steadyMs) {
        Map<String, Entry> next = new HashMap<>();
        Map<String, JsonObject> reported = seen.byKey();
        alerts.forEach((key, entry) -> Optional.ofNullable(reported.get(key))
                .map(report -> renew(entry, report, seen, steadyMs))
                .or(() -> hold(entry, seen, steadyMs))
                .ifPresent(kept -> next.put(key, kept)));
        reported.forEach((key, report) -> {
            if (!alerts.containsKey(key) && !Alerts.isPending(report) && !seen.isCatchingUp(report, steadyMs)) {
                String watchers = seen.watchers(report).map(Watchers::id).orElse("");
                next.put(key, new Entry(report, watchers, 0, !seen.hasQuorum()));
            }
        });
        return new AlertLedger(clusterId, version, next, delivered, commitIntervalsMs);
    }

    /** A pending report counts, because a new watcher does not know how long the condition has lasted. */
    private static Entry renew(Entry entry, JsonObject report, Observation seen, ToLongFunction<String> steadyMs) {
        String reportedBy = seen.watchers(report)
                .filter(now -> !now.canMove()
                        || now.id().equals(entry.reportedBy())
                        || steadyMs.applyAsLong(now.id()) >= SETTLE_MS)
                .map(Watchers::id)
                .orElse("");
        return new Entry(
                Alerts.continuing(report, entry.alert()), reportedBy, 0, entry.provisional() && !seen.hasQuorum());
    }

    private static Optional<Entry> hold(Entry entry, Observation seen, ToLongFunction<String> steadyMs) {
        long missingSinceMs = entry.missingSinceMs() == 0 ? seen.timeMs() : entry.missingSinceMs();
        boolean isGone = seen.watchers(entry.alert())
                .filter(now -> now.id().equals(entry.reportedBy())
                        || (steadyMs.applyAsLong(now.id()) >= Math.min(now.detectionMs(), MAX_STEADY_MS)
                                && Math.abs(seen.timeMs() - missingSinceMs) >= now.detectionMs()))
                .isPresent();
        return isGone
                ? Optional.empty()
                : Optional.of(new Entry(
                        Alerts.stale(entry.alert()), "", missingSinceMs, entry.provisional() && !seen.hasQuorum()));
    }

    /** Returns the reports as users see them: with the firing alerts that are not reported, or are pending again. */
    List<JsonObject> complete(Observation seen) {
        Map<String, JsonObject> reported = seen.byKey();
        List<JsonObject> all = new ArrayList<>();
        for (JsonObject report : seen.reports()) {
            String key = Alerts.key(report);
            Entry entry = alerts.get(key);
            if (entry != null && (!Alerts.isPending(report) || report.equals(reported.get(key)))) {
                all.add(Alerts.continuing(report, entry.alert()));
            } else if (!Alerts.isStale(report)) {
                all.add(report);
            }
        }
        new TreeMap<>(alerts).forEach((key, entry) -> {
            if (!reported.containsKey(key)) {
                hold(entry, seen, _ -> 0).ifPresent(held -> all.add(held.alert()));
            }
        });
        return all;
    }

    /** Returns the later of two ledgers, with the alerts that were raised in the other without a quorum. */
    AlertLedger merge(AlertLedger other) {
        if (other.version > version) {
            return other.merge(this);
        }
        Map<String, Entry> allAlerts = new HashMap<>(alerts);
        Map<String, Map<String, JsonObject>> allDelivered = new HashMap<>(delivered);
        other.alerts.forEach((key, entry) -> {
            if (entry.provisional() && allAlerts.putIfAbsent(key, entry) == null) {
                other.delivered.forEach((receiver, sent) -> {
                    Map<String, JsonObject> both = new HashMap<>(allDelivered.getOrDefault(receiver, Map.of()));
                    Optional.ofNullable(sent.get(key)).ifPresent(alert -> both.put(key, alert));
                    allDelivered.put(receiver, both);
                });
            }
        });
        return new AlertLedger(clusterId, version, allAlerts, allDelivered, commitIntervalsMs);
    }

    boolean isProvisional() {
        return alerts.values().stream().anyMatch(Entry::provisional);
    }

    Map<String, JsonObject> deliveredTo(String receiver) {
        return delivered.getOrDefault(receiver, Map.of());
    }

    AlertLedger withDelivered(String receiver, Map<String, JsonObject> sent) {
        Map<String, Map<String, JsonObject>> all = new HashMap<>(delivered);
        all.put(receiver, Map.copyOf(sent));
        all.values().removeIf(Map::isEmpty);
        return new AlertLedger(clusterId, version, alerts, all, commitIntervalsMs);
    }

    AlertLedger withReceivers(Set<String> configured) {
        Map<String, Map<String, JsonObject>> kept = new HashMap<>(delivered);
        kept.keySet().retainAll(configured);
        return new AlertLedger(clusterId, version, alerts, kept, commitIntervalsMs);
    }

    /** @param complete whether every coordinator has had the time to report, so that the other groups can be dropped */
    AlertLedger withCommitIntervals(Map<String, Long> reportedMs, boolean complete) {
        Map<String, Long> all = new HashMap<>(complete ? Map.of() : commitIntervalsMs);
        all.putAll(reportedMs);
        return new AlertLedger(clusterId, version, alerts, delivered, all);
    }

    /** The wall clock orders the ledgers of two controllers that each continued from the same one. */
    AlertLedger withNextVersion(long nowMs) {
        return new AlertLedger(clusterId, Math.max(version + 1, nowMs), alerts, delivered, commitIntervalsMs);
    }

    /** Returns whether the ledgers differ in more than the details of their alerts, which change with every check. */
    boolean differsFrom(AlertLedger other) {
        return !outline().equals(other.outline());
    }

    private Set<Object> outline() {
        record Firing(String key, String reportedBy, long missingSinceMs, boolean provisional) {}
        record Sent(String receiver, String key, boolean muted) {}
        Set<Object> outline = alerts.entrySet().stream()
                .map(each -> new Firing(
                        each.getKey(),
                        each.getValue().reportedBy(),
                        each.getValue().missingSinceMs(),
                        each.getValue().provisional()))
                .collect(Collectors.toCollection(HashSet::new));
        delivered.forEach((receiver, sent) ->
                sent.forEach((key, alert) -> outline.add(new Sent(receiver, key, Alerts.isMuted(alert)))));
        record Interval(String group, long magnitude) {}
        commitIntervalsMs.forEach((group, ms) -> outline.add(new Interval(group, Long.highestOneBit(ms))));
        return outline;
    }
}
