package io.millrace.http.admin;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.millrace.common.Clock;
import io.millrace.common.RecordAmount;
import io.millrace.common.TopicId;
import io.millrace.http.AsyncLoop;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.LocalReplicas;
import io.millrace.monitoring.LocalReplicas.Replica;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Counts the records of many topics as {@link TopicUsage} counts those of one, cheaply enough for a list that is polled. A broker
 * counts a topic again only after its logs have changed, and for a limited time per request. It estimates the other topics, and
 * counts them first in the next request. Thread-safe because its cache is.
 */
final class TopicRecordCounts {
    private static final BrokerCall<Names, List<Share>> HERE =
            BrokerCall.ofList("topic-records", Names.class, Share.class);
    private static final long COUNTING_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long TIMEOUT_MS = 1_500;
    private static final int MAX_CACHED_PARTITIONS = 20_000;

    private record Names(List<String> topics) {}

    /** The records in the partitions of a topic that one broker leads. */
    private record Share(String topic, long records, boolean estimated) {}

    /** What changes with the records of a log. Compaction changes only the size. */
    private record Extent(int partition, long startOffset, long highWatermark, long sizeBytes) {}

    private record Counted(List<Extent> logs, RecordAmount amount, long atNanos) {}

    private final ClusterView cluster;
    private final LocalReplicas replicas;
    private final ScatterGather nodes;
    private final Clock clock;
    private final Cache<TopicId, Counted> counts = CacheBuilder.newBuilder()
            .maximumWeight(MAX_CACHED_PARTITIONS)
            .weigher((TopicId id, Counted counted) -> counted.logs().size())
            .concurrencyLevel(1)
            .expireAfterAccess(Duration.ofMinutes(10))
            .build();

    TopicRecordCounts(ClusterView cluster, LocalReplicas replicas, ScatterGather nodes, Clock clock) {
        this.cluster = cluster;
        this.replicas = replicas;
        this.nodes = nodes;
        this.clock = clock;
        nodes.serve(HERE, this::here);
    }

    /** Returns the counts by topic name. It omits a topic whose leaders do not all respond in time. */
    Future<Map<String, RecordAmount>> of(List<String> names) {
        return nodes.queryAll(HERE, new Names(names))
                .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .map(found -> found.results().stream()
                        .filter(share -> cluster.image()
                                .topic(share.topic())
                                .filter(found::coversAllLeaders)
                                .isPresent())
                        .collect(Collectors.toMap(
                                Share::topic,
                                share -> new RecordAmount(share.records(), 0, share.estimated()),
                                RecordAmount::plus)))
                .otherwise(Map.of());
    }

    private Future<List<Share>> here(Names names) {
        List<TopicRegistration> topics = names.topics().stream()
                .flatMap(name -> cluster.image().topic(name).stream())
                .toList();
        long startNanos = clock.nowNanos();
        Iterator<TopicRegistration> changed = topics.stream()
                .filter(topic -> !logs(topic).isEmpty() && !isCurrent(topic))
                .map(topic -> Map.entry(
                        topic,
                        last(topic).map(known -> startNanos - known.atNanos()).orElse(Long.MAX_VALUE)))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .iterator();
        return AsyncLoop.whileTrue(() -> changed.hasNext() && clock.nowNanos() - startNanos < COUNTING_NANOS
                        ? count(changed.next()).map(true)
                        : Future.succeededFuture(false))
                .map(done -> topics.stream().map(this::share).toList());
    }

    private Future<RecordAmount> count(TopicRegistration topic) {
        List<Extent> logs = logs(topic);
        return replicas.leaderRecords()
                .all(topic)
                .onSuccess(amount -> counts.put(topic.id(), new Counted(logs, amount, clock.nowNanos())));
    }

    /** Adds the offsets that the logs have gained or lost since they were counted. */
    private Share share(TopicRegistration topic) {
        List<Extent> logs = logs(topic);
        Counted last =
                last(topic).filter(known -> !logs.isEmpty()).orElse(new Counted(List.of(), RecordAmount.NONE, 0));
        return new Share(
                topic.name(),
                Math.clamp(last.amount().records() + offsets(logs) - offsets(last.logs()), 0, offsets(logs)),
                offsets(logs) > 0 && (last.amount().estimated() || !logs.equals(last.logs())));
    }

    private boolean isCurrent(TopicRegistration topic) {
        return last(topic).filter(known -> known.logs().equals(logs(topic))).isPresent();
    }

    private Optional<Counted> last(TopicRegistration topic) {
        return Optional.ofNullable(counts.getIfPresent(topic.id()));
    }

    private List<Extent> logs(TopicRegistration topic) {
        return replicas.of(topic).stream()
                .filter(Replica::serves)
                .map(log -> new Extent(log.partition(), log.logStartOffset(), log.highWatermark(), log.sizeBytes()))
                .toList();
    }

    private static long offsets(List<Extent> logs) {
        return logs.stream()
                .mapToLong(log -> Math.max(0, log.highWatermark() - log.startOffset()))
                .sum();
    }
}
