package io.millrace.monitoring.audit;

import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.InternalTopicService;
import io.millrace.partition.service.AppendCommand;
import io.millrace.partition.service.AppendReply;
import io.millrace.security.audit.AuditEventQueue;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Writes audit events to {@code __millrace_audit}, creating the topic on the first event. A broker's events go to one
 * partition, in order; a failure may cause duplicates. Confined to one call at a time.
 */
public final class TopicDelivery {
    private static final short ACKS_ALL = -1;
    private static final int TIMEOUT_MS = 10_000;
    /** Long enough for a new leader to be elected. */
    private static final long FAILURE_GRACE_MS = Duration.ofSeconds(10).toMillis();

    private final AuditEventQueue events;
    private final InternalTopicService topics;
    private final Appender appends;
    private final int nodeId;
    private final Clock clock;
    private OptionalLong failingSinceMs = OptionalLong.empty();

    /** Appends to partitions, whichever broker leads them. */
    @FunctionalInterface
    public interface Appender {
        /** One outcome for each command, in the same order. */
        Future<List<Outcome<AppendReply>>> append(List<AppendCommand> commands, short acks, int timeoutMs);
    }

    /**
     * Creates the delivery for one broker's events.
     */
    public TopicDelivery(
            AuditEventQueue events, InternalTopicService topics, Appender appends, int nodeId, Clock clock) {
        this.events = events;
        this.topics = topics;
        this.appends = appends;
        this.nodeId = nodeId;
        this.clock = clock;
    }

    AuditEventQueue events() {
        return events;
    }

    /** Attempts to write the batch. The future never fails. */
    Future<Void> deliver(AuditEventQueue.Batch batch) {
        RecordBatchBuilder records = RecordBatchBuilder.uncompressed();
        long nowMs = clock.nowMs();
        batch.lines().forEach(line -> records.append(nowMs, null, ByteBuffer.wrap(line)));
        return topics.ensure(InternalTopics.AUDIT)
                .compose(found -> found instanceof Outcome.Done<TopicRegistration> topic
                        ? append(topic.value(), records)
                        : Future.succeededFuture(found.map(topic -> 0L)))
                .recover(failure -> Future.succeededFuture(
                        Outcome.refused(Reason.UNKNOWN_SERVER_ERROR, String.valueOf(failure.getMessage()))))
                .map(outcome -> {
                    onAppendResult(outcome, batch.lines().size());
                    return null;
                });
    }

    private Future<Outcome<Long>> append(TopicRegistration topic, RecordBatchBuilder records) {
        int partition = nodeId % topic.partitions().size();
        AppendCommand command = new AppendCommand(topic.id(), topic.name(), partition, records.build());
        return appends.append(List.of(command), ACKS_ALL, TIMEOUT_MS)
                .map(outcomes -> outcomes.get(0).map(AppendReply::baseOffset));
    }

    private void onAppendResult(Outcome<Long> outcome, int count) {
        if (outcome instanceof Outcome.Refused<Long> refused) {
            long nowMs = clock.monotonicMs();
            if (failingSinceMs.isEmpty()) {
                failingSinceMs = OptionalLong.of(nowMs);
            } else if (nowMs - failingSinceMs.getAsLong() >= FAILURE_GRACE_MS) {
                events.failed(refused.error().message());
            }
        } else {
            failingSinceMs = OptionalLong.empty();
            events.written(count);
        }
    }
}
