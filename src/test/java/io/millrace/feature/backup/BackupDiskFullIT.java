package io.millrace.feature.backup;

import static io.millrace.feature.backup.Backups.backUp;
import static io.millrace.feature.backup.Backups.createTopic;
import static io.millrace.feature.backup.Backups.failure;
import static io.millrace.feature.backup.Backups.numberedValues;
import static io.millrace.feature.backup.Backups.produce;
import static io.millrace.feature.backup.Backups.restore;
import static io.millrace.feature.backup.Backups.verify;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.RecordDestruction;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("root")
class BackupDiskFullIT {
    @Test
    void aFullTargetKeepsThePreviousBackupAndTheBrokersDiskIsNeverFilled(@TempDir Path home) throws Exception {
        try (SmallDisk own = SmallDisk.mount(Files.createDirectory(home.resolve("own")), 64);
                SmallDisk other = SmallDisk.mount(Files.createDirectory(home.resolve("other")), 8);
                FatJarNode node = new FatJarNode(
                        home, Map.of("log.dirs", own.root().resolve("data").toString(), "log.wal.bytes", "0"))) {
            Path target = other.root().resolve("backup");
            node.start();
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 100, 10_000));
            long sizeBytes = backUp(node.http(), target).getLong("size_bytes");

            // The bytes fit, but each file takes whole blocks.
            other.leave(sizeBytes + 4096);
            Path data = other.root().resolve("restored");
            assertThat(restore(1, target, "--data", data.toString(), "--config", "/dev/null"))
                    .contains("Not enough disk space for the restore to " + data)
                    .doesNotContain("--allow-low-space");
            assertThat(data).doesNotExist();
            other.leave(sizeBytes + 3_500_000);
            assertThat(restore(1, target, "--data", data.toString(), "--config", "/dev/null"))
                    .contains("not low on space", "--allow-low-space");
            assertThat(data).doesNotExist();
            restore(0, target, "--data", data.toString(), "--config", "/dev/null", "--allow-low-space");
            RecordDestruction.delete(data, new DestructionReason.WorkingCopy("test"));
            produce(node.bootstrap(), "orders", numberedValues(100, 500, 10_000));

            other.leave(1 << 20);
            assertThat(failure(node.http(), target)).contains("Not enough disk space", target.toString());
            other.fillUp();
            assertThat(failure(node.http(), target)).containsIgnoringCase("space");
            verify(target);

            own.leave(10 << 20);
            assertThat(failure(node.http(), own.root().resolve("backup"))).contains("not low on space");
            checkRepeatedBackupAndBundle(node, own);

            produce(node.bootstrap(), "orders", numberedValues(500, 501, 10_000));
            assertThat(CommittedReader.read(node.bootstrap(), "orders", 1)).hasSize(502);
            other.makeRoom();
            assertThat(backUp(node.http(), target).getLong("size_bytes")).isGreaterThan(5_000_000);
            verify(target);
        }
    }

    /** The segment of 5 MB grows by one record, and must be copied whole because the older state shares it. */
    private static void checkRepeatedBackupAndBundle(FatJarNode node, SmallDisk own) throws Exception {
        Path target = own.root().resolve("backup");
        own.makeRoom();
        backUp(node.http(), target);
        produce(node.bootstrap(), "orders", numberedValues(501, 502, 10));
        own.leave(10 << 20);
        assertThat(failure(node.http(), target)).contains("Not enough disk space", "not low on space");
        verify(target);

        own.leave(6 << 20);
        Path bundle = own.root().resolve("bundle.zip");
        try (ChildProcess command =
                InProcessCommand.run("debug", "bundle", "--http", node.http(), "-o", bundle.toString())) {
            assertThat(command.awaitExit(Await.PATIENCE)).isEqualTo(1);
            assertThat(command.stderr()).contains("Not enough disk space for the debug bundle", "--output");
        }
        assertThat(own.root()).isDirectoryNotContaining("glob:**.{zip,partial}");
        own.makeRoom();
    }
}
