package io.millrace.metadata.controller.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.PartitionRegistration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaRestartTest {
    private static final ReplicaPolicy POLICY = new ReplicaPolicy(2, false);

    @Test
    void anIntactLeaderDoesNotResumeItsEpoch() {
        PartitionRegistration before = new PartitionRegistration(0, 1, 5, 5, List.of(1, 2), List.of(1, 2));

        PartitionRegistration after = restart(before, 1, ReplicaLoss.NONE);

        assertThat(after.leaderEpoch()).isEqualTo(6);
        assertThat(after.isr()).containsExactly(1, 2);
    }

    @Test
    void aSingleReplicaThatLostRecordsStartsAnUncleanEpoch() {
        PartitionRegistration before = new PartitionRegistration(0, 1, 5, 5, List.of(1), List.of(1));

        assertThat(restart(before, 1, ReplicaLoss.PARTIAL).uncleanEpoch()).isEqualTo(6);
    }

    @Test
    void awaitsTheMissingLogOfAnIneligibleReplicaUnlessItIsNew() {
        PartitionRegistration offline = new PartitionRegistration(
                0, PartitionRegistration.NO_LEADER, 5, 5, List.of(1, 2, 3), List.of(1), List.of(3), List.of());

        PartitionRegistration after = restart(restart(offline, 2, ReplicaLoss.MISSING), 3, ReplicaLoss.MISSING);

        assertThat(after.election().lostLogs()).containsExactly(2);
    }

    private static PartitionRegistration restart(PartitionRegistration partition, int nodeId, ReplicaLoss loss) {
        return ReplicaRestart.apply(partition, POLICY, nodeId, loss, false).orElse(partition);
    }
}
