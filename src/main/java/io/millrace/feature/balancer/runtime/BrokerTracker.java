package io.millrace.feature.balancer.runtime;

import io.millrace.common.Clock;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks how many replicas each broker has, and since when it has been down. Every broker does this, so that a
 * controller failover does not restart the wait for a dead broker. Only the controller's worker writes; any thread reads.
 */
public final class BrokerTracker implements ImageListener {
    /** A broker that lacks fewer replicas than this is not reported, however small its share. */
    private static final int MIN_MISSING_REPLICAS = 3;

    private final Clock clock;
    private final Map<Integer, Long> downSinceMs = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> replicas = new ConcurrentHashMap<>();

    public BrokerTracker(Clock clock) {
        this.clock = clock;
    }

    /** A broker with less than half of the mean number of replicas. Immutable. */
    public record Underloaded(int broker, int replicas, int meanReplicas) {
        public String message() {
            return "Broker %s has %s replicas, and the mean is %s. Set balance=on to give it its share."
                    .formatted(broker, replicas, meanReplicas);
        }
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        for (int id : delta.changedBrokers()) {
            BrokerRegistration broker = delta.current().brokers().get(id);
            if (broker == null || broker.active()) {
                downSinceMs.remove(id);
            } else {
                downSinceMs.putIfAbsent(id, clock.monotonicMs());
            }
        }
        Map<Integer, Integer> change = new HashMap<>();
        delta.deletedTopics().forEach(topic -> topic.partitions().forEach(gone -> count(change, gone, -1)));
        for (TopicDelta topic : delta.changedTopics()) {
            for (PartitionRegistration partition : topic.changedPartitions()) {
                topic.previousPartition(partition.partition()).ifPresent(before -> count(change, before, -1));
                count(change, partition, 1);
            }
        }
        change.forEach((broker, added) -> replicas.merge(broker, added, Integer::sum));
        return Future.succeededFuture();
    }

    private static void count(Map<Integer, Integer> counts, PartitionRegistration partition, int sign) {
        partition.replicas().forEach(broker -> counts.merge(broker, sign, Integer::sum));
    }

    /** Returns when each inactive broker was first seen to be down, in monotonic time. */
    Map<Integer, Long> downSinceMs() {
        return Map.copyOf(downSinceMs);
    }

    /** Returns those of the given brokers that have far less than their share of these brokers' replicas. */
    List<Underloaded> underloaded(List<Integer> brokers) {
        int mean = (int) brokers.stream().mapToInt(this::replicasOn).average().orElse(0);
        return brokers.stream()
                .map(broker -> new Underloaded(broker, replicasOn(broker), mean))
                .filter(broker -> 2 * broker.replicas() < mean && mean - broker.replicas() >= MIN_MISSING_REPLICAS)
                .toList();
    }

    private int replicasOn(int broker) {
        return replicas.getOrDefault(broker, 0);
    }
}
