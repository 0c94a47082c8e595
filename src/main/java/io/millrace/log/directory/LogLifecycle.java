package io.millrace.log.directory;

/** The states of a local log and the transitions between them. {@code docs/inside/lifecycle.md} has the diagram. Pure and stateless. */
public final class LogLifecycle {
    private LogLifecycle() {}

    /** What a log is on this broker. The name of its directory records that across restarts. */
    public enum State {
        /** {@code orders-0}, loaded. */
        OPEN,
        /** {@code orders-0}, which could not be loaded. It blocks its name. */
        UNREADABLE,
        /** {@code orders-0.ID_restorable-delete}: closed, until its topic is restored or can no longer be. */
        KEPT,
        /** {@code orders-0.1-stray}: neither served nor deleted, until an operator decides. */
        SET_ASIDE,
        /** As {@link #SET_ASIDE}, but with entries of the write-ahead log that wait for their segment. */
        DETACHED,
        /** {@code orders-0.ID-delete}, and then nothing. */
        ERASED
    }

    /** What the metadata records about a log. */
    public enum Claim {
        /** The log is this broker's replica. */
        ASSIGNED,
        /** The log is this broker's replica, but its topic was restored under another name. */
        RENAMED,
        /** Its topic is deleted, and can be restored from the logs. */
        RESTORABLE,
        /** Its topic is deleted, and this broker has yet to erase it. */
        DELETED,
        /** Its topic is deleted, and this broker has already erased all that it had. The log was offline, or is a backup. */
        EXPIRED,
        /** A user has purged its topic. */
        PURGED,
        /** The replica was reassigned, and its records have reached other brokers. */
        REMOVED,
        /** Another log has its name or its place. */
        DISPLACED,
        /** Nothing explains it. */
        UNKNOWN,
        /** Only an operator can tell what it is. */
        UNDECIDED
    }

    /** Returns the state that a log must take. Only a recorded deletion or removal leads to {@link State#ERASED}. */
    public static State next(State state, Claim claim) {
        return switch (state) {
            case ERASED -> State.ERASED;
            case SET_ASIDE -> claim == Claim.PURGED ? State.ERASED : state;
            case DETACHED ->
                switch (claim) {
                    case DELETED, EXPIRED, PURGED, REMOVED -> State.ERASED;
                    case ASSIGNED, RENAMED, RESTORABLE, DISPLACED, UNKNOWN, UNDECIDED -> state;
                };
            case KEPT ->
                switch (claim) {
                    case ASSIGNED, RENAMED -> State.OPEN;
                    case RESTORABLE, UNDECIDED -> state;
                    case DELETED, EXPIRED, PURGED, REMOVED -> State.ERASED;
                    case DISPLACED, UNKNOWN -> State.SET_ASIDE;
                };
            case OPEN, UNREADABLE ->
                switch (claim) {
                    case ASSIGNED, UNDECIDED -> state;
                    case RENAMED, RESTORABLE -> state == State.OPEN ? State.KEPT : State.SET_ASIDE;
                    case DELETED, PURGED, REMOVED -> State.ERASED;
                    case EXPIRED, DISPLACED, UNKNOWN -> State.SET_ASIDE;
                };
        };
    }
}
