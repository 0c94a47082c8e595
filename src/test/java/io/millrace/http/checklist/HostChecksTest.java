package io.millrace.http.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostChecksTest {
    private static final String MOUNTS = """
            /dev/a / ext4 rw,data=ordered 0 0
            /dev/b /data ext4 rw,nobarrier 0 0
            tmpfs /data/two\\040words tmpfs rw 0 0
            /dev/c /mnt ext4 rw,data=writeback 0 0
            /dev/d /mnt xfs rw,noatime 0 0
            """;

    private static BrokerFacts broker(List<BrokerFacts.Disk> disks, long maxFiles, long lastBackupMs) {
        return new BrokerFacts(
                1, "1.0", Map.of("log.dirs", "/data"), List.of(), false, disks, 100, maxFiles, lastBackupMs, 0);
    }

    private static List<String> names(Section section) {
        return section.finish(name -> false).findings().stream()
                .map(Checklist.Finding::name)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "/database, 24999, '', ''",
        "/database, 25000, '', slow_fsync",
        "/database, 0, timeout, fsync_failed",
        "/data, 100, '', unsafe_mount_option",
        "/data/two words/logs, 100, '', log_dir_in_memory",
        "/mnt/logs, 100, '', ''"
    })
    void judgesADiskByItsFsyncAndItsMount(String path, long micros, String error, String expected) {
        BrokerFacts.Disk disk = new BrokerFacts.Disk(path, DiskInspector.mountOf(path, MOUNTS), micros, error);

        assertThat(String.join(",", names(HostChecks.disks(List.of(broker(List.of(disk), -1, 0))))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"9999, 0, 1", "10000, 5000, 0", "10000, 5001, 1", "-1, 5001, 0"})
    void needsMoreFilesForMoreReplicas(long limit, long replicas, int findings) {
        assertThat(names(HostChecks.openFiles(List.of(broker(List.of(), limit, 0)), id -> replicas)))
                .hasSize(findings);
    }

    @Test
    void blamesTheOneWrongClockButNotASlowResponse() {
        List<HostChecks.Time> times =
                List.of(new HostChecks.Time(1, 7_000), new HostChecks.Time(2, 10_000), new HostChecks.Time(3, 10_005));

        assertThat(HostChecks.clocks(times, 10).finish(name -> false).findings())
                .singleElement()
                .satisfies(found -> assertThat(found.reason()).contains("clock of broker 1", "behind"));
        assertThat(names(HostChecks.clocks(times, 3_000))).isEmpty();
    }

    @Test
    void requiresABackupOnlyOfASingleBroker() {
        List<BrokerFacts> without = List.of(broker(List.of(), -1, 0));
        List<BrokerFacts> with = List.of(broker(List.of(), -1, 1));

        assertThat(names(HostChecks.backup(without, true, List.of(), 2))).containsExactly("no_backup");
        assertThat(names(HostChecks.backup(with, true, List.of("orders"), 2))).isEmpty();
        Checklist.Check ofCluster =
                HostChecks.backup(without, false, List.of(), 2).finish(name -> false);
        assertThat(ofCluster.findings()).isEmpty();
        assertThat(ofCluster.complete()).isFalse();
    }

    @Test
    void remoteStorageIsNoBackupOfOrdinaryTopics() {
        List<BrokerFacts> remote =
                List.of(new BrokerFacts(1, "1.0", Map.of(), List.of(), false, List.of(), -1, -1, 0, 1));

        assertThat(names(HostChecks.backup(remote, true, List.of("orders"), 2)))
                .containsExactly("topics_not_backed_up");
        assertThat(names(HostChecks.backup(remote, false, List.of("orders"), 2)))
                .containsExactly("topics_not_backed_up");
        assertThat(names(HostChecks.backup(remote, true, List.of(), 2))).isEmpty();
    }
}
