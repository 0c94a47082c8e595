package io.millrace.feature.balancer.runtime;

import static io.millrace.feature.balancer.runtime.MoveProgress.STALL_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.metadata.move.MoveRegistration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MoveProgressTest {
    private static final MoveRegistration MOVE = new MoveRegistration(
            new PartitionId(new TopicId(1, 1), 0), "orders", List.of(1), List.of(2), "", "", 0, 0, Optional.empty());

    private final MoveProgress progress = new MoveProgress();

    @Test
    void aSlowMoveContinuesWhileItsLagDecreases() {
        stalled(1_000, 0);
        stalled(999, STALL_MS);

        assertThat(stalled(998, 2 * STALL_MS)).isEmpty();
    }

    @Test
    void aMoveWhoseLagGrowsIsStalled() {
        stalled(1_000, 0);

        assertThat(stalled(1_500, STALL_MS - 1)).isEmpty();
        assertThat(stalled(1_400, STALL_MS).get(MOVE)).contains("broker 2", "balance.bytes.per.second");
    }

    @Test
    void aMoveThatNoLeaderReportsIsStalled() {
        progress.stalled(List.of(MOVE), Map.of(), 0);

        assertThat(progress.stalled(List.of(MOVE), Map.of(), STALL_MS)).containsKey(MOVE);
    }

    private Map<MoveRegistration, String> stalled(long lag, long nowMs) {
        return progress.stalled(List.of(MOVE), Map.of(MOVE, lag), nowMs);
    }
}
