package io.millrace.feature.balancer.runtime;

import io.millrace.common.config.BalanceConfig;
import io.millrace.feature.balancer.runtime.BrokerTracker.Underloaded;
import io.millrace.metadata.balance.BalancePlan.Wait;
import io.millrace.metadata.move.MoveImage;
import io.millrace.metadata.move.MoveRegistration;
import java.util.List;
import java.util.Map;

/**
 * What the balancer is doing, as one broker knows it. Immutable.
 *
 * @param message the state as a sentence that names no topic
 * @param underloaded the brokers with far less than their share; empty with {@code balance=on}
 * @param lags the known lag of the new replica of each move in flight
 * @param preview whether the plan is what {@code balance=on} would do
 * @param planned the moves that have not started
 */
public record BalancerStatus(
        BalanceConfig config,
        State state,
        String message,
        List<Underloaded> underloaded,
        MoveImage moves,
        Map<MoveRegistration, Long> lags,
        boolean preview,
        List<MoveRegistration> planned,
        List<Wait> waits) {

    /** The state of the balancer. */
    public enum State {
        STANDALONE,
        OFF,
        /** This broker is not the controller. */
        UNKNOWN,
        /** A move that is needed is impossible until an operator acts. */
        BLOCKED,
        /** Optional moves wait for produce latency to recover. */
        PAUSED,
        MOVING,
        WAITING,
        /** The last round found nothing to move. */
        IDLE
    }
}
