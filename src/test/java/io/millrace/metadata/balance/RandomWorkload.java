package io.millrace.metadata.balance;

import static io.millrace.metadata.balance.SimulatedCluster.HOUR;

import io.millrace.metadata.balance.SimulatedCluster.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;

/**
 * Skewed, noisy load with a daily cycle. Topics differ in rate by orders of magnitude, and in their consumers, their
 * retention, the strength of their cycle and its peak hour. On top of that, each topic wanders by about 15% over half an
 * hour, each sample is off by up to 50%, and now and then a topic has a burst of five times its rate for five minutes.
 */
final class RandomWorkload implements LongConsumer {
    private static final double DAY_MS = 24.0 * HOUR;
    private static final double WANDER_MS = HOUR / 2.0;
    private static final long BURST_MS = 5 * SimulatedCluster.MINUTE;

    private final Random random;
    private final List<Topic> topics = new ArrayList<>();
    private long lastMs;

    private final class Topic {
        final List<Partition> partitions;
        final double[] rates;
        final int consumers = random.nextInt(4);
        final double retention = random.nextDouble(0.25, 2);
        final double amplitude = random.nextDouble(0.2, 0.6);
        final double peakMs = random.nextDouble(-3, 3) * HOUR;
        double wander;
        long burstEndMs;

        Topic(List<Partition> partitions) {
            this.partitions = partitions;
            double rate = random.nextInt(5) == 0 ? 0 : 200_000 * Math.exp(1.2 * random.nextGaussian());
            rates = partitions.stream()
                    .mapToDouble(partition -> rate * Math.exp(0.5 * random.nextGaussian()))
                    .toArray();
        }
    }

    private double bytesPerRate;

    RandomWorkload(Random random) {
        this.random = random;
    }

    void add(List<Partition> partitions) {
        topics.add(new Topic(partitions));
    }

    /** Sets the retention so that all replicas together take this much space. */
    void fill(double totalBytes) {
        double sum = 0;
        for (Topic topic : topics) {
            for (int at = 0; at < topic.rates.length; at++) {
                sum += topic.rates[at]
                        * topic.retention
                        * topic.partitions.get(at).state.replicas().size();
            }
        }
        bytesPerRate = totalBytes / sum;
    }

    @Override
    public void accept(long nowMs) {
        double kept = Math.exp((lastMs - nowMs) / WANDER_MS);
        for (Topic topic : topics) {
            topic.wander = topic.wander * kept + 0.15 * Math.sqrt(1 - kept * kept) * random.nextGaussian();
            if (random.nextDouble() < (nowMs - lastMs) / DAY_MS) {
                topic.burstEndMs = nowMs + BURST_MS;
            }
            double cycle = topic.amplitude * Math.cos(2 * Math.PI * (nowMs - topic.peakMs) / DAY_MS);
            double factor = (1 + cycle) * Math.exp(topic.wander) * (nowMs < topic.burstEndMs ? 5 : 1);
            for (int at = 0; at < topic.rates.length; at++) {
                Partition partition = topic.partitions.get(at);
                double noise = random.nextFloat() - 0.5;
                partition.bytesIn = (long) (topic.rates[at] * factor * (1 + noise));
                partition.bytesOut = partition.bytesIn * topic.consumers;
                // The size follows the cycle weakly, and jumps as segments are deleted.
                partition.sizeBytes =
                        (long) (topic.rates[at] * topic.retention * bytesPerRate * (1 + cycle / 10 + noise / 25));
            }
        }
        lastMs = nowMs;
    }
}
