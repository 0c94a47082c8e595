package io.millrace.metadata.balance;

import java.util.Set;

/**
 * How far from the mean a broker may be left in one measure, as a {@linkplain Levels level}. Immutable.
 *
 * @param filling the brokers that were far below the mean, and are filled almost to it
 */
record Tolerance(double level, Set<Integer> filling) {
    private static final double FILLING_FRACTION = 0.25;

    /** Returns how far below the mean, or below a source, the broker may be left. */
    double below(Broker broker) {
        return filling.contains(broker.id) ? level * FILLING_FRACTION : level;
    }

    /** Returns the lowest value of {@link #below}. */
    double narrowest() {
        return filling.isEmpty() ? level : level * FILLING_FRACTION;
    }
}
