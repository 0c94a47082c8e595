package io.millrace.monitoring;

import io.millrace.common.TopicPartition;
import io.millrace.common.text.Amounts;
import io.millrace.monitoring.KeyRanking.Ranking;
import java.util.Locale;
import java.util.Optional;

/**
 * A partition that receives far more than the others of its topic, and what more partitions would change. Immutable.
 *
 * @param otherBytesPerSecond the total of the topic's other partitions
 * @param keys a sample of its latest records; empty until one has been read
 */
public record HotPartition(
        TopicPartition id, int partitions, double bytesPerSecond, double otherBytesPerSecond, Optional<Ranking> keys) {

    /** How many times the mean of the other partitions a hot partition receives. */
    private static final double SKEW = 4;

    private static final double DOMINANT_SHARE = 0.5;

    /**
     * Returns whether the partition is hot.
     *
     * @param isHotAlready halves both thresholds, so that a rate near them does not raise the alert again and again
     */
    boolean exceeds(long minBytesPerSecond, boolean isHotAlready) {
        double rate = isHotAlready ? 2 * bytesPerSecond : bytesPerSecond;
        double meanOfOthers = otherBytesPerSecond / Math.max(1, partitions - 1);
        return rate >= minBytesPerSecond && rate >= SKEW * meanOfOthers;
    }

    HotPartition withKeys(Optional<Ranking> sample) {
        return new HotPartition(id, partitions, bytesPerSecond, otherBytesPerSecond, sample);
    }

    /** Describes the load and the remedy. It contains no key, so it can go to logs and notifications. */
    public String message() {
        String load = partitions == 1
                ? "and is the only partition of its topic."
                : "which is %s of the traffic of its topic's %s."
                        .formatted(
                                percent(bytesPerSecond / (bytesPerSecond + otherBytesPerSecond)),
                                Amounts.count(partitions, "partition"));
        return "Partition %s receives %s/s, %s %s"
                .formatted(
                        id,
                        Amounts.bytes((long) bytesPerSecond),
                        load,
                        keys.filter(sample -> sample.records() > 0)
                                .map(this::advice)
                                .orElse("Its keys have not been sampled."));
    }

    private String advice(Ranking sample) {
        double keyless = (double) sample.withoutKey() / sample.records();
        if (keyless >= DOMINANT_SHARE) {
            return "%s of its latest records have no key, so the producers choose their partition. %s"
                    .formatted(
                            percent(keyless),
                            partitions == 1
                                    ? "More partitions would spread them, but records are ordered only within a partition."
                                    : "More partitions would not help until the producers spread them: check their partitioner.");
        }
        double top = (double) sample.keys().get(0).count() / sample.records();
        String remedy = top >= DOMINANT_SHARE
                ? "One key has %s of its latest records. More partitions would not spread them, because a key stays on one"
                        + " partition. Split that key in the producer, if its records need no common order."
                : "No key has more than %s of its latest records. More partitions would spread the keys, if the producers"
                        + " partition by key hash.";
        return String.format(Locale.ROOT, remedy, percent(top))
                + " Adding partitions moves keys to other partitions, so a key's new records can be consumed before its"
                + " older ones.";
    }

    private static String percent(double share) {
        return Math.max(1, Math.round(100 * share)) + "%";
    }
}
