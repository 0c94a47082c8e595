package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.file.CheckpointFile;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log must open, serve reads and apply retention while its small files cannot be written. */
class FullDiskStartupTest {
    @Test
    void servesReadsInNewEpochAndWritesOnceItsCheckpointCanBeWritten(@TempDir Path home) throws IOException {
        try (LogFixture fixture = new LogFixture(home, TopicConfig.defaults())) {
            Path epochs = fixture.partitionDirectory().resolve(LeaderEpochCache.FILE_NAME);
            fixture.append(2);
            fixture.log().beginLeaderEpoch(1);

            fixture.restart(partition -> blockReplacement(epochs));
            fixture.log().beginLeaderEpoch(2);

            assertThat(fixture.batchesFrom(0)).containsExactly("0-1");
            assertThatThrownBy(() -> fixture.log().append(fixture.batch(1, 20), 2, AppendOrigin.CLIENT))
                    .isInstanceOf(IOException.class);
            TestFiles.removeTree(temporaryOf(epochs));
            assertThat(fixture.log().append(fixture.batch(1, 20), 2, AppendOrigin.CLIENT))
                    .isInstanceOf(AppendOutcome.Appended.class);
            assertThat(CheckpointFile.readLines(epochs)).containsExactly("0 0", "2 2");
        }
    }

    @Test
    void opensWithoutAdvancingTheRecoveryPoint(@TempDir Path home) throws IOException {
        try (LogFixture fixture = new LogFixture(home.resolve("data"), TopicConfig.defaults())) {
            Path recoveryPoints = home.resolve("copy").resolve(CheckpointFile.RECOVERY_POINT);
            fixture.append(2);

            fixture.crash(home.resolve("copy"), partition -> blockReplacement(recoveryPoints));

            assertThat(fixture.batchesFrom(0)).containsExactly("0-1");
            TestFiles.removeTree(temporaryOf(recoveryPoints));
        }
    }

    @Test
    void deletesExpiredSealedSegmentsIfTheActiveOneCannotRoll(@TempDir Path home) throws IOException {
        TopicConfig config = TopicConfig.defaults().with("segment.bytes", "1000");
        try (LogFixture fixture = new LogFixture(home, config, (path, options) -> {
            if (path.endsWith("00000000000000000002.log")) {
                throw new IOException("No space left on device");
            }
            return FileChannel.open(path, options);
        })) {
            fixture.append(fixture.batch(1, 800));
            fixture.append(fixture.batch(1, 800));
            fixture.config(config.with("retention.bytes", "0"));

            assertThatThrownBy(() -> fixture.log().trimmer().applyRetention(2)).isInstanceOf(IOException.class);

            assertThat(fixture.log().logStartOffset()).isOne();
        }
    }

    private static void blockReplacement(Path file) throws IOException {
        Files.createDirectories(temporaryOf(file).resolve("obstacle"));
    }

    private static Path temporaryOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".tmp");
    }
}
