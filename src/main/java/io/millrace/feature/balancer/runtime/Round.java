package io.millrace.feature.balancer.runtime;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.balance.BalancePlan.Wait;
import io.millrace.metadata.balance.BalanceSettings.Mode;
import io.millrace.metadata.balance.Move;
import io.millrace.metadata.move.MoveRegistration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of one round of planning. Immutable.
 *
 * @param image the image that the round is based on
 * @param starting the moves to start now
 * @param deferred the planned moves that are not started in this round
 * @param cancellations the moves to cancel, each with the reason
 * @param pause why optional moves are deferred, if they are
 * @param lags the known lag of the new replica of each move in flight
 */
record Round(
        ClusterImage image,
        Mode mode,
        List<Move> starting,
        List<Move> deferred,
        Map<MoveRegistration, String> cancellations,
        List<Wait> waits,
        Optional<String> pause,
        Map<MoveRegistration, Long> lags) {

    /** Returns the planned moves that have not started: all of them in a preview. */
    List<MoveRegistration> notStarted(boolean preview) {
        return Stream.concat(preview ? starting.stream() : Stream.empty(), deferred.stream())
                .map(move -> Moves.registration(move, 0))
                .toList();
    }
}
