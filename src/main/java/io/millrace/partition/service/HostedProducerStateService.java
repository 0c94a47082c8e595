package io.millrace.partition.service;

import io.millrace.common.ActiveProducer;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Queries producer state from the owners of this broker's replicas. Thread-safe because it has no mutable state. */
public final class HostedProducerStateService implements ProducerStateService {
    private final Vertx vertx;
    private final PartitionLookup lookup;

    public HostedProducerStateService(Vertx vertx, HostedPartitions directory, ClusterView cluster) {
        this.vertx = vertx;
        this.lookup = new PartitionLookup(directory, cluster);
    }

    @Override
    public Future<Outcome<List<ActiveProducer>>> activeProducers(PartitionRef partition) {
        if (lookup.isView(partition)) {
            // Not an error, because tools that look for hanging transactions query every topic that is listed.
            return Future.succeededFuture(lookup.resolveOffsets(partition).map(source -> List.of()));
        }
        return query(partition, hosted -> hosted.activeProducers(vertx.getOrCreateContext()));
    }

    @Override
    public Future<Outcome<Optional<ActiveProducer>>> findProducer(PartitionRef partition, long producerId) {
        return query(partition, hosted -> hosted.findProducer(vertx.getOrCreateContext(), producerId));
    }

    private <T> Future<Outcome<T>> query(PartitionRef partition, Function<HostedPartition, Future<Outcome<T>>> query) {
        Optional<HostedPartition> hosted = lookup.hosted(partition.topicId(), partition.topic(), partition.partition());
        Optional<OperationError> stale = hosted.flatMap(HostedPartition::staleMetadataError);
        if (stale.isPresent()) {
            return Future.succeededFuture(new Outcome.Refused<>(stale.get()));
        }
        return hosted.isPresent()
                ? query.apply(hosted.get())
                : Future.succeededFuture(new Outcome.Refused<>(
                        lookup.notHostedError(partition.topicId(), partition.topic(), partition.partition())));
    }
}
