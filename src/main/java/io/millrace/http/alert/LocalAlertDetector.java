package io.millrace.http.alert;

import io.millrace.common.Clock;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.coordinator.group.monitor.GroupAlert;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.http.HealthCheck;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.monitoring.DiskForecast;
import io.millrace.monitoring.LocalReplicas;
import io.millrace.monitoring.NodeHistory;
import io.millrace.partition.disk.DiskHeadroom;
import io.millrace.partition.disk.LowDiskSpaceState;
import io.millrace.partition.logdir.LogDirService;
import io.millrace.partition.logdir.LogDirService.LogDirDescription;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Detects alerts local to this broker: its disks, the groups it coordinates, its remaining health checks, and
 * what the features report. Thread-safe because its state is.
 */
public final class LocalAlertDetector {
    private static final double HOUR_MS = 3_600_000;
    private static final double SOON_HOURS = 24;
    private static final long MB = 1 << 20;
    private static final double LITTLE_LEFT = 0.05;
    /** Health checks that are already covered by a dedicated local or cluster-wide alert. */
    private static final List<String> COVERED_BY_OTHER_ALERTS = List.of("log dir", "registration");
    /** Health checks that pass but raise a notice, and the name of the alert. */
    private static final Map<String, String> NOTICES =
            Map.of("login", "open_to_clients", "cluster", "open_to_nodes", "issuer", "identity_provider_error");
    /** Health checks that pass but raise a warning, and the name of the alert. */
    private static final Map<String, String> WARNINGS =
            Map.of(HealthCheck.HEAP, "heap_nearly_full", HealthCheck.HEAP_LIMIT, "heap_limit_reached");

    private final GroupDiagnostics groups;
    private final List<AlertSource> sources;
    private final LogDirService logDirs;
    private final NodeHistory history;
    private final LocalReplicas replicas;
    private final LowDiskSpaceState reserve;
    private final Supplier<List<HealthCheck>> health;
    private final Clock clock;
    private final LongSupplier nowMs;
    private final int nodeId;
    private final ConditionAges conditionAges = new ConditionAges();

    /**
     * Creates the detector.
     *
     * @param nowMs the wall clock
     */
    public LocalAlertDetector(
            GroupDiagnostics groups,
            List<AlertSource> sources,
            LogDirService logDirs,
            BrokerDiagnostics insight,
            LowDiskSpaceState reserve,
            Supplier<List<HealthCheck>> health,
            Clock clock,
            LongSupplier nowMs,
            int nodeId) {
        this.groups = groups;
        this.sources = List.copyOf(sources);
        this.logDirs = logDirs;
        this.history = insight.history();
        this.replicas = insight.replicas();
        this.reserve = reserve;
        this.health = health;
        this.clock = clock;
        this.nowMs = nowMs;
        this.nodeId = nodeId;
    }

    /**
     * Returns the current conditions with their timestamps. Must be called periodically, or conditions are dated from
     * the first request that sees them.
     *
     * @param afterMs how long the broker may be unhealthy before an alert is raised
     * @param firing the alerts of the cluster, of which a group's new coordinator takes over those that it cannot judge yet
     */
    Future<JsonArray> detect(long afterMs, AlertLedger firing) {
        groups.inherit(
                firing.alerts().values().stream()
                        .map(AlertLedger.Entry::alert)
                        .flatMap(alert -> GroupAlert.Kind.ofLabel(Alerts.kind(alert)).stream()
                                .map(kind -> new GroupAlert(
                                        kind,
                                        Alerts.subject(alert),
                                        alert.getString("message"),
                                        alert.getLong("raised_ms"))))
                        .toList(),
                firing.commitIntervalsMs());
        return logDirs.describeDisks().map(directories -> {
            List<JsonObject> found = new ArrayList<>();
            List<LocalAlert> reported = sources.stream()
                    .flatMap(source -> source.current().stream())
                    .toList();
            reported.stream().filter(alert -> !alert.isFailure()).forEach(alert -> found.add(alert.toJson()));
            for (int index = 0; index < directories.size(); index++) {
                LogDirDescription directory = directories.get(index);
                diskAlert(directory, index).ifPresent(found::add);
                reserve.of(directory.path())
                        .map(low ->
                                diskSpaceAlert(low).put("path", directory.path().toString()))
                        .ifPresent(found::add);
            }
            for (HealthCheck check : health.get()) {
                String kind = WARNINGS.get(check.name());
                if (kind != null) {
                    found.add(Alerts.of(
                            kind,
                            Alerts.WARNING,
                            "Broker " + nodeId + " is " + EmbeddedMessage.asSentence(check.detail())));
                }
            }
            List<JsonObject> unwell = healthAlerts();
            reported.stream().filter(LocalAlert::isFailure).forEach(alert -> unwell.add(alert.toJson()));
            corruptionAlert().ifPresent(unwell::add);
            conflictAlert().ifPresent(unwell::add);
            found.addAll(unwell);
            long now = clock.nowNanos();
            conditionAges.observe(found.stream().map(LocalAlertDetector::name).toList(), now);
            found.forEach(alert -> Alerts.withTimestamps(
                    alert,
                    conditionAges.ageMs(name(alert), now),
                    unwell.contains(alert) && !Alerts.isNotice(alert) ? afterMs : 0,
                    nowMs.getAsLong()));
            groups.alerts().forEach(alert -> found.add(toJson(alert)));
            groups.undecidedAlerts().forEach(alert -> found.add(Alerts.undecided(toJson(alert))));
            JsonArray all = new JsonArray();
            found.forEach(alert -> all.add(alert.put("broker", nodeId)));
            return all;
        });
    }

