package io.millrace.feature.schedules.timing;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** The due times of a record that repeats. Implementations are thread-safe. */
public interface Repetition {
    /** Returns the first due time that is later than {@code timeMs}, or empty if there is none. */
    OptionalLong nextAfter(long timeMs);

    /** Returns the due time that follows a delivery at {@code nowMs}, which was due at {@code dueMs}. */
    default OptionalLong nextAfterDelivery(long dueMs, long nowMs) {
        return nextAfter(nowMs);
    }

    /** Returns why a new record with this repetition is rejected. A stored one keeps repeating. */
    default Optional<String> unsupported() {
        return Optional.empty();
    }

    /** Returns a short description, such as {@code every PT1H}. */
    String describe();

    /**
     * A fixed interval. Due times are whole intervals from the first one, so neither a late delivery nor a corrected clock shifts
     * them. Immutable.
     *
     * @param fromAppendTime whether {@code firstMs} follows from the append time, which differs for each declaration of a record
     */
    record Every(long firstMs, long intervalMs, boolean fromAppendTime) implements Repetition {
        @Override
        public OptionalLong nextAfterDelivery(long dueMs, long nowMs) {
            return (fromAppendTime ? new Every(dueMs, intervalMs, true) : this).nextAfter(nowMs);
        }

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
