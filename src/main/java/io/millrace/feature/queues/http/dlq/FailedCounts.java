package io.millrace.feature.queues.http.dlq;

import io.millrace.common.Outcome;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.dlq.DeadLetterHeaders;
import io.millrace.feature.queues.dlq.RemovalSummary;
import io.millrace.feature.queues.partition.LeaderCounts;
import io.millrace.feature.queues.partition.LeaderCounts.Failure;
import io.millrace.http.AsyncLoop;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes discarded and copied DLQ records out of the failed jobs that their queues count. It follows the ledger's write and is not
 * repeated, so it never hides a failed job. {@link FailedRecount} makes up for one that is lost. Immutable.
 */
record FailedCounts(ClusterView cluster, LeaderCounts leaders) {
    private static final Logger log = LoggerFactory.getLogger(FailedCounts.class);

    /** Fails with a retriable error unless the leaders that count these records have loaded their queues. */
    Future<?> requireLeaders(List<DeadLetterRecord> records) {
        return AsyncLoop.forEach(
                byQueue(records, offset -> true).keySet(),
                key -> leaders.counts(key)
                        .map(outcome -> outcome.orElseThrow(error -> new RequestRejectedException(
                                ProblemCode.NO_LEADER,
                                "Cannot update the failed jobs of group " + key.groupId() + ": "
                                        + EmbeddedMessage.asSentence(error.message())
                                        + " Retry when their source partition is available."))));
    }

    Map<ShareKey, List<Failure>> byQueue(List<DeadLetterRecord> records, LongPredicate isOpen) {
        Map<ShareKey, List<Failure>> byQueue = new HashMap<>();
        for (DeadLetterRecord record : records) {
            DeadLetterHeaders.Parsed headers = record.parsedHeaders();
            cluster.image()
                    .topic(headers.source().topic())
                    .filter(topic ->
                            record.isFrom(topic) && !headers.groupId().isEmpty() && isOpen.test(record.offset()))
                    // A record without a topic ID may be from an earlier topic that had more partitions.
                    .filter(topic ->
                            topic.partition(headers.source().partition()).isPresent())
                    .map(topic -> new ShareKey(
                            headers.groupId(), topic.id(), headers.source().partition()))
                    .ifPresent(key -> byQueue.computeIfAbsent(key, absent -> new ArrayList<>())
                            .add(new Failure(headers.offset(), RemovalSummary.jobsOf(headers))));
        }
        return byQueue;
    }

    /**
     * Returns whether all leaders have confirmed.
     *
     * @param before the marks that the ledger's write has replaced. Another request may have resolved some of the records
     */
    Future<Boolean> dismiss(List<DeadLetterRecord> records, ResolvedDeadLetters before) {
        boolean[] confirmed = {true};
        return AsyncLoop.forEach(
                        byQueue(records, before::isOpen).entrySet(),
                        queue -> leaders.dismiss(queue.getKey(), queue.getValue())
                                .map(outcome -> {
                                    if (outcome instanceof Outcome.Refused<?> refused) {
                                        confirmed[0] = false;
                                        log.info(
                                                "The failed jobs of group {} will be recounted when their leader responds: {}",
                                                queue.getKey().groupId(),
                                                refused.error().message());
                                    }
                                    return outcome;
                                }))
                .map(done -> confirmed[0]);
    }
}