    Map<String, Long> longCommitIntervalsMs() {
        return groups.longCommitIntervalsMs();
    }

    /** Returns whether this broker coordinates a group, and the group has a topic. */
    boolean hasTopics(String groupId) {
        return Optional.ofNullable(groups.summaries().get(groupId))
                .flatMap(group -> group.topics().findAny())
                .isPresent();
    }

    private static JsonObject toJson(GroupAlert alert) {
        return Alerts.of(alert.kind().label(), Alerts.WARNING, alert.message())
                .put("group", alert.groupId())
                .put("since_ms", alert.raisedMs())
                .put("raised_ms", alert.raisedMs());
    }

    /** Returns an identity that is stable while the condition lasts. */
    private static String name(JsonObject alert) {
        JsonObject identity = alert.copy();
        identity.remove("severity");
        identity.remove("message");
        return identity.encode();
    }

    private List<JsonObject> healthAlerts() {
        List<JsonObject> found = new ArrayList<>();
        for (HealthCheck check : health.get()) {
            String notice = NOTICES.get(check.name());
            if (!check.healthy() && !COVERED_BY_OTHER_ALERTS.contains(check.name())) {
                found.add(Alerts.of(
                        "broker_unhealthy",
                        Alerts.CRITICAL,
                        "Broker " + nodeId + " is not ready: " + check.name() + " " + check.detail() + "."));
            } else if (check.healthy() && notice != null) {
                String verb = check.name().equals("issuer") ? " reports an identity provider error: " : " is ";
                found.add(Alerts.of(
                        notice, Alerts.NOTICE, "Broker " + nodeId + verb + EmbeddedMessage.asSentence(check.detail())));
            }
        }
        return found;
    }

    /** If other replicas are in sync, corruption is repaired before the alert is raised. */
    private Optional<JsonObject> corruptionAlert() {
        SortedMap<String, String> damaged = replicas.corruptPartitions();
        if (damaged.isEmpty()) {
            return Optional.empty();
        }
        var first = damaged.entrySet().iterator().next();
        return Optional.of(Alerts.of(
                "corrupt_records",
                Alerts.CRITICAL,
                "Broker %s has corrupt records in %s. In %s %s"
                        .formatted(
                                nodeId,
                                Alerts.summarizeNames(List.copyOf(damaged.keySet())),
                                first.getKey(),
                                first.getValue())));
    }

    private Optional<JsonObject> conflictAlert() {
        SortedMap<String, String> conflicts = replicas.leaderConflicts();
        return conflicts.values().stream()
                .findFirst()
                .map(first -> Alerts.of(
                        "leader_missing_records",
                        Alerts.CRITICAL,
                        "Replication has stopped for %s. %s."
                                .formatted(Alerts.summarizeNames(List.copyOf(conflicts.keySet())), first)));
    }

    private Optional<JsonObject> diskAlert(LogDirDescription directory, int index) {
        String place = "Log directory " + directory.path() + " on broker " + nodeId;
        boolean full = directory.usableBytes() >= 0 && directory.usableBytes() < MB;
        List<String> unwritable = replicas.unwritable(directory.path(), full);
        Optional<JsonObject> found;
        if (directory.offlineReason().isPresent()) {
            found = Optional.of(Alerts.of(
                    "log_dir_offline",
                    Alerts.CRITICAL,
                    place + " is offline: " + directory.offlineReason().get()));
        } else if (directory.usableBytes() < directory.totalBytes() * LITTLE_LEFT) {
            found = Optional.of(Alerts.of(
                    "disk_nearly_full",
                    Alerts.CRITICAL,
                    place
                            + (full
                                    ? " is full"
                                    : " has only " + Amounts.count(directory.usableBytes() / MB) + " MB free")
                            + (unwritable.isEmpty() ? "." : ". " + cannotBeWritten(unwritable))));
        } else if (!unwritable.isEmpty()) {
            found = Optional.of(Alerts.of(
                    "log_dir_failing",
                    Alerts.CRITICAL,
                    place + " has write errors. " + cannotBeWritten(unwritable)
                            + " See the broker log for the cause."));
        } else {
            OptionalDouble hours = DiskForecast.hoursLeft(history, index, directory.usableBytes());
            found = hours.isPresent() && hours.getAsDouble() < SOON_HOURS
                    ? Optional.of(Alerts.of(
                            "disk_full_soon",
                            Alerts.WARNING,
                            place + " will be full in " + Amounts.duration((long) (hours.getAsDouble() * HOUR_MS))
                                    + " at the current rate."))
                    : Optional.empty();
        }
        return found.map(alert -> alert.put("path", directory.path().toString()));
    }

    private static String cannotBeWritten(List<String> partitions) {
        return Amounts.count(partitions.size(), "partition") + " cannot be written: "
                + Alerts.summarizeNames(partitions) + ".";
    }

    private static JsonObject diskSpaceAlert(DiskHeadroom room) {
        return room.rejectsWrites()
                ? Alerts.of("disk_rejects_producers", Alerts.CRITICAL, room.describe())
                : Alerts.of("disk_throttles_producers", Alerts.WARNING, room.describe());
    }
}
