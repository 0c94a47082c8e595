package io.millrace.partition.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.MoveChanged;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.replication.ReplicationThrottle.Side;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.ReplicatedNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReplicationThrottleTest {
    @ParameterizedTest
    @EnumSource(Side.class)
    void theBalancersBudgetAppliesOnlyToTheReplicasThatItAdds(Side side, @TempDir Path dir) throws IOException {
        try (ReplicatedNodes nodes = new ReplicatedNodes(dir, 1, 2, Map.of(), Map.of())) {
            HostedPartition moving = nodes.node(1).partition(nodes.topicId, 0);
            HostedPartition other = nodes.node(1).partition(nodes.topicId, 1);
            PartitionId id = new PartitionId(nodes.topicId, 0);
            var move = new MoveRegistration(id, "orders", List.of(1, 2), List.of(1, 3), "", "", 0, 0, Optional.empty());
            ClusterImage image =
                    ClusterState.empty(1).apply(List.of(new MoveChanged(move))).image();
            ManualClock clock = new ManualClock(0);
            BrokerConfig config = BrokerConfig.defaults().with("balance.bytes.per.second", "1000");
            ReplicationThrottle throttle = new ReplicationThrottle(side, config, () -> image, clock);

            throttle.recordBytes(moving, 3, 2_000);
            throttle.recordBytes(moving, 2, 1_000_000);
            throttle.recordBytes(other, 3, 1_000_000);

            clock.advanceMs(1_999);
            assertThat(throttle.isThrottled(moving, 3)).isTrue();
            assertThat(throttle.isThrottled(moving, 2)).isFalse();
            assertThat(throttle.isThrottled(other, 3)).isFalse();
            clock.advanceMs(2);
            assertThat(throttle.isThrottled(moving, 3)).isFalse();
        }
    }
}
