package io.millrace.feature.queues.fault;

import java.util.Arrays;
import java.util.Optional;

/**
 * What a share consumer did with one record. Immutable; a line of text where it comes from another process.
 *
 * @param sinceMicros the earliest time at which the broker can have done its part of it
 * @param micros when the consumer was there, on the clock that all processes of a machine share
 * @param deliveries how often the record was delivered, this time included
 */
public record ShareStep(
        Kind kind, long sinceMicros, long micros, int partition, long offset, int deliveries, String value) {
    /** How far the consumer has come with the record. */
    public enum Kind {
        /** It has it. */
        GOT,
        /** It is about to tell the broker what is to become of it. */
        SAYS,
        /** The broker has confirmed that. */
        SETTLED
    }

    /** Shorter than what a pipe takes at once: a line of a process that is killed is there or not, and never torn. */
    public String line() {
        return "%s %s %s %s %s %s %s".formatted(kind, sinceMicros, micros, partition, offset, deliveries, value);
    }

    /** The step that a line tells of; empty for what else a process may say. */
    public static Optional<ShareStep> parse(String line) {
        String[] parts = line.split(" ", 7);
        boolean known = parts.length == 7
                && Arrays.stream(Kind.values()).anyMatch(kind -> kind.name().equals(parts[0]));
        return known
                ? Optional.of(new ShareStep(
                        Kind.valueOf(parts[0]),
                        Long.parseLong(parts[1]),
                        Long.parseLong(parts[2]),
                        Integer.parseInt(parts[3]),
                        Long.parseLong(parts[4]),
                        Integer.parseInt(parts[5]),
                        parts[6]))
                : Optional.empty();
    }

    String place() {
        return partition + ":" + offset;
    }
}
