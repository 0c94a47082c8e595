package io.millrace.feature.queues.http.dlq;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.partition.LeaderCounts;
import io.millrace.feature.queues.partition.LeaderCounts.Report;
import io.millrace.http.AsyncLoop;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Waits for the DLQ writes of a group's failed records, which follow their acknowledgement. Asking a leader also resumes the writes
 * that a restart has interrupted. Immutable.
 */
record PendingDeadLetters(Vertx vertx, Clock clock, LeaderCounts leaders) {
    private static final int MAX_CONCURRENT_PARTITIONS = 32;
    private static final long TIMEOUT_MS = 5_000;
    private static final long POLL_MS = 20;

    /** Waits briefly for the records that have failed so far. Returns why some of them may not be in the DLQ. */
    Future<List<String>> await(String groupId, TopicRegistration topic) {
        long deadlineMs = clock.monotonicMs() + TIMEOUT_MS;
        List<String> problems = new ArrayList<>();
        return AsyncLoop.inBatches(
                        IntStream.range(0, topic.partitions().size()).boxed().toList(),
                        MAX_CONCURRENT_PARTITIONS,
                        partition -> poll(new ShareKey(groupId, topic.id(), partition), Long.MAX_VALUE, deadlineMs)
                                .onSuccess(cause -> cause.ifPresent(why -> problems.add("Failed records of "
                                        + topic.name() + "-" + partition + " may not be in the DLQ yet. " + why))))
                .map(problems);
    }

    /** @param failedBefore the count at the first poll. Later failures are not awaited, because they may never end */
    private Future<Optional<String>> poll(ShareKey key, long failedBefore, long deadlineMs) {
        return leaders.counts(key).compose(outcome -> {
            if (!(outcome instanceof Outcome.Done<Optional<Report>> done)) {
                return Future.succeededFuture(Optional.of(outcome.error().message()));
            }
            long pending = done.value().map(Report::archiving).orElse(0L);
            long failed = done.value().map(report -> report.counts().failed()).orElse(0L);
            if (pending == 0 || failed - pending >= failedBefore) {
                return Future.succeededFuture(Optional.empty());
            }
            return clock.monotonicMs() >= deadlineMs
                    ? Future.succeededFuture(Optional.of("If this lasts, the dead-letters alert gives the cause."))
                    : vertx.timer(POLL_MS).compose(due -> poll(key, Math.min(failed, failedBefore), deadlineMs));
        });
    }
}
