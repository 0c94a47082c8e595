package io.millrace.coordinator.transaction.service;

import io.millrace.common.Backoff;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.Effect;
import io.millrace.coordinator.runtime.Effects;
import io.millrace.coordinator.runtime.ServingShard;
import io.millrace.coordinator.transaction.AbortTimedOut;
import io.millrace.coordinator.transaction.FreshProducerIdForAbort;
import io.millrace.coordinator.transaction.MarkersWritten;
import io.millrace.coordinator.transaction.TransactionCommand;
import io.millrace.coordinator.transaction.WriteMarkers;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.transaction.TransactionMarker;
import io.millrace.partition.transaction.TransactionMarkers;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the side effects of transaction coordinators. It writes markers, in rounds, until each partition has one or
 * is deleted, and it fetches producer IDs. Retries for as long as this broker serves the shard.
 *
 * <p>Thread-safe because each round is confined to its shard's context. Bounded by the prepared transactions.
 */
public final class TransactionEffects implements Effects {
    private static final Logger log = LoggerFactory.getLogger(TransactionEffects.class);
    private static final Backoff BACKOFF = new Backoff(20, 1_000);

    private final Vertx vertx;
    private final ClusterView cluster;
    private final TransactionMarkers markers;

    private final ProducerIdService producerIds;

    public TransactionEffects(
            Vertx vertx, ClusterView cluster, TransactionMarkers markers, ProducerIdService producerIds) {

        this.vertx = vertx;
        this.cluster = cluster;
        this.markers = markers;

        this.producerIds = producerIds;
    }

    @Override
    public void execute(Effect effect, ServingShard shard) {
        if (effect instanceof WriteMarkers wanted) {
            write(wanted, wanted.partitions(), shard, BACKOFF.initialMs());
        } else {
            fetchId((FreshProducerIdForAbort) effect, shard, BACKOFF.initialMs());
        }
    }

    private void write(
            WriteMarkers wanted, List<TopicPartition> remainingPartitions, ServingShard shard, long pauseMs) {
        if (!shard.isServing()) {
            return;
        }
        TransactionMarker marker = new TransactionMarker(
                wanted.producer().producerId(),
                wanted.producer().epoch(),
                shard.leaderEpoch(),
                wanted.commit(),
                (short) wanted.transactionVersion(),
                remainingPartitions);
        markers.write(marker)
                .map(errors -> finishRound(wanted, marker, errors, shard))
                .onComplete(written -> {
                    List<TopicPartition> stillLeft = written.succeeded() ? written.result() : remainingPartitions;
                    if (written.failed()) {
                        log.error(
                                "Failed to write the transaction markers of '{}'",
                                wanted.transactionalId(),
                                written.cause());
                    }
                    if (stillLeft.isEmpty()) {
                        submitWithRetry(
                                new MarkersWritten(wanted.transactionalId(), wanted.producer()),
                                shard,
                                BACKOFF.initialMs());
                    } else {
                        vertx.setTimer(pauseMs, later -> write(wanted, stillLeft, shard, BACKOFF.nextMs(pauseMs)));
                    }
                });
    }

    /** Returns the partitions for the next round. */
    private List<TopicPartition> finishRound(
            WriteMarkers wanted,
            TransactionMarker marker,
            List<Optional<OperationError>> refusals,
            ServingShard shard) {
        ClusterImage image = cluster.image();
        List<TopicPartition> asked = marker.partitions();
        List<TopicPartition> left = new ArrayList<>();
        for (int i = 0; i < asked.size(); i++) {
            TopicPartition partition = asked.get(i);
            Optional<OperationError> refusal = refusals.get(i);
            if (refusal.isPresent() && !isMarkerObsolete(image, wanted, partition, refusal.get(), shard)) {
                log.debug("A transaction marker of '{}' is delayed: {}", wanted.transactionalId(), refusal.get());
                left.add(partition);
            }
        }
        return left;
    }

    /** Returns whether a rejected marker is no longer needed. */
    private boolean isMarkerObsolete(
            ClusterImage image,
            WriteMarkers wanted,
            TopicPartition partition,
            OperationError operationError,
            ServingShard shard) {
        if (operationError.reason() == Reason.INVALID_PRODUCER_EPOCH
                || operationError.reason() == Reason.TRANSACTION_COORDINATOR_FENCED) {
            log.warn(
                    "{}: skipped the transaction marker of '{}', which is fenced by a newer producer or"
                            + " coordinator epoch: {}",
                    partition,
                    wanted.transactionalId(),
                    operationError.message());
            return true;
        }
        return isDeleted(image, partition, shard);
    }

    /**
     * Returns whether a partition was deleted. Only an image that includes the shard's epoch can tell, because it is
     * newer than all topics in the shard's transactions. A broker that has just started briefly has an older image.
     */
    private static boolean isDeleted(ClusterImage image, TopicPartition partition, ServingShard shard) {
        return registration(image, shard.topicPartition())
                        .filter(own -> own.leaderEpoch() >= shard.leaderEpoch())
                        .isPresent()
                && registration(image, partition).isEmpty();
    }

    private static Optional<PartitionRegistration> registration(ClusterImage image, TopicPartition partition) {
        return image.topic(partition.topic()).flatMap(topic -> topic.partition(partition.partition()));
    }

    private void fetchId(FreshProducerIdForAbort wanted, ServingShard shard, long pauseMs) {
        if (!shard.isServing()) {
            return;
        }
        producerIds.next().onSuccess(next -> {
            if (next instanceof Outcome.Done<ProducerIdService.ProducerIdentity> fresh) {
                long producerId = fresh.value().producerId();
                submitWithRetry(
                        new AbortTimedOut(wanted.transactionalId(), wanted.producer(), producerId),
                        shard,
                        BACKOFF.initialMs());
            } else {
                vertx.setTimer(pauseMs, later -> fetchId(wanted, shard, BACKOFF.nextMs(pauseMs)));
            }
        });
    }

    /** Submits a command to the state machine, retrying while it is busy. */
    private void submitWithRetry(TransactionCommand<?> news, ServingShard shard, long pauseMs) {
        if (shard.isServing()) {
            shard.submit(news).onSuccess(outcome -> {
                if (outcome instanceof Outcome.Refused<?>) {
                    vertx.setTimer(pauseMs, later -> submitWithRetry(news, shard, BACKOFF.nextMs(pauseMs)));
                }
            });
        }
    }
}
