package io.millrace.partition.service;

import io.millrace.common.OperationError;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates records with a {@link ProduceValidator} before they are appended. Preserves their order, because a producer
 * keeps sending while the guard queries other brokers. Thread-safe because the map is concurrent; bounded by the
 * requests in flight.
 */
final class OrderedValidationQueue {
    private static final Logger log = LoggerFactory.getLogger(OrderedValidationQueue.class);

    private final TopicValidators validators;
    private final ConcurrentHashMap<HostedPartition, Future<Void>> waiting = new ConcurrentHashMap<>();

    OrderedValidationQueue(ProduceValidator validator, ScheduleValidator schedules) {
        this.validators = new TopicValidators(validator, schedules);
    }

    /**
     * Validates records and handles the result on the caller's context.
     *
     * @param verdict receives the reason for rejection, or empty if the records may be appended
     */
    void validate(
            Context caller, HostedPartition partition, ByteBuffer records, Consumer<Optional<OperationError>> verdict) {
        // Composed, so that a validator that throws fails only its own partition of the request.
        Future<Optional<OperationError>> looked = Future.succeededFuture()
                .compose(start -> validators.validate(
                        partition.topicPartition().topic(), partition.log().config(), records))
                .otherwise(failure -> {
                    log.error("{}: failed to validate records", partition.topicPartition(), failure);
                    return Optional.of(
                            new OperationError(
                                    OperationError.Reason.UNKNOWN_SERVER_ERROR,
                                    partition.topicPartition()
                                            + ": record validation failed with an internal error. See the broker log for details."));
                });
        if (looked.isComplete() && !waiting.containsKey(partition)) {
            verdict.accept(looked.result());
            return;
        }
        Promise<Void> done = Promise.promise();
        Future<Void> before = waiting.put(partition, done.future());
        (before == null ? Future.<Void>succeededFuture() : before)
                .compose(over -> looked)
                .onSuccess(rejection -> caller.runOnContext(ignored -> {
                    verdict.accept(rejection);
                    waiting.remove(
                            partition,
                            done.future()); // Completing earlier would let the next append overtake this one.
                    done.complete();
                }));
    }
}
