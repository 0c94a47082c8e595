package io.millrace.feature.queues.model;

import java.util.EnumSet;
import java.util.Set;

/**
 * What the only client of a queue can know about a job. Timers, restarts and lost responses leave a choice of states, so the model
 * keeps all that are possible. Owned by the thread of its queue.
 */
final class Job {
    /** Two clocks that tick in milliseconds can disagree by this much after a delay was stored and loaded. */
    private static final long CLOCK_SLACK_MS = 20;

    enum State {
        WAITING,
        LOCKED,
        DELAYED,
        DONE,
        FAILED
    }

    /** @param era see {@link JobBrokers#era} */
    record Moment(long ms, int era) {}

    final String id;
    private final QueueConfig config;
    private EnumSet<State> known = EnumSet.of(State.WAITING);
    private Moment locked = new Moment(0, 0);
    private long dueMs;
    private int deliveries;

    /** The receives whose response was lost, and which may have delivered this job since the client last saw it. */
    private int unseenDeliveries;

    Job(String id, QueueConfig config, int unseenDeliveries) {
        this.id = id;
        this.config = config;
        this.unseenDeliveries = unseenDeliveries;
    }

    /** Returns the states that the job can have at any time up to a moment. */
    Set<State> states(Moment now) {
        EnumSet<State> states = EnumSet.copyOf(known);
        boolean lockLost = known.contains(State.LOCKED) && now.ms() >= locked.ms() + config.lockMs() - CLOCK_SLACK_MS;
        if (lockLost || (known.contains(State.DELAYED) && now.ms() >= dueMs - CLOCK_SLACK_MS)) {
            states.add(State.WAITING);
        }
        boolean takenUnseen = unseenDeliveries > 0 && states.contains(State.WAITING);
        if (takenUnseen) {
            states.add(State.LOCKED);
        }
        if ((lockLost || takenUnseen) && deliveries + unseenDeliveries >= config.deliveryLimit()) {
            states.add(State.FAILED);
        }
        if (config.limitsDlqRate() && states.contains(State.FAILED)) {
            states.addAll(Set.of(State.DELAYED, State.WAITING, State.LOCKED));
        }
        return states;
    }

    boolean isOnly(State state, Moment now) {
        return states(now).equals(Set.of(state));
    }

    /** @param until the last moment at which the lost receive can lock a job */
    void onLostReceive(Moment until) {
        unseenDeliveries += states(until).contains(State.WAITING) ? 1 : 0;
    }

    void onReceived(int deliveryCount, Moment sent, Moment now, int pendingLostReceives) {
        Set<State> states = states(now);
        Violation.unless(states.contains(State.WAITING), "a job was delivered while it was " + states, this);
        Violation.unless(
                deliveryCount <= Math.min(config.deliveryLimit(), deliveries + unseenDeliveries + 1),
                "a delivery was counted that no worker got",
                this + " came as delivery " + deliveryCount);
        Violation.unless(
                deliveryCount > Math.min(deliveries, config.deliveryLimit() - 1),
                "a delivery that a worker got was not counted",
                this + " came as delivery " + deliveryCount);
        known = EnumSet.of(State.LOCKED);
        locked = sent;
        deliveries = deliveryCount;
        unseenDeliveries = pendingLostReceives;
    }

    /**
     * Applies the response to an acknowledgement.
     *
     * @param repeated whether an earlier attempt may have been applied
     */
    void onAcknowledged(String action, long delayMs, boolean expired, boolean repeated, Moment sent, Moment now) {
        Set<State> before = states(now);
        Violation.unless(!expired || repeated || before.size() > 1, "a lock ended early", this);
        if (action.equals("extend")) {
            locked = expired ? locked : new Moment(sent.ms(), locked.era());
            return;
        }
        State result = switch (action) {
            case "accept" -> State.DONE;
            case "reject" -> State.FAILED;
            default ->
                deliveries >= config.deliveryLimit() ? State.FAILED : delayMs > 0 ? State.DELAYED : State.WAITING;
        };
        known = EnumSet.of(expired ? State.WAITING : result);
        if (expired && repeated) {
            known.add(result);
        }
        // Accepting a job that has already failed succeeds without effect.
        if (before.contains(State.FAILED) && (expired || result == State.DONE)) {
            known.add(State.FAILED);
        }
        dueMs = sent.ms() + delayMs;
    }

    /** @param confirmed false if the redrive may or may not have happened */
    void onRedriven(boolean confirmed, int pendingLostReceives) {
        known = confirmed ? EnumSet.of(State.WAITING) : EnumSet.of(State.WAITING, State.FAILED);
        deliveries = 0;
        unseenDeliveries = pendingLostReceives;
    }

    /** An operator has released all locks and ended all delays. */
    void onReleasedByOperator() {
        dueMs = 0;
        locked = new Moment(Long.MIN_VALUE, locked.era());
    }

    @Override
    public String toString() {
        return "job " + id + " " + known + " after " + deliveries + " deliveries and " + unseenDeliveries
                + " lost receives";
    }
}
