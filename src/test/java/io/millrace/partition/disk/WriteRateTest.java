package io.millrace.partition.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteRateTest {
    private final WriteRate rate = new WriteRate(disk(100, 800), 0);

    @Test
    void averagesABurstOverTwoSeconds() {
        rate.observe(disk(200, 700), 250);

        assertThat(rate.bytesPerSecond()).isEqualTo(50);
    }

    @Test
    void aLogThatArrivesWholeFromAnotherDiskIsNoWrite() {
        rate.observe(disk(100, 500), 2_000);
        rate.observe(disk(400, 500), 4_000);

        assertThat(rate.bytesPerSecond()).isZero();
    }

    @Test
    void theWritesOfOtherProgramsDoNotCount() {
        rate.observe(disk(120, 300), 2_000);

        assertThat(rate.bytesPerSecond()).isEqualTo(10);
    }

    private static DiskUsage disk(long ownBytes, long usableBytes) {
        return new DiskUsage(List.of(Path.of("data")), 1_000, usableBytes, ownBytes);
    }
}
