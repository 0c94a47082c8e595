package io.millrace.server.bootstrap;

import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Clock;
import io.millrace.common.TopicPartition;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import io.millrace.log.directory.LogManager;
import io.millrace.log.file.SetAsideLog;
import io.millrace.metadata.ClusterImage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Raises alerts for the logs that this broker has lost, cannot open or has set aside. Thread-safe because it has no mutable state. */
final class StorageAlerts implements AlertSource {
    /** Nothing ends a loss, so its alert lasts this long. */
    private static final long LOSS_ALERT_MS = Duration.ofDays(1).toMillis();

    private final int nodeId;
    private final LogManager logs;
    private final Supplier<ClusterImage> image;
    private final LostLogs lost;
    private final List<TopicPartition> withLoss;
    private final Clock clock;
    private final long startMs;

    /** @param withLoss the partitions that continue although the startup has found records missing */
    StorageAlerts(
            int nodeId,
            LogManager logs,
            Supplier<ClusterImage> image,
            LostLogs lost,
            List<TopicPartition> withLoss,
            Clock clock) {
        this.nodeId = nodeId;
        this.logs = logs;
        this.image = image;
        this.lost = lost;
        this.withLoss = List.copyOf(withLoss);
        this.clock = clock;
        this.startMs = clock.monotonicMs();
    }

    @Override
    public List<LocalAlert> current() {
        return Stream.of(missing(), unreadable(), recordsLost(), setAside())
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<LocalAlert> missing() {
        return lost.in(image.get())
                .error()
                .map(error -> new LocalAlert("log_missing", "Broker " + nodeId + ": " + error + ".", Map.of(), false));
    }

    private Optional<LocalAlert> unreadable() {
        return warning(
                "log_unreadable",
                logs.unreadable(),
                "cannot open its logs of",
                ". The broker log names the files. Repair them, or move the partition directories away, and restart the broker.");
    }

    private Optional<LocalAlert> recordsLost() {
        return warning(
                "records_lost",
                clock.monotonicMs() - startMs < LOSS_ALERT_MS ? withLoss : List.of(),
                "has started with incomplete or outdated logs of",
                ", and no other replica was in sync. They continue with the remaining records, and may reuse offsets. See the broker log.");
    }

    private Optional<LocalAlert> setAside() {
        List<SetAsideLog> all = logs.setAsideLogs();
        return all.stream()
                .findFirst()
                .flatMap(
                        first -> warning(
                                "log_set_aside",
                                all.stream().map(SetAsideLog::topicPartition).toList(),
                                "has set aside records of",
                                ", and neither serves nor deletes them. " + first.directory()
                                        + " was set aside because " + first.reason()
                                        + ". Recover the records with 'millrace log-dir recover', or remove the directories whose names end in -stray. See 'Logs that are set aside' in docs/reference/protection.md."));
    }

    /** Returns an alert whose message has the names of the partitions between two texts; empty if there are none. */
    private Optional<LocalAlert> warning(
            String kind, Collection<TopicPartition> partitions, String before, String after) {
        List<String> names = partitions.stream()
                .map(TopicPartition::toString)
                .distinct()
                .sorted(LostLogs.INTERNAL_LAST)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new LocalAlert(
                        kind,
                        "Broker " + nodeId + " " + before + " " + DisplayFormat.names(names) + after,
                        Map.of(),
                        false));
    }
}
