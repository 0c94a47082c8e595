package io.millrace.coordinator.transaction.restore;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.coordinator.transaction.ListTransactions;
import io.millrace.coordinator.transaction.ListTransactions.Listed;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.TransactionEvent;
import io.millrace.coordinator.transaction.restore.RestoreMessages.Query;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.SkippedMarkers;
import io.millrace.metadata.SoftDeletedTopic;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells the leaders of restored partitions how their open transactions end, for the IDs that this broker coordinates. Immutable. */
public record TransactionResolver(
        int nodeId,
        ClusterView cluster,
        TransactionService coordinator,
        CoordinatorDirectory<TransactionEvent> shards,
        DeletionTimes deletions) {

    /** Fails unless the result covers every shard of this broker, because a producer that no broker knows is aborted. */
    Future<Outcome<List<Resolution>>> resolve(List<Query> queries) {
        ClusterImage image = cluster.image();
        if (!hostsAllShards(image)) {
            return Future.succeededFuture(retryLater());
        }
        Set<Long> producerIds = queries.stream().map(Query::producerId).collect(Collectors.toSet());
        return coordinator
                .list(new ListTransactions(Set.of(), producerIds, -1, Optional.empty()))
                .compose(outcome -> {
                    if (!(outcome instanceof Outcome.Done<ListTransactions.Reply> done) || !hostsAllShards(image)) {
                        return Future.succeededFuture(retryLater());
                    }
                    Map<Long, Listed> byProducer = new HashMap<>();
                    done.value().transactions().forEach(listed -> byProducer.put(listed.producerId(), listed));
                    List<Future<Optional<Resolution>>> results = queries.stream()
                            .map(query ->
                                    resolve(image, query, Optional.ofNullable(byProducer.get(query.producerId()))))
                            .toList();
                    return Future.all(results).map(all -> {
                        List<Resolution> found = results.stream()
                                .flatMap(one -> one.result().stream())
                                .toList();
                        return found.size() == queries.size() ? Outcome.done(found) : retryLater();
                    });
                });
    }

    /**
     * Returns empty if the leader must ask again. Markers are skipped until the image has the topic.
     *
     * @param before the image from before the transaction was listed
     */
    private Future<Optional<Resolution>> resolve(ClusterImage before, Query query, Optional<Listed> listed) {
        ClusterImage image = cluster.newestImage();
        int number = query.partition().partition();
        SoftDeletedTopic deleted = before.topic(query.partition().topic())
                .map(topic -> image.deletions().restored().get(topic.id()))
                .orElse(null);
        if (deleted == null) {
            return Future.succeededFuture(Optional.empty());
        }
        TopicId topic = deleted.topic().id();
        Optional<SkippedMarkers> recorded = Resolution.recorded(image, topic, number);
        SkippedMarkers.Writer writer = new SkippedMarkers.Writer(number, query.producerId());
        if (recorded.flatMap(markers -> markers.find(writer, image.deletions().epochBeforeRestore(topic, number)))
                .isPresent()) {
            return Future.succeededFuture(Optional.empty()); // The leader's next image has the outcome.
        }
        if (listed.isEmpty()) {
            return Future.succeededFuture(Optional.of(Resolution.UNKNOWN));
        }
        String id = listed.get().transactionalId();
        Transaction known = listed.get().transaction();
        TopicPartition former = new TopicPartition(deleted.topic().name(), number);
        // A predecessor that ended after the deletion would have been recorded.
        boolean first = recorded.filter(markers -> !markers.isFull()).isPresent()
                && known.partitions().contains(former)
                && deletions.mayPrecedeDeletion(topic, known.startedMs());
        Optional<Resolution> resolution = Resolution.of(
                known,
                former,
                !former.equals(query.partition()),
                query.epoch(),
                first
                        ? Resolution.Began.BEFORE_DELETION
                        : deletions.began(image, topic, number, id, known.startedMs()));
        return resolution.isPresent()
                ? Future.succeededFuture(resolution)
                // The new epoch fences the producer, as after a timeout.
                : coordinator
                        .end(id, known.producer(), false, Transaction.EPOCH_FOR_EACH)
                        .map(aborted ->
                                aborted instanceof Outcome.Done<?> ? Optional.of(Resolution.ABORT) : Optional.empty());
    }

    private boolean hostsAllShards(ClusterImage image) {
        return image.topic(InternalTopics.TRANSACTION_STATE).stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(shard -> shard.leader() != nodeId
                        || shards.find(shard.partition()).isPresent());
    }

    private Outcome<List<Resolution>> retryLater() {
        return Outcome.refused(
                Reason.COORDINATOR_NOT_AVAILABLE, "The transaction coordinator on broker " + nodeId + " is not ready.");
    }
}
