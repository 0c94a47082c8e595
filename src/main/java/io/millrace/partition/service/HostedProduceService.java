package io.millrace.partition.service;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.AppendOutcome;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.append.AppendBatch;
import io.millrace.partition.disk.DiskHeadroom;
import io.millrace.partition.disk.LowDiskSpaceState;
import io.millrace.partition.hosting.PartitionVerticles;
import io.millrace.partition.replica.LeaderState;
import io.millrace.partition.transaction.ProduceTransaction;
import io.millrace.partition.transaction.TransactionVerification;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Appends to the partitions hosted on this broker. Stateless and thread-safe. */
public final class HostedProduceService implements ProduceService {
    private final Vertx vertx;
    private final Clock clock;
    private final PartitionVerticles verticles;
    private final PartitionLookup lookup;
    private final TransactionVerification coordinators;
    private final OrderedValidationQueue validationQueue;
    private final UnhostedRejections unhostedRejections = new UnhostedRejections();
    private final LowDiskSpaceState lowSpaceState;
    private final Supplier<Optional<OperationError>> staleAclError;

    /**
     * Creates a service for the partitions of {@code directory}.
     *
     * @param coordinators consulted before the first append of a transaction
     * @param guard consulted before every append to a topic that has record validation enabled
     * @param schedules consulted before every append to a schedule topic
     * @param lowSpaceState the free disk space state
     * @param staleAclError the reason why credentials and ACLs may be stale; normally empty
     */
    public HostedProduceService(
            Vertx vertx,
            Clock clock,
            HostedPartitions directory,
            PartitionVerticles verticles,
            ClusterView cluster,
            TransactionVerification coordinators,
            ProduceValidator guard,
            ScheduleValidator schedules,
            LowDiskSpaceState lowSpaceState,
            Supplier<Optional<OperationError>> staleAclError) {
        this.vertx = vertx;
        this.clock = clock;
        this.verticles = verticles;
        this.lookup = new PartitionLookup(directory, cluster);
        this.coordinators = coordinators;
        this.validationQueue = new OrderedValidationQueue(guard, schedules);
        this.lowSpaceState = lowSpaceState;
        this.staleAclError = staleAclError;
    }

