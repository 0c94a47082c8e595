package io.millrace.feature.schedules.delivery;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.feature.schedules.index.Progress;
import io.millrace.log.record.Compression;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One transaction of a schedule partition's producer. Each has its own producer epoch, so sequence numbers start at 0.
 *
 * <p>Requests are idempotent, and are retried while another broker may be taking over. An abort would be correct too, but
 * read_uncommitted consumers would see the aborted records as duplicates. Confined to the dispatcher's thread.
 */
final class DeliveryTransaction {
    private static final long RETRY_TIMEOUT_MS = 15_000;
    private static final long RETRY_DELAY_MS = 100;

    private static final Set<Reason> RETRIABLE = EnumSet.of(
            Reason.NOT_LEADER,
            Reason.LEADER_NOT_AVAILABLE,
            Reason.NODE_NOT_AVAILABLE,
            Reason.TIMED_OUT,
            Reason.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            Reason.NOT_ENOUGH_REPLICAS,
            Reason.THROTTLED,
            Reason.STORAGE_ERROR,
            Reason.NOT_COORDINATOR,
            Reason.COORDINATOR_NOT_AVAILABLE,
            Reason.COORDINATOR_LOAD_IN_PROGRESS,
            Reason.CONCURRENT_TRANSACTIONS,
            Reason.UNKNOWN_TOPIC_OR_PARTITION,
            Reason.UNKNOWN_TOPIC_ID,
            Reason.SHUTTING_DOWN);

    /** The errors that blame the content of a batch. */
    private static final Set<Reason> INVALID_RECORDS = EnumSet.of(
            Reason.INVALID_RECORD, Reason.INVALID_TIMESTAMP, Reason.MESSAGE_TOO_LARGE, Reason.RECORD_LIST_TOO_LARGE);

    private final DeliveryCluster cluster;
    private final Clock clock;
    private final ProducerIdentity producer;
    private final Map<TopicPartition, Integer> nextSequences = new HashMap<>();
    private final Map<TopicPartition, String> failedAppends = new HashMap<>();

    DeliveryTransaction(DeliveryCluster cluster, Clock clock, ProducerIdentity producer) {
        this.cluster = cluster;
        this.clock = clock;
        this.producer = producer;
    }

    static boolean blamesRecords(OperationError error) {
        return INVALID_RECORDS.contains(error.reason());
    }

    Future<Void> add(List<TopicPartition> partitions) {
        return succeed(() -> cluster.addPartitions(producer, partitions).map(DeliveryTransaction::outcomeOf))
                .mapEmpty();
    }

    /**
     * Appends one batch.
     *
     * @return the error if the batch is certainly not in the log, in which case the transaction can continue
     */
    Future<Optional<OperationError>> append(
            TopicPartition partition, Compression compression, int count, Consumer<RecordBatchBuilder> records) {
        int sequence = nextSequences.getOrDefault(partition, 0);
        ByteBuffer batch;
        try (RecordBatchBuilder builder = new RecordBatchBuilder(compression, Compression.DEFAULT_LEVEL)) {
            records.accept(builder.producer(producer.producerId(), producer.epoch(), sequence)
                    .transactional());
            batch = builder.build();
        }
        // A leader assigns offsets in place, so each attempt needs its own copy.
        Supplier<Future<Optional<OperationError>>> attempt = () -> cluster.append(
                partition,
                ByteBuffer.allocate(batch.remaining()).put(batch.duplicate()).flip());
        return attempt.get().compose(error -> {
            if (error.isPresent() && (blamesRecords(error.get()) || error.get().reason() == Reason.DISK_FULL)) {
                return Future.succeededFuture(error);
            }
            nextSequences.put(partition, sequence + count);
            return retry(
                            outcomeOf(error),
                            () -> attempt.get().map(DeliveryTransaction::outcomeOf),
                            clock.monotonicMs() + RETRY_TIMEOUT_MS)
                    .recover(failure -> {
                        failedAppends.put(partition, String.valueOf(failure.getMessage()));
                        return Future.failedFuture(failure);
                    })
                    .map(appended -> Optional.empty());
        });
    }

    /** Returns the errors of the appends that made this transaction fail. */
    Map<TopicPartition, String> failedAppends() {
        return failedAppends;
    }

    /** Appends the progress record and returns its offset. */
    Future<Long> appendProgress(Progress progress, long nowMs) {
        RecordBatchBuilder batch = RecordBatchBuilder.uncompressed()
                .producer(producer.producerId(), producer.epoch(), RecordBatch.NO_SEQUENCE)
                .transactional();
        return cluster.appendProgress(progress.toBatch(batch, nowMs)).map(DeliveryException::valueOf);
    }

    /** Commits, and returns the identity for the next transaction. */
    Future<ProducerIdentity> commit() {
        return succeed(() -> cluster.end(producer, true));
    }

    private <T> Future<T> succeed(Supplier<Future<Outcome<T>>> request) {
        long deadlineMs = clock.monotonicMs() + RETRY_TIMEOUT_MS;
        return request.get().compose(outcome -> retry(outcome, request, deadlineMs));
    }

    private <T> Future<T> retry(Outcome<T> last, Supplier<Future<Outcome<T>>> request, long deadlineMs) {
        if (!(last instanceof Outcome.Refused<T> refused)) {
            return Future.succeededFuture(DeliveryException.valueOf(last));
        }
        return RETRIABLE.contains(refused.error().reason()) && clock.monotonicMs() < deadlineMs
                ? cluster.pause(RETRY_DELAY_MS)
                        .compose(paused -> request.get())
                        .compose(outcome -> retry(outcome, request, deadlineMs))
                : Future.failedFuture(new DeliveryException(refused.error()));
    }

    private static Outcome<Boolean> outcomeOf(Optional<OperationError> error) {
        return error.<Outcome<Boolean>>map(Outcome.Refused::new).orElseGet(() -> Outcome.done(true));
    }
}
