package io.millrace.coordinator.group.classic;

/** The state of a classic group. There is no Dead state, because a deleted group is no longer referenced. */
public enum GroupState {
    /** No members; it may still have committed offsets. A join begins a rebalance after the initial delay. */
    EMPTY("Empty"),

    /**
     * Waiting for every member to rejoin. Join responses are deferred; heartbeats and syncs tell the member to rejoin.
     */
    PREPARING_REBALANCE("PreparingRebalance"),

    /**
     * The generation has started and awaits the leader's assignment. Sync responses are deferred; commits are rejected
     * until then.
     */
    COMPLETING_REBALANCE("CompletingRebalance"),

    /** The assignment is available to every member. A membership change starts the next rebalance. */
    STABLE("Stable");

    private final String label;

    GroupState(String label) {
        this.label = label;
    }

    /** Returns Kafka's name for the state. */
    String label() {
        return label;
    }

    boolean canTransitionTo(GroupState next) {
        return switch (next) {
            case EMPTY, COMPLETING_REBALANCE -> this == PREPARING_REBALANCE;
            case PREPARING_REBALANCE -> this != PREPARING_REBALANCE;
            case STABLE -> this == COMPLETING_REBALANCE || this == STABLE;
        };
    }
}
