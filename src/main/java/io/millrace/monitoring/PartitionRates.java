package io.millrace.monitoring;

import io.millrace.common.TopicId;
import io.millrace.common.metrics.Traffic.Counts;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The throughput of this broker's partitions and topics between the last two samples. Thread-safe for one sampler and
 * any number of readers, because results are published as immutable values.
 */
public final class PartitionRates {
    private static final int MAX_PARTITIONS = 100;

    private final BiConsumer<TopicId, Counts> listener;

    private volatile List<Rate> hottest = List.of();
    private volatile Map<String, Rate> topics = Map.of();
    /** The values at the last sample. Confined to the sampler, like the fields below. */
    private final Map<HostedPartition, Totals> byPartition = new HashMap<>();

    private Totals all = Totals.NONE;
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

    /** The traffic and log size of one partition, or the sum of several. Immutable. */
    record Totals(Counts traffic, long logBytes) {
        static final Totals NONE = new Totals(Counts.NONE, 0);

        Totals replace(Totals old, Totals now) {
            return new Totals(traffic.minus(old.traffic).plus(now.traffic), logBytes - old.logBytes + now.logBytes);
        }
    }

    /** Passes the traffic of each new or changed partition since the previous sample to a listener. */
    PartitionRates(BiConsumer<TopicId, Counts> listener) {
        this.listener = listener;
    }

    /**
     * Takes a sample and returns the totals of all partitions. Reads only the partitions that have changed. The traffic includes
     * that of removed partitions, so that a rate is never negative.
     */
    Totals sample(HostedPartitions partitions, long nowNanos) {
        double seconds = Math.max(1, nowNanos - lastSampleNanos) / 1e9;
        List<Rate> rates = new ArrayList<>();
        Map<String, Rate> byTopic = new HashMap<>();
        partitions.drainChanged(partition -> {
            Totals old = byPartition.getOrDefault(partition, Totals.NONE); // A new partition counts from zero.
            if (!partitions.contains(partition)) {
                byPartition.remove(partition);
                all = all.replace(old, new Totals(partition.traffic().counts(), 0));
                return;
            }
            Totals now =
                    new Totals(partition.traffic().counts(), partition.log().sizeBytes());
            byPartition.put(partition, now);
            listener.accept(partition.topicId(), now.traffic().minus(old.traffic()));
            all = all.replace(old, now);
            if (hasSample && now.traffic().bytes() > old.traffic().bytes()) {
                Rate rate = rate(partition, old.traffic(), now.traffic(), seconds);
                rates.add(rate);
                byTopic.merge(rate.topic(), rate, Rate::plus);
            }
        });
        partitions.drainViewBytes((view, bytes) -> {
            if (hasSample) {
                byTopic.put(view, new Rate(view, Rate.ALL, 0, 0, bytes / seconds));
            }
        });
        rates.sort(Comparator.comparingDouble(Rate::bytes).reversed());
        hottest = List.copyOf(rates.subList(0, Math.min(MAX_PARTITIONS, rates.size())));
        topics = Map.copyOf(byTopic);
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

    /** Topics and views with traffic, by name. A topic's traffic includes that of its views. */
    public Map<String, Rate> topics() {
        return topics;
    }
}