    @Override
    public Future<List<Outcome<AppendReply>>> append(
            List<AppendCommand> commands, Optional<TransactionScope> transaction, short acks, int timeoutMs) {
        if (!LeaderState.validAcks(acks)) {
            Outcome<AppendReply> refused = Outcome.refused(
                    OperationError.Reason.INVALID_REQUIRED_ACKS,
                    "acks=" + acks + " is invalid; it must be 0, 1 or -1 (all)");
            return Future.succeededFuture(Collections.nCopies(commands.size(), refused));
        }
        if (commands.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        Context caller = vertx.getOrCreateContext();
        long deadlineNanos = clock.nowNanos() + timeoutMs * 1_000_000L;
        AppendBatch batch = transaction.isEmpty()
                ? new AppendBatch(caller, commands.size(), acks, deadlineNanos)
                : AppendBatch.inTransaction(
                        caller, commands.size(), acks, deadlineNanos, inTransaction(caller, transaction.get()));
        Optional<OperationError> aclError = staleAclError.get();
        for (int slot = 0; slot < commands.size(); slot++) {
            submit(caller, batch, slot, commands.get(slot), aclError);
        }
        verticles.wakeOwners();
        return batch.outcomes().map(HostedProduceService::replies);
    }

    private ProduceTransaction inTransaction(Context caller, TransactionScope scope) {
        RequestVerification verification = new RequestVerification(caller, scope, coordinators);
        return new ProduceTransaction(scope.transactionalId(), scope.addsPartitions(), verification);
    }

    private void submit(
            Context caller, AppendBatch batch, int slot, AppendCommand command, Optional<OperationError> aclError) {
        Optional<HostedPartition> hosted = lookup.hosted(command.topicId(), command.topic(), command.partition());
        if (hosted.isEmpty()) {
            OperationError error = lookup.viewError(command.topicId(), command.topic(), "produce to")
                    .orElseGet(() -> lookup.notHostedError(command.topicId(), command.topic(), command.partition()));
            unhostedRejections.onRejected(command, error);
            batch.reject(slot, error);
        } else if (InternalTopics.contains(hosted.get().topicPartition().topic())) {
            batch.reject(slot, internalTopicError(hosted.get().topicPartition()));
        } else if (!unhostedRejections.admit(command)) {
            hosted.get()
                    .reject(
                            batch,
                            slot,
                            command.records(),
                            earlierBatchError(hosted.get().topicPartition()));
        } else if (aclError.isPresent()) {
            hosted.get().reject(batch, slot, command.records(), aclError.get());
        } else if (lowSpaceState.mayBeLow()
                && !lowSpaceState.admit(hosted.get(), command.records().remaining())) {
            hosted.get().reject(batch, slot, command.records(), diskFullError(hosted.get()));
        } else if (hosted.get().log().config().validatesRecords()) {
            validateAndAppend(caller, batch, slot, hosted.get(), command);
        } else {
            hosted.get().append(batch, slot, command.records());
        }
    }

    private void validateAndAppend(
            Context caller, AppendBatch batch, int slot, HostedPartition partition, AppendCommand command) {
        validationQueue.validate(caller, partition, command.records(), rejection -> {
            if (rejection.isPresent()) {
                partition.reject(batch, slot, command.records(), rejection.get());
            } else {
                partition.append(batch, slot, command.records());
                verticles.wakeOwners();
            }
        });
    }

    /** Kafka clients treat this as a storage error and retry. */
    private OperationError diskFullError(HostedPartition partition) {
        String why =
                lowSpaceState.of(partition).map(DiskHeadroom::describe).orElse("The disk was full. Retry the request.");
        return new OperationError(
                OperationError.Reason.DISK_FULL, partition.topicPartition() + " is rejecting writes: " + why);
    }

    @Override
    public long logStartOffset(TopicId topicId, String topic, int partition) {
        return lookup.hosted(topicId, topic, partition)
                .map(HostedPartition::firstOffset)
                .orElse(-1L);
    }

    @Override
    public long throttleTimeMs(List<AppendCommand> commands) {
        long longest = 0;
        if (lowSpaceState.mayBeLow()) {
            for (AppendCommand command : commands) {
                Optional<DiskHeadroom> room = lookup.hosted(command.topicId(), command.topic(), command.partition())
                        .flatMap(lowSpaceState::of);
                longest =
                        Math.max(longest, room.map(DiskHeadroom::throttleTimeMs).orElse(0L));
            }
        }
        return longest;
    }

    /** All clients retry the batch unchanged after this error. */
    private static OperationError earlierBatchError(TopicPartition partition) {
        return new OperationError(
                OperationError.Reason.NOT_ENOUGH_REPLICAS,
                partition + ": an earlier batch arrived before the partition was open and must be retried first");
    }

    private static OperationError internalTopicError(TopicPartition partition) {
        return new OperationError(
                OperationError.Reason.INVALID_TOPIC,
                partition + " belongs to an internal topic, which only brokers can write to");
    }

    static List<Outcome<AppendReply>> replies(List<AppendOutcome> outcomes) {
        List<Outcome<AppendReply>> replies = new ArrayList<>(outcomes.size());
        for (AppendOutcome outcome : outcomes) {
            replies.add(reply(outcome));
        }
        return replies;
    }

    private static Outcome<AppendReply> reply(AppendOutcome outcome) {
        return switch (outcome) {
            case AppendOutcome.Appended appended ->
                Outcome.done(
                        new AppendReply(appended.baseOffset(), appended.logAppendTimeMs(), appended.logStartOffset()));
            case AppendOutcome.Duplicate duplicate ->
                Outcome.done(new AppendReply(
                        duplicate.baseOffset(), duplicate.logAppendTimeMs(), duplicate.logStartOffset()));
            // Producers treat this as a success without an offset.
            case AppendOutcome.OldDuplicate _ ->
                Outcome.refused(
                        OperationError.Reason.DUPLICATE_SEQUENCE,
                        "the batch is a duplicate, and its original offset is no longer known");
            case AppendOutcome.Rejected rejected -> new Outcome.Refused<>(rejected.error());
        };
    }
}
