package io.millrace.partition.service;

import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import io.millrace.partition.transaction.TransactionCheck;
import io.millrace.partition.transaction.TransactionVerification;
import io.millrace.partition.transaction.TransactionVerifier;
import io.millrace.partition.transaction.VerificationRequest;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Verifies the partitions of one produce request with the transaction coordinator. The queries of the partition owners
 * are collected on the request's event loop and sent as a batch.
 *
 * <p>Thread-safe because the queue is concurrent. Bounded by the partitions of the request.
 */
final class RequestVerification implements TransactionVerifier {
    private final Context context;
    private final TransactionScope transaction;
    private final TransactionVerification coordinator;
    private final ConcurrentLinkedQueue<PendingVerification> pending = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private record PendingVerification(
            TopicPartition partition, VerificationRequest verification, Consumer<Optional<OperationError>> onResult) {}

    private record Producer(long id, short epoch) {}

    RequestVerification(Context context, TransactionScope transaction, TransactionVerification coordinator) {
        this.context = context;
        this.transaction = transaction;
        this.coordinator = coordinator;
    }

    @Override
    public void verify(
            TopicPartition partition, VerificationRequest verification, Consumer<Optional<OperationError>> onResult) {
        pending.add(new PendingVerification(partition, verification, onResult));
        if (scheduled.compareAndSet(false, true)) {
            context.runOnContext(ignored -> sendRequests());
        }
    }

    private void sendRequests() {
        scheduled.set(false); // Done before draining the queue, so that later queries trigger their own request.
        Map<Producer, List<PendingVerification>> byProducer = new LinkedHashMap<>();
        for (PendingVerification question = pending.poll(); question != null; question = pending.poll()) {
            VerificationRequest verification = question.verification();
            byProducer
                    .computeIfAbsent(
                            new Producer(verification.producerId(), verification.producerEpoch()),
                            _ -> new ArrayList<>())
                    .add(question);
        }
        byProducer.forEach(this::sendRequests);
    }

    private void sendRequests(Producer producer, List<PendingVerification> asked) {
        List<TopicPartition> partitions =
                asked.stream().map(PendingVerification::partition).toList();
        TransactionCheck check = new TransactionCheck(
                transaction.transactionalId(),
                producer.id(),
                producer.epoch(),
                partitions,
                transaction.addsPartitions());
        coordinator.check(check).onSuccess(refusals -> {
            for (int i = 0; i < asked.size(); i++) {
                asked.get(i).onResult().accept(refusals.get(i).map(this::toProduceError));
            }
        });
    }

    /** Maps transient errors to one that every client retries without looking for a new leader. */
    private OperationError toProduceError(OperationError operationError) {
        return switch (operationError.reason()) {
            case NOT_COORDINATOR,
                    COORDINATOR_NOT_AVAILABLE,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    NODE_NOT_AVAILABLE,
                    THROTTLED ->
                new OperationError(OperationError.Reason.NOT_ENOUGH_REPLICAS, unverified(operationError));
            case PRODUCER_FENCED ->
                new OperationError(OperationError.Reason.INVALID_PRODUCER_EPOCH, operationError.message());
            default -> operationError;
        };
    }

    private String unverified(OperationError operationError) {
        return "transaction '" + transaction.transactionalId() + "' could not be verified; retry the request: "
                + operationError.message();
    }
}
