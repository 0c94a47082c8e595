package io.millrace.feature.queues.http.dlq;

import io.millrace.feature.queues.http.dlq.DeadLetterViews.OpenCount;
import io.millrace.feature.queues.http.dlq.UnresolvedDeadLetters.Count;
import io.millrace.http.AsyncLoop;
import io.millrace.http.Problems;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the unresolved records of each DLQ whose first partition this broker leads. It uses only stored state, so the counts survive
 * restarts and failovers. A DLQ that cannot be counted keeps its previous count. One round runs at a time.
 */
record DeadLetterMonitor(DeadLetterRoutes.Dependencies broker, DeadLetterTopicLookup topics, DeadLetterViews views) {
    private static final Logger log = LoggerFactory.getLogger(DeadLetterMonitor.class);
    private static final long INTERVAL_MS = 5_000;

    void start(UnresolvedDeadLetters results) {
        broker.vertx()
                .setTimer(
                        INTERVAL_MS,
                        due -> round(results).onSuccess(results::set).onComplete(done -> start(results)));
    }

    private Future<List<Count>> round(UnresolvedDeadLetters previous) {
        List<Count> counts = new ArrayList<>();
        List<TopicRegistration> led = topics.all().stream()
                .filter(dlq ->
                        dlq.partitions().get(0).leader() == broker.forwarded().nodeId())
                .toList();
        return AsyncLoop.forEach(
                        led,
                        dlq -> count(dlq).map(counts::add).otherwise(failure -> {
                            log.debug("Failed to count the unresolved records of DLQ {}.", dlq.name(), failure);
                            previous.of(dlq.name()).ifPresent(counts::add);
                            return false;
                        }))
                .map(counts);
    }

    /** Returns whether a DLQ, which any broker may lead, exists and raises no alert. */
    Future<Boolean> isResolved(String name) {
        return broker.cluster()
                .image()
                .topic(name)
                .map(dlq -> count(dlq).map(count -> count.recent().records() == 0))
                .orElseGet(() -> Future.succeededFuture(false));
    }

    private Future<Count> count(TopicRegistration dlq) {
        return views.openCount(dlq).compose(open -> {
            if (open.records() == 0) {
                return Future.succeededFuture(new Count(dlq.name(), List.of(), open, open));
            }
            OpenCount[] recent = {OpenCount.NONE};
            return AsyncLoop.forEach(
                            IntStream.range(0, dlq.partitions().size()).boxed().toList(),
                            partition -> recentCount(dlq, partition).map(count -> recent[0] = recent[0].plus(count)))
                    .map(done -> new Count(dlq.name(), topics.writers(dlq.name()), open, recent[0].atMost(open)));
        });
    }

    private Future<OpenCount> recentCount(TopicRegistration dlq, int partition) {
        OffsetQuery since = new OffsetQuery.AtTimestamp(
                broker.clock().nowMs() - UnresolvedDeadLetters.RECENT_MS, FetchIsolation.HIGH_WATERMARK);
        return broker.offsets()
                .find(new PartitionRef(dlq.id(), dlq.name(), partition, -1), since)
                .map(Problems::valueOf)
                .compose(first ->
                        first < 0 ? Future.succeededFuture(OpenCount.NONE) : views.openCount(dlq, partition, first));
    }
}
