package io.millrace.coordinator.group.monitor;

import java.util.Arrays;
import java.util.Optional;

/**
 * An alert about a group. A group has at most one alert of each kind. Immutable.
 *
 * @param message what is wrong, where, and how badly, as of the latest check
 * @param raisedMs the wall-clock time at which it was raised
 */
public record GroupAlert(Kind kind, String groupId, String message, long raisedMs) {
    /** The type of an alert. */
    public enum Kind {
        /** The group's lag exceeds the threshold. */
        LAG("lag"),

        /** A partition is stopped: it has no consumer. */
        NO_OWNER("unassigned_partitions"),

        /** Retention has deleted unconsumed records, or is about to. */
        DATA_LOSS("data-loss"),

        /** A partition is stalled: its consumer does not commit, or waits for a member that does not rejoin. */
        STANDSTILL("group_stalled"),

        /** The group rebalances repeatedly because members are lost or too slow. */
        REBALANCES("rebalances"),

        /** Successive consumers of a partition fail at the same record. */
        POISON("poison"),

        /** Failed records are waiting because they cannot be written to the DLQ. */
        DEAD_LETTERS("dead-letters"),

        /** So many records are being dead-lettered that a dependency of the consumers is probably down. */
        DEAD_LETTER_FLOOD("dead-letter-flood"),

        /** Records of a share group have reached the delivery limit. */
        DELIVERY_LIMIT("delivery-limit"),

        /** The consumers make progress, but their backlog is not shrinking. */
        FALLING_BEHIND("group_falling_behind");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public static Optional<Kind> ofLabel(String label) {
            return Arrays.stream(values())
                    .filter(kind -> kind.label.equals(label))
                    .findFirst();
        }

        /** Returns whether the group's coordinator finds it by polling. The leaders of its partitions raise the others on events. */
        public boolean isPolled() {
            return this != DEAD_LETTERS && this != DEAD_LETTER_FLOOD && this != DELIVERY_LIMIT;
        }

        /** Returns the name used in logs, events and metrics. */
        public String label() {
            return label;
        }
    }
}
