package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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
    void writesNothingIntoTheEmptyMountPoint(@TempDir Path home) throws Exception {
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

                session.create("second", 1, Map.of()); // Goes to the directory with the fewest partitions.
                Await.until(
                        "the broker reports the cause for the new partition",
                        () -> node.story()
                                .lines()
                                .anyMatch(line -> line.contains("second-0") && line.contains("was unmounted")));
                assertThat(session.read("first", 0, 10)).hasSize(10);
            }
            node.terminate(ClientSession.PATIENCE);
        }
        assertThat(mountPoint).isEmptyDirectory();
    }
}
