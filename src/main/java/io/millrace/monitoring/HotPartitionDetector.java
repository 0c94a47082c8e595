package io.millrace.monitoring;

import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.monitoring.KeyRanking.Ranking;
import io.millrace.monitoring.PartitionRates.Rate;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the hottest partition that this broker leads, from the rates that it samples anyway and from the ISR map. It
 * reads keys from the log of that partition only, once a minute, so appends pay nothing.
 *
 * <p>{@link #check} is confined to one context; {@link #current} is thread-safe.
 */
public final class HotPartitionDetector {
    private static final Logger log = LoggerFactory.getLogger(HotPartitionDetector.class);

    private static final int MAX_CANDIDATES = 10;
    private static final int SAMPLE_BYTES = 2 << 20;
    private static final int KEYS = 5;
    private static final long SAMPLE_INTERVAL_MS = 60_000;
    private static final long MAX_REPORT_AGE_MS = 30_000;

    private final PartitionRates rates;
    private final KeyRanking keys;
    private final IsrMap isrMap;
    private final int nodeId;
    private Map<TopicPartition, Long> hotSinceMs = Map.of();
    private long sampledMs;
    private boolean checking;
    private volatile Optional<HotPartition> current = Optional.empty();

    public HotPartitionDetector(BrokerDiagnostics diagnostics, int nodeId) {
        this.rates = diagnostics.history().rates();
        this.keys = diagnostics.keys();
        this.isrMap = diagnostics.isrMap();
        this.nodeId = nodeId;
    }

    /** Returns the partition to raise an alert for. It stays the same while it is hot. */
    public Optional<HotPartition> current() {
        return current;
    }

    /**
     * Updates the result.
     *
     * @param minBytesPerSecond the rate below which no partition is hot; 0 if none ever is
     * @param afterMs how long a partition must have been hot
     * @param nowMs monotonic time
     */
    public void check(ClusterImage image, long minBytesPerSecond, long afterMs, long nowMs) {
        if (checking) {
            return;
        }
        List<HotPartition> hot = minBytesPerSecond == 0 ? List.of() : find(image, minBytesPerSecond);
        Map<TopicPartition, Long> since = new HashMap<>();
        hot.forEach(partition -> since.put(partition.id(), hotSinceMs.getOrDefault(partition.id(), nowMs)));
        hotSinceMs = since;
        Optional<HotPartition> next = hot.stream()
                .filter(partition -> nowMs - since.getOrDefault(partition.id(), nowMs) >= afterMs)
                .max(Comparator.comparing(this::isCurrent).thenComparingDouble(HotPartition::bytesPerSecond));
        if (next.isEmpty()) {
            current = next;
            return;
        }
        checking = true;
        sampleKeys(image, next.get(), nowMs).onComplete(sampled -> {
            if (sampled.failed()) {
                log.debug("Failed to sample the keys of {}", next.get().id(), sampled.cause());
            }
            current = sampled.failed() ? next : Optional.of(next.get().withKeys(sampled.result()));
            checking = false;
        });
    }

    private boolean isCurrent(HotPartition partition) {
        return current.filter(known -> known.id().equals(partition.id())).isPresent();
    }

    /** Keeps the previous sample while it is recent, or while the ranking is busy with a user's request. */
    private Future<Optional<Ranking>> sampleKeys(ClusterImage image, HotPartition partition, long nowMs) {
        Optional<Ranking> previous = isCurrent(partition) ? current.flatMap(HotPartition::keys) : Optional.empty();
        if (previous.isPresent() && nowMs - sampledMs < SAMPLE_INTERVAL_MS) {
            return Future.succeededFuture(previous);
        }
        sampledMs = nowMs;
        TopicRegistration topic = image.topic(partition.id().topic()).orElseThrow();
        return keys.of(topic, partition.id().partition(), SAMPLE_BYTES, KEYS)
                .map(outcome -> outcome instanceof Outcome.Done<Ranking> done ? Optional.of(done.value()) : previous);
    }

    private List<HotPartition> find(ClusterImage image, long minBytesPerSecond) {
        return rates.hottest().stream()
                .filter(rate -> 2 * rate.bytesIn() >= minBytesPerSecond && !InternalTopics.contains(rate.topic()))
                .sorted(Comparator.comparingDouble(Rate::bytesIn).reversed())
                .limit(MAX_CANDIDATES)
                .flatMap(rate -> image.topic(rate.topic()).flatMap(topic -> describe(topic, rate)).stream())
                .filter(partition -> partition.exceeds(minBytesPerSecond, isCurrent(partition)))
                .toList();
    }

    private Optional<HotPartition> describe(TopicRegistration topic, Rate rate) {
        return topicBytesIn(topic).stream()
                .mapToObj(total -> new HotPartition(
                        new TopicPartition(topic.name(), rate.partition()),
                        topic.partitions().size(),
                        rate.bytesIn(),
                        Math.max(0, total - rate.bytesIn()),
                        Optional.empty()))
                .findFirst();
    }

    /** Returns empty unless the rates of all leaders are known. */
    private OptionalDouble topicBytesIn(TopicRegistration topic) {
        Rate local = rates.topics().get(topic.name());
        double total = local == null ? 0 : local.bytesIn();
        List<Integer> otherLeaders = topic.partitions().stream()
                .map(PartitionRegistration::leader)
                .filter(leader -> leader != nodeId)
                .distinct()
                .toList();
        for (int leader : otherLeaders) {
            Optional<BrokerReport> report =
                    isrMap.report(leader, topic.id()::equals).filter(found -> found.ageMs() <= MAX_REPORT_AGE_MS);
            if (report.isEmpty()) {
                return OptionalDouble.empty();
            }
            total += report.get().replicas().stream()
                    .mapToDouble(replica -> (double) replica.rates().bytesIn())
                    .sum();
        }
        return OptionalDouble.of(total);
    }
}
