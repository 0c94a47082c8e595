package io.millrace.monitoring;

import io.millrace.common.metrics.Traffic.Counts;
import io.millrace.partition.HostedPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The throughput of this broker's partitions and topics between the last two samples. Thread-safe for one sampler and
 * any number of readers, because results are published as immutable values.
 */
public final class PartitionRates {
    private static final int MAX_PARTITIONS = 100;

    private volatile List<Rate> hottest = List.of();
    private volatile Map<String, Rate> topics = Map.of();
    /** The counts at the last sample. Confined to the sampler. */
    private Map<HostedPartition, Counts> previousCounts = new HashMap<>();

    private long lastSampleNanos;
    private boolean hasSample;

    /**
     * Throughput per second. Immutable.
     *
     * @param partition -1 for the total of a topic's local partitions
     */
    public record Rate(String topic, int partition, double recordsIn, double bytesIn, double bytesOut) {
        public static final int ALL = -1;

        double bytes() {
            return bytesIn + bytesOut;
        }

        private Rate plus(Rate other) {
            return new Rate(
                    topic, ALL, recordsIn + other.recordsIn, bytesIn + other.bytesIn, bytesOut + other.bytesOut);
        }
    }

    /** Takes a sample and returns the total counts of all partitions. */
    Counts sample(List<HostedPartition> partitions, long nowNanos) {
        double seconds = Math.max(1, nowNanos - lastSampleNanos) / 1e9;
        Map<HostedPartition, Counts> now = new HashMap<>();
        List<Rate> rates = new ArrayList<>();
        Map<String, Rate> byTopic = new HashMap<>();
        Counts all = Counts.NONE;
        for (HostedPartition partition : partitions) {
            Counts counts = partition.traffic().counts();
            now.put(partition, counts);
            all = all.plus(counts);
            Counts old = previousCounts.getOrDefault(partition, Counts.NONE); // A new partition counts from zero.
            if (hasSample && counts.bytes() > old.bytes()) {
                Rate rate = rate(partition, old, counts, seconds);
                rates.add(rate);
                byTopic.merge(rate.topic(), rate, (one, other) -> one.plus(other));
            }
        }
        rates.sort(Comparator.comparingDouble(Rate::bytes).reversed());
        hottest = List.copyOf(rates.subList(0, Math.min(MAX_PARTITIONS, rates.size())));
        topics = Map.copyOf(byTopic);
        previousCounts = now;
        lastSampleNanos = nowNanos;
        hasSample = true;
        return all;
    }

    private static Rate rate(HostedPartition partition, Counts old, Counts now, double seconds) {
        return new Rate(
                partition.topicPartition().topic(),
                partition.topicPartition().partition(),
                (now.recordsIn() - old.recordsIn()) / seconds,
                (now.bytesIn() - old.bytesIn()) / seconds,
                (now.bytesOut() - old.bytesOut()) / seconds);
    }

    /** Partitions with traffic, those with the most bytes first. */
    public List<Rate> hottest() {
        return hottest;
    }

    /** Topics with traffic, by name. */
    public Map<String, Rate> topics() {
        return topics;
    }
}
