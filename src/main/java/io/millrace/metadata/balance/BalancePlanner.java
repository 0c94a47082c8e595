package io.millrace.metadata.balance;

import io.millrace.common.text.Amounts;
import io.millrace.metadata.balance.BalancePlan.Cause;
import io.millrace.metadata.balance.BalanceSettings.Mode;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Plans the balancer's next moves. It remembers load averages, full disks and whether balancing has started, so one
 * instance serves a controller for as long as it is the controller. That state depends on the time in the input, not on
 * how often a plan is made. Not thread-safe.
 *
 * <p>A plan takes a few passes over all replicas, and sorts those of the brokers that have something to give up.
 */
public final class BalancePlanner {
    private final LoadHistory history = new LoadHistory();
    private final FullDirs fullDirs = new FullDirs();
    private Hysteresis hysteresis = new Hysteresis();

    /** Returns what to do now in the input's mode. */
    public BalancePlan plan(BalanceInput input) {
        Mode mode = input.settings().mode();
        if (mode != Mode.ON) {
            hysteresis = new Hysteresis();
        }
        if (mode == Mode.OFF) {
            return BalancePlan.EMPTY;
        }
        Round round = new Round(input);
        if (round.planRequired() && mode == Mode.ON) {
            round.planOptional();
        } else {
            hysteresis.interrupt();
        }
        return round.draft.plan();
    }

    /**
     * Returns what mode {@link Mode#ON} would do if the present imbalances lasted, whatever the input's mode. It does
     * not start balancing.
     */
    public BalancePlan preview(BalanceInput input) {
        Round round = new Round(input);
        if (round.planRequired() && (hysteresis.isBalancing() || hysteresis.wouldStart(round.fleet, round.levels))) {
            round.level(true, new SearchBackoff());
            round.explainRemainder(measure -> true);
        }
        return round.draft.plan();
    }

    /** The making of one plan. */
    private final class Round {
        private final BalanceInput input;
        private final Fleet fleet;
        private final Levels levels;
        private final Draft draft;

        Round(BalanceInput input) {
            history.observe(input);
            this.input = input;
            this.fleet = new Fleet(input, history);
            this.levels = new Levels(fleet);
            this.draft = new Draft(fleet);
            fullDirs.observe(fleet);
        }

        /** Plans the required moves, and returns whether the cluster is healthy enough for others. */
        boolean planRequired() {
            RequiredMoves required = new RequiredMoves(input, fleet, levels, fullDirs, draft);
            required.planUrgent();
            boolean reported = checkReports();
            if (!checkReplication()) {
                return false;
            }
            required.planRacksAndCordons();
            return reported;
        }

        private boolean checkReports() {
            boolean complete = true;
            for (Broker broker : fleet.brokers()) {
                if (broker.registration.active() && !broker.fresh) {
                    BrokerReport report = input.reports().get(broker.id);
                    String problem = report == null
                            ? "has not reported its load. It may be starting."
                            : "last reported its load " + Amounts.duration(report.ageMs()) + " ago.";
                    draft.waitFor(
                            Cause.STALE_REPORT,
                            broker,
                            "Broker %s %s Until it reports, only required moves among other brokers start."
                                    .formatted(broker.id, problem));
                    complete = false;
                }
            }
            return complete;
        }

        private boolean checkReplication() {
            if (fleet.underReplicated.isEmpty()) {
                return true;
            }
            draft.waitFor(
                    Cause.UNDER_REPLICATED,
                    Optional.empty(),
                    Optional.of(fleet.partitions.name(fleet.underReplicated.nextSetBit(0))),
                    Amounts.count(fleet.underReplicated.cardinality(), "partition is", "partitions are")
                            + " under-replicated or offline. Until none is, replicas move only off dead brokers and"
                            + " full disks.");
            return false;
        }

        void planOptional() {
            hysteresis.observe(fleet, levels, input.nowMs());
            boolean loadKnown = history.observedMs() >= input.settings().persistMs();
            if (hysteresis.isBalancing()) {
                level(loadKnown, hysteresis.backoff());
            }
            explainRemainder(measure -> hysteresis.isBalancing() && (loadKnown || !measure.isLoad()));
            if (hysteresis.isBalancing() && loadKnown && !draft.hasWork() && hasWholeWindow()) {
                hysteresis.idle(fleet, levels, input.nowMs());
            }
        }

        private boolean hasWholeWindow() {
            return history.observedMs() >= input.settings().loadWindowMs();
        }

        private boolean isMoving() {
            return draft.hasWork() || !input.inFlight().isEmpty();
        }

        void level(boolean byLoad, SearchBackoff backoff) {
            new TopicSpread(fleet, levels, draft, backoff).plan();
            for (Measure measure : Measure.ALL) {
                if (levels.matters(measure) && (byLoad || !measure.isLoad())) {
                    Tolerance tolerance = hysteresis.tolerance(measure, fleet, levels, hasWholeWindow());
                    new Leveling(measure, tolerance, fleet, levels, fullDirs, draft, backoff).plan();
                }
            }
        }

        /** Explains the imbalances if nothing moves, depending on whether moves were searched for their measure. */
        void explainRemainder(Predicate<Measure> searched) {
            if (isMoving()) {
                return;
            }
            for (Hysteresis.Imbalance imbalance : hysteresis.imbalances(fleet, levels)) {
                Measure measure = imbalance.measure();
                String consequence = searched.test(measure)
                        ? "No move improves this now: the partitions are too large or have moved within balance.cooldown.ms, or racks, disk"
                                + " space or other load rule out the targets."
                        : "Balancing starts if this lasts for "
                                + Amounts.duration(input.settings().persistMs()) + ".";
                draft.waitFor(
                        searched.test(measure) ? Cause.NO_USEFUL_MOVE : Cause.OBSERVING,
                        imbalance.broker(),
                        levels.describe(measure, imbalance.broker()) + "; " + levels.describeMean(measure) + ". "
                                + consequence);
            }
        }
    }
}
