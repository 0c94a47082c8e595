package io.millrace.coordinator.group.watch;

/**
 * Something about a group that a person should know. Immutable; at most one of each kind is raised for a group.
 *
 * @param message a sentence: what, where, how bad, as of the latest look
 * @param raisedMs wall-clock time since when it has been raised
 */
public record GroupAlert(Kind kind, String groupId, String message, long raisedMs) {
    /** What it is about. */
    public enum Kind {
        /** The group has not consumed more records than it may. */
        LAG("lag"),

        /** A partition that the group is to consume is with no member. */
        NO_OWNER("no-owner"),

        /** Retention has taken records that were not consumed, or is about to. */
        DATA_LOSS("data-loss"),

        /** The group has members but makes no progress: they wait for one that does not rejoin, or do not commit. */
        STANDSTILL("standstill"),

        /** The group has to rebalance again and again because members are lost or too slow. */
        REBALANCES("rebalances"),

        /** A partition loses one consumer after the other at the same record. */
        POISON("poison"),

        /** Records that the group gives up wait for their dead letters, because nobody can write those. */
        DEAD_LETTERS("dead-letters"),

        /** The group gives up so many records that what it needs must be down. */
        DEAD_LETTER_FLOOD("dead-letter-flood");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /** Name in logs, events and figures. */
        public String label() {
            return label;
        }
    }
}
