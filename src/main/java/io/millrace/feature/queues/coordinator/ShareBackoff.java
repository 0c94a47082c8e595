package io.millrace.feature.queues.coordinator;

/**
 * The exponential backoff before a released record is redelivered. Immutable.
 *
 * @param firstMs the backoff after the first delivery; 0 for none, as in Kafka
 * @param multiplier the factor applied for each further delivery
 * @param maxMs the maximum backoff
 */
public record ShareBackoff(int firstMs, int multiplier, int maxMs) {
    /** No backoff. */
    public static final ShareBackoff NONE = new ShareBackoff(0, 1, 0);

    /** Returns the backoff for a delivery count. */
    long afterMs(int deliveries) {
        long rest = firstMs;
        for (int delivery = 1; delivery < deliveries && rest < maxMs; delivery++) {
            rest *= multiplier;
        }
        return Math.min(rest, maxMs);
    }
}
