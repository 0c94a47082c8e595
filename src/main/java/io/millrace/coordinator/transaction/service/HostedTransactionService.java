package io.millrace.coordinator.transaction.service;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.coordinator.runtime.CoordinatorShard;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.coordinator.transaction.AddPartitions;
import io.millrace.coordinator.transaction.DescribeTransaction;
import io.millrace.coordinator.transaction.EndTransaction;
import io.millrace.coordinator.transaction.InitProducer;
import io.millrace.coordinator.transaction.ListTransactions;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.TransactionCommand;
import io.millrace.coordinator.transaction.TransactionEvent;
import io.millrace.coordinator.transaction.TransactionListing;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.rollback.ProducerIdRanges;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Routes requests to the local shard that coordinates a transactional ID, and supplies it with producer IDs.
 * Thread-safe because it has no mutable state.
 */
public final class HostedTransactionService implements TransactionService {
    private final CoordinatorDirectory<TransactionEvent> shards;
    private final ClusterView cluster;
    private final ProducerIdService producerIds;
    private final long maxListingBytes;

    /** @param maxListingBytes the most heap that the result of {@link #list} may take */
    public HostedTransactionService(
            CoordinatorDirectory<TransactionEvent> shards,
            ClusterView cluster,
            ProducerIdService producerIds,
            long maxListingBytes) {
        this.shards = shards;
        this.cluster = cluster;
        this.producerIds = producerIds;
        this.maxListingBytes = maxListingBytes;
    }

    @Override
    public Future<Outcome<ProducerIdentity>> initProducer(
            String transactionalId, int timeoutMs, Optional<ProducerIdentity> expected) {
        // Always pass a fresh ID, although it is rarely used: an increment is cheaper than a second round trip to the
        // shard.
        return producerIds
                .next()
                .compose(next -> next instanceof Outcome.Done<ProducerIdService.ProducerIdentity> fresh
                        ? submit(
                                        transactionalId,
                                        new InitProducer(
                                                transactionalId,
                                                timeoutMs,
                                                expected,
                                                fresh.value().producerId(),
                                                minProducerId(fresh.value().producerId())))
                                .map(outcome -> outcome.map(InitProducer.Reply::producer))
                        : refused(next));
    }

    private static <R> Future<Outcome<R>> refused(Outcome<?> outcome) {
        return Future.succeededFuture(outcome.propagate());
    }

    @Override
    public Future<List<Optional<OperationError>>> addPartitions(AddPartitions command) {
        List<Optional<OperationError>> unknown =
                command.partitions().stream().map(this::checkExists).toList();
        if (!command.verifyOnly() && unknown.stream().anyMatch(Optional::isPresent)) {
            return Future.succeededFuture(unknown.stream()
                    .map(refusal -> refusal.or(() -> Optional.of(new OperationError(
                            Reason.OPERATION_NOT_ATTEMPTED,
                            "The partition was not added, because other partitions in the request do not exist."))))
                    .toList());
        }
        return submit(command.transactionalId(), command)
                .map(outcome -> outcome instanceof Outcome.Done<AddPartitions.Reply> done
                        ? done.value().errors()
                        : Collections.nCopies(command.partitions().size(), Optional.of(outcome.error())));
    }

    /** A partition that is not in the metadata image cannot get a marker, so it must not join a transaction. */
    private Optional<OperationError> checkExists(TopicPartition partition) {
        Optional<TopicRegistration> found = cluster.image().topic(partition.topic());
        if (found.isPresent() && found.get().isView()) {
            return Optional.of(
                    new OperationError(Reason.INVALID_TOPIC, found.get().viewMessage("produce to")));
        }
        return found.flatMap(topic -> topic.partition(partition.partition())).isPresent()
                ? Optional.empty()
                : Optional.of(new OperationError(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION, "Partition " + partition + " does not exist."));
    }

    @Override
    public Future<Optional<OperationError>> addOffsets(
            String transactionalId, ProducerIdentity producer, String groupId) {
        Optional<TopicRegistration> offsets = cluster.image().topic(InternalTopics.CONSUMER_OFFSETS);
        if (offsets.isEmpty()) {
            return Future.succeededFuture(Optional.of(new OperationError(
                    Reason.COORDINATOR_NOT_AVAILABLE,
                    InternalTopics.CONSUMER_OFFSETS + " does not exist yet. Look up the group coordinator first.")));
        }
        TopicPartition partition = new TopicPartition(
                InternalTopics.CONSUMER_OFFSETS,
                ShardHash.partitionOf(groupId, offsets.get().partitions().size()));
        return addPartitions(new AddPartitions(transactionalId, producer, List.of(partition), 0, false))
                .map(refusals -> refusals.get(0));
    }

