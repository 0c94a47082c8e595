package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log directory is a mount point, so it still exists after its disk is unmounted. */
@Tag("fault")
@Tag("root")
class UnmountedDiskIT {
    @Test
    void usesTheOtherDirectoryAndWritesNothingIntoTheEmptyMountPoint(@TempDir Path home) throws Exception {
        Path mountPoint = Files.createDirectory(home.resolve("disk"));
        try (FatJarNode node = new FatJarNode(home, Map.of("log.dirs", home.resolve("data") + "," + mountPoint))) {
            try (SmallDisk disk = SmallDisk.mount(mountPoint, 64)) {
                node.start();
                assertThat(disk.root().resolve("meta.properties")).exists();
            }
            try (ClientSession session = new ClientSession(node)) {
                session.create("first", 1, Map.of());
                session.fill("first", 10);
                TopicPartitionReplica replica = new TopicPartitionReplica("first", 0, 1);
                Throwable refusal = ClientSession.refusal(session.admin()
                        .alterReplicaLogDirs(Map.of(replica, mountPoint.toString()))
                        .all());
                assertThat(refusal).isInstanceOf(KafkaStorageException.class);

                assertThat(session.admin()
                                .describeLogDirs(List.of(1))
                                .allDescriptions()
                                .get())
                        .extractingByKey(1)
                        .satisfies(directories -> assertThat(directories)
                                .extractingByKey(mountPoint.toString())
                                .extracting(LogDirDescription::error)
                                .isInstanceOf(KafkaStorageException.class));
                session.create("second", 1, Map.of()); // The unmounted directory has the fewest partitions.
                session.fill("second", 10);
                assertThat(home.resolve("data/second-0")).isDirectory();
                assertThat(session.admin()
                                .deleteRecords(Map.of(new TopicPartition("second", 0), RecordsToDelete.beforeOffset(5)))
                                .all())
                        .succeedsWithin(ClientSession.PATIENCE);
                assertThat(session.read("first", 0, 10)).hasSize(10);
            }
            node.terminate(ClientSession.PATIENCE);
        }
        assertThat(mountPoint).isEmptyDirectory();
    }
}
