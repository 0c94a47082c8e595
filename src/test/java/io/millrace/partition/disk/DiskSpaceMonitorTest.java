package io.millrace.partition.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ReplicatedNodes;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceMonitorTest {
    @Test
    void leaderRefusesWhatAFollowerInSyncHasNoRoomFor(@TempDir Path dir) throws Exception {
        try (ReplicatedNodes nodes = new ReplicatedNodes(dir, 2, 1, Map.of(), Map.of())) {
            LowDiskSpaceState leader = nodes.node(1).disks.lowSpaceState();
            Runnable endOfLeader = nodes.node(1).disks.start(nodes.vertx);
            Runnable endOfFollower = nodes.node(2).disks.start(nodes.vertx);
            assertThat(leader.mayBeLow()).isFalse();

            nodes.node(2).minFreeBytes.set(Long.MAX_VALUE);

            Await.until("the leader knows", leader::mayBeLow);
            Optional<DiskHeadroom> room = leader.of(nodes.node(1).partition(nodes.topicId, 0));
            assertThat(room.map(DiskHeadroom::rejectsWrites)).contains(true);
            assertThat(room.map(DiskHeadroom::location).orElseThrow()).endsWith("on broker 2");

            nodes.node(2).minFreeBytes.set(0);

            Await.until("what was told is forgotten", () -> !leader.mayBeLow());
            endOfFollower.run();
            endOfLeader.run();
        }
    }
}