    @Override
    public Future<Outcome<ProducerIdentity>> end(
            String transactionalId, ProducerIdentity producer, boolean commit, int clientVersion) {
        return submit(
                        transactionalId,
                        new EndTransaction(
                                transactionalId,
                                producer,
                                commit,
                                clientVersion,
                                OptionalLong.empty(),
                                this::isDeleted))
                .compose(outcome -> outcome instanceof Outcome.Done<EndTransaction.Reply> done
                                && done.value() instanceof EndTransaction.Reply.NewProducerIdRequired
                        ? endWithFreshId(transactionalId, producer, commit, clientVersion)
                        : Future.succeededFuture(outcome))
                .map(outcome -> outcome.map(reply -> ((EndTransaction.Reply.Decided) reply).next()));
    }

    /** The absence of a topic proves nothing, because a broker that has just started briefly has an older image. */
    private boolean isDeleted(String topic) {
        ClusterImage image = cluster.image();
        return image.topic(topic).isEmpty()
                && image.deletions().restorable().values().stream()
                        .anyMatch(deleted -> deleted.topic().name().equals(topic));
    }

    private Future<Outcome<EndTransaction.Reply>> endWithFreshId(
            String transactionalId, ProducerIdentity producer, boolean commit, int clientVersion) {
        return producerIds
                .next()
                .compose(next -> next instanceof Outcome.Done<ProducerIdService.ProducerIdentity> fresh
                        ? submit(
                                transactionalId,
                                new EndTransaction(
                                        transactionalId,
                                        producer,
                                        commit,
                                        clientVersion,
                                        OptionalLong.of(fresh.value().producerId()),
                                        this::isDeleted))
                        : refused(next));
    }

    @Override
    public Future<Outcome<Transaction>> describe(String transactionalId) {
        return submit(transactionalId, new DescribeTransaction(transactionalId))
                .map(outcome -> outcome.map(DescribeTransaction.Reply::transaction));
    }

    @Override
    public Future<Outcome<ListTransactions.Reply>> list(ListTransactions command) {
        TransactionListing listing = new TransactionListing(command.limit(), maxListingBytes);
        return list(command, List.copyOf(shards.all()).iterator(), listing);
    }

    /** Queries one shard at a time, so that other commands run in between and only one partial result is on the heap. */
    private static Future<Outcome<ListTransactions.Reply>> list(
            ListTransactions command, Iterator<CoordinatorShard<TransactionEvent>> rest, TransactionListing listing) {
        if (!rest.hasNext() || listing.isTooLarge()) {
            return Future.succeededFuture(listing.result());
        }
        return rest.next().submit(command).compose(outcome -> {
            if (outcome instanceof Outcome.Done<ListTransactions.Reply> done) {
                listing.add(done.value());
            } else if (outcome instanceof Outcome.Refused<ListTransactions.Reply> failed
                    && failed.error().reason() != Reason.NOT_COORDINATOR) {
                return Future.succeededFuture(outcome);
            }
            return list(command, rest, listing);
        });
    }

    private <R> Future<Outcome<R>> submit(String transactionalId, TransactionCommand<R> command) {
        Optional<CoordinatorShard<TransactionEvent>> shard = cluster.image()
                .topic(InternalTopics.TRANSACTION_STATE)
                .flatMap(topic -> shards.find(ShardHash.partitionOf(
                        transactionalId, topic.partitions().size())));
        return shard.isPresent()
                ? shard.get().submit(command)
                : Future.succeededFuture(Outcome.refused(
                        Reason.NOT_COORDINATOR,
                        "This broker is not the coordinator of transactional ID '" + transactionalId
                                + "'. Rediscover the coordinator and retry."));
    }

    /**
     * After a metadata rollback, the next epochs of an old producer ID may already have been issued. A promoted mirror can have records of another producer with an ID that this cluster issued before its first link, and with an epoch that
     * would fence the owner here. Such IDs are replaced with ones from the current range.
     */
    private long minProducerId(long freshId) {
        long rangeStart = ProducerIdRanges.startOf(freshId);
        boolean replaces = ProducerIdRanges.mayFollowRollback(freshId)
                || (rangeStart > 0
                        && cluster.image().topicsById().values().stream().anyMatch(MirrorTopic::wasPromoted));
        return replaces ? rangeStart : 0;
    }
}
