package io.millrace.partition.lifecycle;

import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.LogDisposal;
import io.millrace.log.directory.LogLifecycle;
import io.millrace.log.directory.LogLifecycle.Claim;
import io.millrace.log.directory.LogLifecycle.State;
import io.millrace.log.file.DestructionReason;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The next state of each of some logs. Startup and the reconciler execute it, and {@code millrace inspect} prints it. Immutable. */
public record LogPlan(List<Step> steps) {
    private static final Logger LOG = LoggerFactory.getLogger(LogPlan.class);

    /**
     * The transition of one log, which may leave it as it is.
     *
     * @param cause a clause that follows "because"
     * @param evidence present if the claim can lead to {@link State#ERASED}
     */
    public record Step(LocalLog log, Claim claim, String cause, Optional<DestructionReason> evidence) {
        Step(LocalLog log, Claim claim, String cause) {
            this(log, claim, cause, Optional.empty());
        }

        public State next() {
            return LogLifecycle.next(log.state(), claim);
        }

        public boolean isChange() {
            return next() != log.state();
        }

        /** Returns a sentence without its period. */
        public String describe() {
            String action = switch (next()) {
                case OPEN -> "is opened";
                case UNREADABLE -> "stays offline";
                case KEPT -> "is closed and kept";
                case SET_ASIDE, DETACHED -> "is set aside unless it is empty";
                case ERASED -> "is deleted";
            };
            return log.directory() + " " + action + ", because " + cause;
        }

        /**
         * Carries out the transition. A kept log is opened when its partition is hosted instead. See {@link LogDisposal#fsync}.
         *
         * @param intact false if the log may have lost records while the broker was down
         */
        public void execute(LogDisposal disposal, boolean intact) throws IOException {
            if (!isChange()) {
                return;
            }
            switch (next()) {
                case KEPT -> disposal.keep(log, intact);
                case SET_ASIDE ->
                    disposal.setAside(
                            log, log.state() == State.UNREADABLE ? cause + ", and the log could not be opened" : cause);
                case ERASED -> disposal.delete(log, evidence.orElseThrow(), claim != Claim.PURGED);
                case OPEN, UNREADABLE, DETACHED -> {}
            }
        }
    }

    public List<Step> changes() {
        return steps.stream().filter(Step::isChange).toList();
    }

    /** Durably carries out all steps. A log that is set aside blocks nothing and keeps its alert, so a failure to erase it is only logged. */
    public void execute(LogDisposal disposal, Predicate<LocalLog> intact) throws IOException {
        for (Step step : changes()) {
            LOG.atLevel(step.log().state() == State.KEPT ? Level.DEBUG : Level.INFO)
                    .log("{}", step.describe());
            try {
                step.execute(disposal, intact.test(step.log()));
            } catch (IOException failed) {
                if (step.log().holdsName() || step.log().state() == State.KEPT) {
                    throw failed;
                }
                LOG.error(
                        "Cannot delete {}, although {}. Remove it by hand: {}",
                        step.log().directory(),
                        step.cause(),
                        failed.toString());
            }
        }
        disposal.fsync();
    }
}
