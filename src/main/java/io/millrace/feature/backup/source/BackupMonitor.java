package io.millrace.feature.backup.source;

import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.LastCompletion;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.text.Amounts;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LastBackup;
import io.millrace.http.alert.LocalAlert;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Reports the last backup, and raises an alert when it is too old. Any thread may read; one thread at a time may write. */
public final class BackupMonitor implements LastBackup, AlertSource, MetricsSource {
    static final String FILE = "millrace-last-backup";

    private final BrokerConfig config;
    private final Clock clock;
    private final LastCompletion last;

    /** Stands in for a time that cannot be read, so that damage to the file does not turn the alert off. 0 without a file. */
    private final long fileModifiedMs;

    public BackupMonitor(BrokerConfig config, Clock clock) {
        this.config = config;
        this.clock = clock;
        this.last = new LastCompletion(config.primaryLogDir().resolve(FILE));
        this.fileModifiedMs = config.primaryLogDir().resolve(FILE).toFile().lastModified();
    }

    /** Records the instant of a complete backup. Blocks on disk I/O. */
    void onCompleted(long timeMs) {
        // A slow backup can end after a newer one. A time in the future is from before the clock was set back.
        if (timeMs > last.completedMs() || (timeMs < last.completedMs() && last.completedMs() > clock.nowMs())) {
            last.onCompleted(timeMs);
        }
    }

    private long completedMs() {
        return last.completedMs() > 0 ? last.completedMs() : fileModifiedMs;
    }

    @Override
    public OptionalLong timeMs() {
        long timeMs = completedMs();
        return timeMs > 0 ? OptionalLong.of(timeMs) : OptionalLong.empty();
    }

    /** A time in the future is from before the clock was set back, and must not replace that of a later backup on other brokers. */
    OptionalLong pastTimeMs() {
        return last.completedMs() > 0 && last.completedMs() <= clock.nowMs()
                ? OptionalLong.of(last.completedMs())
                : OptionalLong.empty();
    }

    @Override
    public List<LocalAlert> current() {
        long maxAgeMs = config.housekeeping().backupMaxAgeMs();
        long ageMs = clock.nowMs() - completedMs();
        if (timeMs().isEmpty() || maxAgeMs < 0 || ageMs <= maxAgeMs) {
            return List.of();
        }
        String message = "The last backup of broker " + config.nodeId() + " is " + Amounts.duration(ageMs)
                + " old, and backup.max.age.ms allows " + Amounts.duration(maxAgeMs)
                + ". Run 'millrace backup DIRECTORY', and check the job that should have.";
        return List.of(new LocalAlert("backup_overdue", message, Map.of(), false));
    }

    @Override
    public void addTo(Exposition out) {
        out.gauge("millrace_backup_timestamp_seconds", "The instant of the last complete backup, or 0 if there is none")
                .sample(timeMs().orElse(0) / 1_000);
        out.gauge("millrace_backup_overdue", "1 if the last backup is older than backup.max.age.ms")
                .sample(current().size());
    }
}
