package io.millrace.feature.queues.dlq;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.topic.DlqSources;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Stores the {@link DlqSources} of automatic DLQs. Thread-safe because its map is. */
public final class SourceRecorder {
    /** The time in which all brokers learn of a new source, and close the streams that it makes unauthorized. */
    private static final long SETTLE_MS = 2_000;

    private final Vertx vertx;
    private final Clock clock;
    private final ClusterView cluster;
    private final MetadataCommands metadata;
    private final DlqSources sources;
    private final Map<TopicId, Seen> seen = new ConcurrentHashMap<>();

    /** The sources of a DLQ, and when this broker first wrote with them. */
    private record Seen(String value, long sinceMs) {}

    public SourceRecorder(
            Vertx vertx, Clock clock, ClusterView cluster, MetadataCommands metadata, DlqSources sources) {
        this.vertx = vertx;
        this.clock = clock;
        this.cluster = cluster;
        this.metadata = metadata;
        this.sources = sources;
    }

    public boolean isAutomatic(TopicRegistration topic) {
        return sources.isAutomatic(cluster.image(), topic);
    }

    /** See {@link DlqSources#add}. It commits nothing for known sources, or for a DLQ that a user has set up. */
    public Future<Outcome<TopicRegistration>> add(TopicRegistration dlq, List<String> entries, boolean examined) {
        return sources.add(cluster.image(), dlq.id(), entries, examined).isEmpty()
                ? Future.succeededFuture(Outcome.done(dlq))
                : metadata.submit(state -> new Decision<>(
                        sources.add(state.image(), dlq.id(), entries, examined).stream()
                                .toList(),
                        dlq));
    }

    /** Adds sources, and completes when their records can be written. Only a DLQ that had other readers needs time for that. */
    Future<Outcome<TopicRegistration>> admit(TopicRegistration dlq, List<String> entries) {
        return add(dlq, entries, false).compose(added -> {
            long waitMs = !isAutomatic(dlq)
                            || String.join(",", entries).equals(dlq.overrides().get(DlqSources.KEY))
                    ? 0
                    : untilSettledMs(dlq.id());
            return waitMs > 0 ? vertx.timer(waitMs, TimeUnit.MILLISECONDS).map(added) : Future.succeededFuture(added);
        });
    }

    private long untilSettledMs(TopicId dlq) {
        String value = cluster.image()
                .topic(dlq)
                .map(topic -> topic.overrides().get(DlqSources.KEY))
                .orElse("");
        long nowMs = clock.monotonicMs();
        if (!seen.containsKey(dlq)) {
            seen.keySet().retainAll(cluster.image().topicsById().keySet());
        }
        Seen first = seen.merge(
                dlq, new Seen(value, nowMs), (old, now) -> old.value().equals(value) ? old : now);
        return first.sinceMs() + SETTLE_MS - nowMs;
    }
}
