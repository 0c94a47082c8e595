package io.millrace.feature.schedules.timing;

import java.time.Duration;
import java.util.OptionalLong;

/** The due times of a record that repeats. Implementations are thread-safe. */
public interface Repetition {
    /** Returns the first due time that is later than {@code timeMs}, or empty if there is none. */
    OptionalLong nextAfter(long timeMs);

    /** Returns a short description, such as {@code every PT1H}. */
    String describe();

    /** A fixed interval. Due times are whole intervals from the first one, so neither a late delivery nor a
     * corrected clock shifts them. Immutable. */
    record Every(long firstMs, long intervalMs) implements Repetition {
        @Override
        public OptionalLong nextAfter(long timeMs) {
            return OptionalLong.of(timeMs + intervalMs - Math.floorMod(timeMs - firstMs, intervalMs));
        }

        @Override
        public String describe() {
            return "every " + Duration.ofMillis(intervalMs);
        }
    }
}
