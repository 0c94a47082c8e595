package io.millrace.coordinator.transaction.restore;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.service.TransactionEffects;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.DeletionImage;
import io.millrace.metadata.MetadataChange.MarkersSkipped;
import io.millrace.metadata.SkippedMarkers;
import io.millrace.metadata.SkippedMarkers.Marker;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.partition.transaction.TransactionMarker;
import io.millrace.partition.transaction.TransactionMarkers;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records a transaction's outcome in the metadata if its markers cannot reach a log that may be restored. A coordinator remembers only
 * a producer's latest transaction, and markers are addressed by name, so they may also have gone to a new topic.
 *
 * <p>Thread-safe because its index is immutable.
 */
public final class SkippedMarkerRecorder implements TransactionEffects.Outcomes {
    private static final Logger LOG = LoggerFactory.getLogger(SkippedMarkerRecorder.class);
    private static final OperationError NOT_RECORDED = new OperationError(
            OperationError.Reason.COORDINATOR_NOT_AVAILABLE,
            "The outcome of the transaction could not be written to the metadata log.");

    private final ClusterView cluster;
    private final MetadataCommands metadata;
    private final DeletionTimes times;
    private volatile Index index = new Index(DeletionImage.NONE, Map.of());

    /** The topics that have lost their names, as they were at their deletion. */
    private record Index(DeletionImage deletions, Map<String, List<TopicRegistration>> byName) {}

    public SkippedMarkerRecorder(ClusterView cluster, MetadataCommands metadata, DeletionTimes times) {
        this.cluster = cluster;
        this.metadata = metadata;
        this.times = times;
    }

    /** A former coordinator records nothing, because the producer's next transaction may be the open one by now. */
    @Override
    public Future<Boolean> record(ClusterImage image, TransactionMarker marker, long startedMs, TopicPartition shard) {
        return record(
                image,
                skipped(image, marker, topic -> times.mayPrecedeDeletion(topic, startedMs)),
                now -> now.topic(shard.topic())
                        .flatMap(topic -> topic.partition(shard.partition()))
                        .filter(own -> own.leaderEpoch() == marker.coordinatorEpoch())
                        .isPresent());
    }

    /** Returns a leader's writer that also records its markers, whose coordinator may not know yet that their topic is a new one. */
    public TransactionMarkers recording(TransactionMarkers here) {
        return marker -> here.write(marker).compose(errors -> {
            List<TopicPartition> written = IntStream.range(0, errors.size())
                    .filter(index -> errors.get(index).isEmpty())
                    .mapToObj(marker.partitions()::get)
                    .toList();
            ClusterImage image = cluster.newestImage();
            return record(image, skipped(image, marker.withPartitions(written), times::isRecent), now -> true)
                    .map(recorded -> recorded ? errors : Collections.nCopies(errors.size(), Optional.of(NOT_RECORDED)));
        });
    }

    private Future<Boolean> record(
            ClusterImage image, Map<TopicId, List<Marker>> skipped, Predicate<ClusterImage> valid) {
        return changes(image, skipped, false).isEmpty() ? Future.succeededFuture(true) : submit(skipped, valid, false);
    }

    /** If the heap limit rejects the outcomes, it records that they are missing, which a restore then reports. */
    private Future<Boolean> submit(
            Map<TopicId, List<Marker>> skipped, Predicate<ClusterImage> valid, boolean heapFull) {
        return metadata.<Optional<List<MarkersSkipped>>>submit(state -> {
                    Optional<List<MarkersSkipped>> changes =
                            Optional.of(state.image()).filter(valid).map(now -> changes(now, skipped, heapFull));
                    return new Decision<>(List.copyOf(changes.orElse(List.of())), changes);
                })
                .compose(outcome -> {
                    if (outcome instanceof Outcome.Done<Optional<List<MarkersSkipped>>> done) {
                        done.value().orElse(List.of()).forEach(SkippedMarkerRecorder::warnIfFull);
                        return Future.succeededFuture(done.value().isPresent());
                    }
                    return !heapFull && outcome.error().reason() == OperationError.Reason.POLICY_VIOLATION
                            ? submit(skipped, valid, true)
                            : Future.succeededFuture(false);
                });
    }

    private static void warnIfFull(MarkersSkipped change) {
        if (change.markers().contains(SkippedMarkers.LIMIT_REACHED)) {
            LOG.warn(
                    "No more transaction outcomes are recorded for the deleted topic with ID {}, because it has {} or heap.metadata.max.bytes is reached."
                            + " If it has open transactions, a restore needs --allow-missing",
                    change.topicId(),
                    SkippedMarkers.MAX_WRITERS);
        }
    }

    private Map<TopicId, List<Marker>> skipped(
            ClusterImage image, TransactionMarker marker, Predicate<TopicId> mayBeOpenIn) {
        // With an epoch per transaction, the marker has the next one.
        short recordEpoch =
                (short) (marker.producerEpoch() - (marker.transactionVersion() >= Transaction.EPOCH_FOR_EACH ? 1 : 0));
        Map<String, List<TopicRegistration>> byName = deletedByName(image);
        Map<TopicId, List<Marker>> skipped = new HashMap<>();
        for (TopicPartition partition : marker.partitions()) {
            for (TopicRegistration topic : byName.getOrDefault(partition.topic(), List.of())) {
                topic.partition(partition.partition())
                        .filter(deleted -> mayBeOpenIn.test(topic.id()))
                        .ifPresent(deleted -> skipped.computeIfAbsent(topic.id(), first -> new ArrayList<>())
                                .add(new Marker(
                                        new SkippedMarkers.Writer(deleted.partition(), marker.producerId()),
                                        deleted.leaderEpoch(),
                                        recordEpoch,
                                        marker.commit())));
            }
        }
        return skipped;
    }

    private static List<MarkersSkipped> changes(
            ClusterImage image, Map<TopicId, List<Marker>> skipped, boolean heapFull) {
        List<MarkersSkipped> changes = new ArrayList<>();
        skipped.forEach((topic, markers) -> {
            SkippedMarkers known = image.deletions().skipped().get(topic);
            if (known != null && !known.isFull() && markers.stream().anyMatch(known::lacks)) {
                boolean full = heapFull || known.writers() >= SkippedMarkers.MAX_WRITERS;
                changes.add(new MarkersSkipped(topic, full ? List.of(SkippedMarkers.LIMIT_REACHED) : markers));
            }
        });
        return changes;
    }

    @SuppressWarnings("ReferenceEquality") // An image shares the instance with its predecessor unless it has changed.
    private Map<String, List<TopicRegistration>> deletedByName(ClusterImage image) {
        DeletionImage deletions = image.deletions();
        Index known = index;
        if (known.deletions() != deletions) {
            known = new Index(
                    deletions,
                    Stream.concat(deletions.restorable().values().stream(), deletions.restored().values().stream())
                            .map(SoftDeletedTopic::topic)
                            .filter(topic -> image.topic(topic.id())
                                    .map(deletions::isRenamed)
                                    .orElse(true))
                            .collect(Collectors.groupingBy(TopicRegistration::name)));
            index = known;
        }
        return known.byName();
    }
}
