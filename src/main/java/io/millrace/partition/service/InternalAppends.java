package io.millrace.partition.service;

import io.millrace.common.Clock;
import io.millrace.common.Invariants;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.append.AppendBatch;
import io.millrace.partition.hosting.PartitionVerticles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Appends the cluster's own records to internal topics, which {@link HostedProduceService} rejects writes to. These
 * appends are accepted even when disk space is low. Stateless and thread-safe.
 */
public final class InternalAppends implements ProduceService {
    private final Vertx vertx;
    private final Clock clock;
    private final PartitionVerticles verticles;
    private final PartitionLookup lookup;
    private final Set<String> topics;

    /** Appends to the partitions of {@code topics} among those of {@code directory}. */
    public InternalAppends(
            Vertx vertx,
            Clock clock,
            HostedPartitions directory,
            PartitionVerticles verticles,
            ClusterView cluster,
            Set<String> topics) {
        this.vertx = vertx;
        this.clock = clock;
        this.verticles = verticles;
        this.lookup = new PartitionLookup(directory, cluster);
        this.topics = Set.copyOf(topics);
    }

    @Override
    public Future<List<Outcome<AppendReply>>> append(
            List<AppendCommand> commands, Optional<TransactionScope> transaction, short acks, int timeoutMs) {
        long deadlineNanos = clock.nowNanos() + timeoutMs * Clock.NANOS_PER_MS;
        AppendBatch batch = new AppendBatch(vertx.getOrCreateContext(), commands.size(), acks, deadlineNanos);
        for (int slot = 0; slot < commands.size(); slot++) {
            AppendCommand command = commands.get(slot);
            String topic = command.topic();
            Invariants.check(topics.contains(topic), "%s is not one of %s", topic, topics);
            Optional<HostedPartition> hosted = lookup.hosted(command.topicId(), topic, command.partition());
            if (hosted.isEmpty()) {
                batch.reject(slot, lookup.notHostedError(command.topicId(), topic, command.partition()));
            } else {
                hosted.get().append(batch, slot, command.records());
            }
        }
        verticles.wakeOwners();
        return batch.outcomes().map(HostedProduceService::replies);
    }
}
