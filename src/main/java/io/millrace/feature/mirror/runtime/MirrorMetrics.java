package io.millrace.feature.mirror.runtime;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lag metrics of the mirror partitions that this broker leads, by link and topic. Thread-safe because it only reads.
 */
public final class MirrorMetrics implements MetricsSource {
    private final MirrorService mirrors;
    private final int maxSeries;

    /**
     * Creates the mirror metrics.
     *
     * @param maxSeries the limit on topics with their own series; the highest lags are kept
     */
    public MirrorMetrics(MirrorService mirrors, int maxSeries) {
        this.mirrors = mirrors;
        this.maxSeries = maxSeries;
    }

    private record Lag(String link, String topic, long records, long ms, long stalled, boolean known) {
        Lag plus(Lag other) {
            return new Lag(
                    link,
                    topic,
                    records + other.records,
                    Math.max(ms, other.ms),
                    stalled + other.stalled,
                    known && other.known);
        }
    }

    @Override
    public void addTo(Exposition out) {
        Map<List<String>, Lag> byTopic = new HashMap<>();
        mirrors.links()
                .forEach((link, open) -> open.partitions().values().forEach(partition -> {
                    String topic = partition.topicPartition().topic();
                    long stalled = partition.error().isPresent() ? 1 : 0;
                    boolean known =
                            partition.isCurrent() && !open.link().options().paused();
                    byTopic.merge(
                            List.of(link, topic),
                            new Lag(link, topic, partition.recordLag(), partition.timeLagMs(), stalled, known),
                            Lag::plus);
                }));
        List<Lag> shown = byTopic.values().stream()
                .sorted(Comparator.comparingLong(Lag::ms).reversed())
                .limit(maxSeries)
                .toList();
        out.gauge("millrace_mirror_records_behind", "Number of records at the source that are not yet mirrored");
        // An unknown lag is exported only as a lower bound, never as 0.
        shown.stream()
                .filter(topic -> topic.known() || topic.records() > 0)
                .forEach(topic -> out.sample(topic.records(), "link", topic.link(), "topic", topic.topic()));
        out.gauge(
                "millrace_mirror_seconds_behind", "Seconds since the mirror topic was last caught up with its source");
        shown.forEach(topic -> out.sample(topic.ms() / 1e3, "link", topic.link(), "topic", topic.topic()));
        out.gauge(
                "millrace_mirror_stalled_partitions",
                "Number of mirror partitions that cannot fetch from their source");
        shown.forEach(topic -> out.sample(topic.stalled(), "link", topic.link(), "topic", topic.topic()));
    }
}
