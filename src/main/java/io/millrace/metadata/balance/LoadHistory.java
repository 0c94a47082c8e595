package io.millrace.metadata.balance;

import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The last known size and the average load of every partition. Load is kept by partition rather than by broker, so a
 * move takes its history along and the next plan sees its effect at once. Not thread-safe.
 */
final class LoadHistory {
    static final long UNKNOWN_SIZE = -1;

    private final Map<TopicId, Topic> topics = new HashMap<>();
    private final Total writes = new Total(topic -> topic.writes);
    private final Total traffic = new Total(topic -> topic.traffic);
    private long lastSampleMs;
    private long observedMs;

    /** The history of one topic's partitions. */
    final class Topic {
        private final LoadShares writes = new LoadShares();
        private final LoadShares traffic = new LoadShares();
        private long[] sizes = new long[0];

        long sizeBytes(int partition) {
            return sizes[partition];
        }

        double writesPerSecond(int partition) {
            return writes.share(partition) * LoadHistory.this.writes.average;
        }

        double trafficPerSecond(int partition) {
            return traffic.share(partition) * LoadHistory.this.traffic.average;
        }

        private void clearSamples(int partitions) {
            int known = sizes.length;
            if (known < partitions) {
                sizes = Arrays.copyOf(sizes, partitions);
                Arrays.fill(sizes, known, partitions, UNKNOWN_SIZE);
            }
            writes.clearSamples(partitions);
            traffic.clearSamples(partitions);
        }
    }

    Topic topic(TopicId id) {
        return topics.computeIfAbsent(id, first -> new Topic());
    }

    /** Returns for how long load has been sampled. */
    long observedMs() {
        return observedMs;
    }

    /** Takes the sizes from all fresh reports. Takes the load only if every active broker has one. */
    void observe(BalanceInput input) {
        topics.keySet().removeIf(id -> !input.image().topicsById().containsKey(id));
        for (TopicRegistration topic : input.image().topicsById().values()) {
            topic(topic.id()).clearSamples(topic.partitions().size());
        }
        writes.sample = 0;
        traffic.sample = 0;
        boolean complete = true;
        for (BrokerRegistration broker : input.image().brokers().values()) {
            BrokerReport report = input.reports().get(broker.nodeId());
            if (report != null && report.ageMs() <= input.settings().maxReportAgeMs()) {
                report.replicas().forEach(replica -> sample(input, broker.nodeId(), replica));
            } else {
                complete &= !broker.active();
            }
        }
        long elapsedMs = observedMs == 0 ? 1 : input.nowMs() - lastSampleMs;
        lastSampleMs = input.nowMs();
        if (complete && elapsedMs > 0) {
            observedMs += elapsedMs;
            writes.update(input, elapsedMs);
            traffic.update(input, elapsedMs);
        }
    }

    private void sample(BalanceInput input, int nodeId, BrokerReport.Replica replica) {
        TopicRegistration registration =
                input.image().topicsById().get(replica.id().topicId());
        int partition = replica.id().partition();
        if (registration == null
                || partition >= registration.partitions().size()
                || registration.partitions().get(partition).leader() != nodeId) {
            return;
        }
        Topic topic = topic(registration.id());
        long bytesPerSecond = replica.bytesInPerSecond() + replica.bytesOutPerSecond();
        topic.sizes[partition] = replica.sizeBytes();
        topic.writes.sample(partition, replica.bytesInPerSecond());
        topic.traffic.sample(partition, bytesPerSecond);
        writes.sample += replica.bytesInPerSecond();
        traffic.sample += bytesPerSecond;
    }

    /** The load of the whole cluster, in bytes per second. It converts shares to rates. */
    private final class Total {
        private final Function<Topic, LoadShares> shares;
        private long sample;
        private double average;

        Total(Function<Topic, LoadShares> shares) {
            this.shares = shares;
        }

        void update(BalanceInput input, long elapsedMs) {
            BalanceSettings settings = input.settings();
            average += (sample - average) * elapsedMs / Math.min(observedMs, settings.persistMs() + elapsedMs);
            if (sample <= settings.minBytesPerSecond() * settings.minGainPercent() / 100) {
                return; // The shares of an idle cluster are noise.
            }
            double restarted = 0;
            double continued = 0;
            for (Topic topic : topics.values()) {
                restarted += shares.apply(topic).update((double) sample, elapsedMs, settings);
                continued += shares.apply(topic).scaleContinued(1);
            }
            if (restarted < 1 && continued > 0) {
                // What one partition gains in a jump, the others lose at once.
                for (Topic topic : topics.values()) {
                    shares.apply(topic).scaleContinued((1 - restarted) / continued);
                }
            }
        }
    }
}
