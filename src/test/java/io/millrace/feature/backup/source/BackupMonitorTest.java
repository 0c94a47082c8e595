package io.millrace.feature.backup.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.testkit.ManualClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupMonitorTest {
    private final ManualClock clock = new ManualClock(1_700_000_000_000L);
    private final BrokerConfig config;

    BackupMonitorTest(@TempDir Path dir) {
        config = BrokerConfig.defaults().with("log.dirs", dir.toString());
    }

    @Test
    void aBrokerThatWasNeverBackedUpHasNoAlert() {
        BackupMonitor monitor = new BackupMonitor(config, clock);

        assertThat(monitor.timeMs()).isEmpty();
        assertThat(monitor.current()).isEmpty();
    }

    @Test
    void aDamagedFileDoesNotTurnTheAlertOff() throws Exception {
        Path file = Files.writeString(config.primaryLogDir().resolve(BackupMonitor.FILE), "damaged");
        Files.setLastModifiedTime(
                file, FileTime.fromMillis(clock.nowMs() - Duration.ofDays(2).toMillis()));

        assertThat(new BackupMonitor(config, clock).current()).hasSize(1);
    }

    @Test
    void theAlertSurvivesARestartAndEndsWithTheNextBackup() {
        new BackupMonitor(config, clock).onCompleted(clock.nowMs());
        clock.advanceMs(Duration.ofHours(26).toMillis());

        BackupMonitor restarted = new BackupMonitor(config, clock);

        assertThat(restarted.current()).isEmpty();
        clock.advanceMs(1);
        assertThat(restarted.current()).singleElement().satisfies(alert -> {
            assertThat(alert.kind()).isEqualTo("backup_overdue");
            assertThat(alert.message()).contains("1 day 2 h", "backup.max.age.ms");
        });
        assertThat(new BackupMonitor(config.with("backup.max.age.ms", "-1"), clock).current())
                .isEmpty();
        restarted.onCompleted(clock.nowMs());
        restarted.onCompleted(clock.nowMs() - Duration.ofDays(2).toMillis());
        assertThat(restarted.current()).isEmpty();
    }
}
