package io.millrace.metadata.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.metadata.move.MoveRegistration.Result;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MoveImageTest {
    @Test
    void keepsTheNewestEndedMovesAndAllMovesInFlight() {
        MoveImage moves = MoveImage.NONE.with(move(0));

        for (int partition = 1; partition <= MoveImage.MAX_HISTORY + 5; partition++) {
            moves = moves.with(move(partition)).with(move(partition).ended(Result.COMPLETED, 1, ""));
        }

        assertThat(moves.inFlight().values()).containsExactly(move(0));
        assertThat(moves.history()).hasSize(MoveImage.MAX_HISTORY);
        assertThat(moves.history().get(0).partition().partition()).isEqualTo(6);
    }

    @Test
    void recordsTheEndOfAMoveOnceIfItIsAppliedTwice() {
        MoveRegistration ended = move(0).ended(Result.COMPLETED, 1, "");

        MoveImage moves = MoveImage.NONE.with(move(0)).with(ended).with(ended);

        assertThat(moves.history()).containsExactly(ended);
    }

    private static MoveRegistration move(int partition) {
        PartitionId id = new PartitionId(new TopicId(1, 1), partition);
        return new MoveRegistration(id, "orders", List.of(1), List.of(2), "disk", "Why.", 5, 0, Optional.empty());
    }
}
