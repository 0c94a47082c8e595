package io.millrace.feature.balancer.runtime;

import io.millrace.common.text.Amounts;
import io.millrace.feature.balancer.runtime.BalancerStatus.State;
import io.millrace.metadata.balance.BalancePlan.Cause;
import io.millrace.metadata.balance.BalancePlan.Wait;
import io.millrace.metadata.balance.BalanceSettings.Mode;
import java.util.Optional;

/** The balancer's state, and a sentence about it that names no topic. Immutable. */
record Headline(State state, String message) {
    static final Headline STANDALONE =
            new Headline(State.STANDALONE, "This broker is standalone, so there is nothing to balance.");
    static final Headline NOT_CONTROLLER = new Headline(
            State.UNKNOWN,
            "The balancer runs on the controller, which did not respond. The plan is unknown,"
                    + " and the moves may be out of date. Run 'millrace cluster status' to check the controller.");
    static final Headline NOT_COMMITTED = new Headline(
            State.WAITING, "The balancer failed to commit its moves and will retry. See the controller's log.");
    static final Headline REJECTED =
            new Headline(State.BLOCKED, "The controller rejects a planned move. See the controller's log.");
    static final Headline FAILED =
            new Headline(State.BLOCKED, "The balancer failed with an internal error. See the controller's log.");

    /**
     * Describes the balancer of the active controller.
     *
     * @param last the last round in this mode
     * @param error why the last round, or one of its moves, failed
     */
    static Headline of(Mode mode, int inFlight, Optional<Round> last, Optional<Headline> error) {
        if (mode == Mode.OFF) {
            String rest = inFlight == 0 ? "" : " It is finishing " + Amounts.count(inFlight, "move") + ".";
            return new Headline(State.OFF, "The balancer is off." + rest);
        }
        return error.or(() -> last.map(round -> of(round, inFlight)))
                .orElseGet(() -> new Headline(State.WAITING, "The balancer is making its first plan."));
    }

    private static Headline of(Round round, int inFlight) {
        Optional<Wait> blocked =
                round.waits().stream().filter(wait -> wait.cause().blocked()).findFirst();
        if (blocked.isPresent()) {
            return new Headline(State.BLOCKED, blocked.get().explanation());
        }
        if (round.pause().isPresent()) {
            return new Headline(State.PAUSED, round.pause().get());
        }
        if (inFlight > 0) {
            return new Headline(State.MOVING, "The balancer is moving " + Amounts.count(inFlight, "replica") + ".");
        }
        if (!round.starting().isEmpty()
                || !round.deferred().isEmpty()
                || !round.image().moves().inFlight().isEmpty()) {
            return new Headline(State.MOVING, "The balancer is between two rounds of moves.");
        }
        if (round.waits().stream().anyMatch(wait -> wait.cause() != Cause.NO_USEFUL_MOVE)) {
            return new Headline(State.WAITING, "The balancer is waiting.");
        }
        if (round.mode() == Mode.MUST) {
            return new Headline(State.IDLE, "No replica must be moved.");
        }
        return new Headline(
                State.IDLE,
                round.waits().isEmpty()
                        ? "The cluster is balanced."
                        : "The cluster is uneven, but no move improves it now.");
    }
}
