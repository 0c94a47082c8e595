package io.millrace.feature.queues.partition;

import io.millrace.common.Backoff;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TimestampOffset;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.coordinator.AcquiredRun;
import io.millrace.feature.queues.coordinator.OffsetRuns;
import io.millrace.feature.queues.coordinator.ShareCounts;
import io.millrace.feature.queues.coordinator.ShareLimits;
import io.millrace.feature.queues.coordinator.SharePartition;
import io.millrace.feature.queues.coordinator.SharePartitionStats;
import io.millrace.feature.queues.request.ShareFetchResult;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchPurpose;
import io.millrace.partition.service.FetchedPartition;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A share-partition that this broker leads. Applies acknowledgements, timeouts and changes of the log to the state of its
 * records, which its {@link ShareFetcher} acquires. Owned by the group's {@link HostedShareGroup}.
 */
final class HostedSharePartition {
    private static final Logger log = LoggerFactory.getLogger(HostedSharePartition.class);
    private static final int ANY_EPOCH = -1;
    private static final long UNREADABLE_MS = 500;

    private final PartitionId partitionId;
    private final String topic;
    private final SharePartition partition;
    private final ShareStateWriter writes;
    private final ShareServices services;
    private final ShareDeadLetterWriter deadLetterWriter;
    private final JobDelays delays;
    private final ShareFetcher fetcher;
    private final HostedShareGroup host;
    private final Optional<Runnable> removeFromLog;

    private boolean abandoned;

    HostedSharePartition(
            HostedShareGroup host,
            PartitionId partitionId,
            String topic,
            SharePartition partition,
            ShareStateWriter writes) {
        this.partitionId = partitionId;
        this.topic = topic;
        this.partition = partition;
        this.writes = writes;
        this.services = host.services();
        this.host = host;
        this.deadLetterWriter = new ShareDeadLetterWriter(host, this, partition, writes);
        this.delays = new JobDelays(host, this, partition);
        this.fetcher = new ShareFetcher(host, this, partition, writes);
        this.removeFromLog =
                services.replicaOf(partitionId).map(replica -> replica.log().addShareGroup());
    }

    PartitionId partitionId() {
        return partitionId;
    }

    ShareFetcher fetcher() {
        return fetcher;
    }

    JobDelays delays() {
        return delays;
    }

    TopicPartition source() {
        return new TopicPartition(topic, partitionId.partition());
    }

    boolean isView() {
        return services.cluster().image().views().byId().containsKey(partitionId.topicId());
    }

    private long nowMs() {
        return services.clock().monotonicMs();
    }

    /** Starts the writes of state changes and DLQ records, unless they are in flight. */
    void beginWrites() {
        writes.begin();
        deadLetterWriter.begin();
    }

    /** Returns whether any records are acquired, in backoff, or waiting for a DLQ write. */
    boolean isBusy() {
        return deadLetterWriter.pending() || partition.nextTimeoutMs().isPresent();
    }

    LeaderCounts.Report counts() {
        return new LeaderCounts.Report(partition.counts(), stats().archiving(), fetcher.bound());
    }

    /** Like {@link #counts}, but applies retention and the delays of new jobs first, and fails while a new leader does not know its high watermark. */
    Future<Outcome<LeaderCounts.Report>> currentCounts() {
        return find(new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                .compose(end -> end instanceof Outcome.Done<TimestampOffset>
                        ? syncLogStart()
                        : Future.succeededFuture(end.<Long>propagate()))
                .compose(start -> delays.examineAhead().map(start))
                .compose(start -> withWaitingJobs(counts())
                        .map(report -> abandoned
                                ? Outcome.refused(
                                        Reason.NOT_LEADER,
                                        "The leader of " + source() + " has changed. Retry the request.")
                                : start.map(offset -> report)));
    }

    private Future<LeaderCounts.Report> withWaitingJobs(LeaderCounts.Report report) {
        return WaitingJobs.count(
                        services,
                        partitionId,
                        report.counts(),
                        partition.waitingRuns(),
                        host.config().readCommitted())
                .map(counts -> new LeaderCounts.Report(counts, report.archiving(), report.bound()));
    }

    /** See {@link LeaderCounts#dismiss}. */
    Future<Outcome<Boolean>> dismiss(List<LeaderCounts.Failure> failures) {
        failures.forEach(failure -> partition.dismiss(failure.offset(), failure.jobs()));
        return writes.whenPersisted()
                .map(refusal ->
                        refusal.<Outcome<Boolean>>map(Outcome.Refused::new).orElse(Outcome.done(true)));
    }

    private Future<Outcome<TimestampOffset>> find(OffsetQuery query) {
        return services.offsets()
                .find(new PartitionRef(partitionId.topicId(), topic, partitionId.partition(), ANY_EPOCH), query);
    }

    int runCount() {
        return partition.runCount();
    }

    static FetchIsolation isolation(ShareConfig config) {
        return config.readCommitted() ? FetchIsolation.LAST_STABLE_OFFSET : FetchIsolation.HIGH_WATERMARK;
    }

    static ShareLimits limits(ShareConfig config) {
        return new ShareLimits(
                config.lockMs(),
                config.maxDeliveries(),
                config.maxLocks(),
                new Backoff(config.backoffMs(), config.backoffMultiplier(), config.backoffMaxMs()),
                config.deadLetters().isEnabled());
    }

    /** Builds a read request that starts at the offset. */
    PartitionRead read(long offset, int maxBytes) {
        return new PartitionRead(
                partitionId.topicId(), topic, partitionId.partition(), offset, maxBytes, ANY_EPOCH, ANY_EPOCH);
    }

    /** Reads from the log without waiting for new records. */
    Future<Outcome<FetchedPartition>> readNow(long offset, int maxBytes, FetchIsolation isolation) {
        FetchCommand command = new FetchCommand(
                isolation, 0, maxBytes, 0, List.of(read(offset, maxBytes)), Optional.empty(), FetchPurpose.SHARE_GROUP);
        return services.fetches().fetch(command).map(outcomes -> outcomes.get(0));
    }

    /** Handles a failed read. If retention has deleted the records, the next read starts after them. */
    Future<Optional<ShareFetchResult>> onReadError(OperationError operationError) {
        if (operationError.reason()
                == Reason.RECORDS_UNREADABLE) { // Delay the error, because members retry immediately.
            return services.vertx()
                    .timer(UNREADABLE_MS, TimeUnit.MILLISECONDS)
                    .map(later -> Optional.of(ShareFetchResult.refused(partitionId, operationError)));
        }
        if (operationError.reason() != Reason.OFFSET_OUT_OF_RANGE) {
            return Future.succeededFuture(Optional.of(ShareFetchResult.refused(partitionId, operationError)));
        }
        long logStart = partition.removed().logStartOffset();
        long endOffset = partition.endOffset();
        return syncLogStart().compose(start -> syncLogEnd()).map(end -> {
            boolean moved = partition.removed().logStartOffset() != logStart || partition.endOffset() != endOffset;
            return moved ? Optional.empty() : Optional.of(ShareFetchResult.refused(partitionId, operationError));
        });
    }

    /**
     * Adjusts to the log end offset, which may be below the group's offsets after a replica with a shorter log became
     * leader.
     */
    private Future<Void> syncLogEnd() {
        return find(new OffsetQuery.Latest(FetchIsolation.LOG_END)).map(found -> {
            if (found instanceof Outcome.Done<TimestampOffset> end) {
                partition.truncateTo(end.value().offset());
                writes.begin();
            }
            return null;
        });
    }

    /** Looks up the log start offset and fails the jobs that retention has deleted. */
    Future<Outcome<Long>> syncLogStart() {
        return find(new OffsetQuery.LogStart())
                .map(found -> found.map(start -> {
                    partition.setLimits(limits(host.config()));
                    logStartsAt(start.offset());
                    beginWrites();
                    return start.offset();
                }));
    }

    /** Makes completed records available again if they are still in the log. Returns the log start offset. */
    Future<Outcome<Long>> redrive(List<Long> offsets, int times) {
        return syncLogStart().compose(start -> {
            if (!(start instanceof Outcome.Done<Long> first)) {
                return Future.succeededFuture(start);
            }
            OffsetRuns<Boolean> ranges = OffsetRuns.of(offsets, true);
            ranges.removeBelow(first.value());
            ranges.all().forEach(range -> partition.redrive(range.first(), range.last(), times));
            return writes.whenPersisted()
                    .map(refusal ->
                            refusal.<Outcome<Long>>map(Outcome.Refused::new).orElse(start));
        });
    }

    void logStartsAt(long offset) {
        long startOffset = Math.max(partition.startOffset(), partition.removed().logStartOffset());
        if (offset > startOffset && !abandoned) {
            log.warn(
                    "Offsets {} to {} of {} were deleted before share group {} had completed them or written them to its DLQ."
                            + " To keep such records, raise the topic's retention or set retention.hold.groups",
                    startOffset,
                    offset - 1,
                    source(),
                    host.groupId());
        }
        partition.advanceToLogStart(offset);
    }

    Future<Optional<OperationError>> acknowledge(String memberId, List<Acknowledgement> said, ShareConfig config) {
        partition.setLimits(limits(config));
        boolean mayNot = !config.renews() && said.stream().anyMatch(each -> each.type() == AcknowledgeType.RENEW);
        Optional<OperationError> refusal = mayNot
                ? Optional.of(new OperationError(
                        Reason.INVALID_RECORD_STATE,
                        "Renewing acquisition locks is disabled for this group (share.renew.acknowledge.enable)."))
                : partition.acknowledge(memberId, said, nowMs());
        if (refusal.isPresent()) {
            return Future.succeededFuture(refusal);
        }
        said.stream().filter(each -> !each.isUnsent()).forEach(services.acknowledgements()::count);
        Future<Optional<OperationError>> kept = writes.whenPersisted();
        deadLetterWriter.begin();
        return deadLetterWriter.pending()
                ? kept.compose(error -> deadLetterWriter.whenWritten(said).map(error))
                : kept;
    }

    /** Releases all records that a member has acquired. */
    void release(String memberId) {
        fetcher.removeConsumer(memberId);
        partition.release(memberId);
        beginWrites();
    }

    /**
     * Releases records that were acquired for a member but never sent, unless another member has acquired them since.
     */
    void releaseUnsent(String memberId, List<AcquiredRun> acquired) {
        for (AcquiredRun run : acquired) {
            Acknowledgement release = Acknowledgement.unsent(run.first(), run.last());
            partition.acknowledge(memberId, List.of(release), nowMs());
        }
        beginWrites();
    }

    /**
     * Releases records whose acquisition lock has expired. Returns the milliseconds until the next timeout, if there is
     * one.
     */
    OptionalLong expire() {
        partition.expire(nowMs());
        beginWrites();
        return msUntilTimeout();
    }

    OptionalLong msUntilTimeout() {
        OptionalLong next = partition.nextTimeoutMs();
        return next.isPresent() ? OptionalLong.of(Math.max(1, next.getAsLong() - nowMs())) : next;
    }

    /** See {@link SessionlessShareService#skip}. */
    Future<Optional<OperationError>> skip(Set<Long> offsets, boolean validateOnly) {
        if (validateOnly) {
            return Future.succeededFuture(offsets.stream()
                    .filter(offset -> !partition.isPending(offset))
                    .findFirst()
                    .map(offset -> new OperationError(
                            Reason.INVALID_RECORD_STATE,
                            "Offset " + offset + " of " + source() + " is not pending in group " + host.groupId()
                                    + ". It is completed, already awaits the DLQ, or was never delivered.")));
        }
        offsets.forEach(partition::skip);
        return writes.whenPersisted();
    }

    /** See {@link SessionlessShareService#releaseAll}. */
    Future<Outcome<Long>> releaseAll(boolean endsDelays, boolean validateOnly) {
        return (endsDelays ? delays.examineAhead() : Future.<Void>succeededFuture()).compose(examined -> {
            ShareCounts before = partition.counts();
            if (!validateOnly) {
                partition.releaseAll();
                if (endsDelays) {
                    cancelDelays(0);
                }
                deadLetterWriter.begin();
                host.wake();
            }
            long released = before.locked() + (endsDelays ? before.delayed() : 0);
            return writes.whenPersisted()
                    .map(error -> error.<Outcome<Long>>map(Outcome.Refused::new).orElse(Outcome.done(released)));
        });
    }

    private void cancelDelays(long fromOffset) {
        long next = partition.cancelDelays(fromOffset);
        writes.whenPersisted().onSuccess(error -> {
            if (error.isEmpty() && next != Long.MAX_VALUE) {
                services.vertx().runOnContext(later -> {
                    cancelDelays(next);
                    host.wake();
                });
            }
        });
    }

    SharePartitionStats stats() {
        return partition.stats();
    }

    /** Completes when all state changes so far are persisted. */
    Future<Optional<OperationError>> whenPersisted() {
        return writes.whenPersisted();
    }

    boolean isFlushed() {
        return writes.isFlushed();
    }

    /** Returns whether another instance may have taken over the partition. */
    boolean isAbandoned() {
        return abandoned;
    }

    void abandon(OperationError why) {
        if (!abandoned) {
            removeFromLog.ifPresent(Runnable::run);
        }
        abandoned = true;
        deadLetterWriter.close();
        writes.abandon(why);
        partition.close();
    }

    /** See {@link ShareStateWriter#checkCurrent}. */
    Future<Void> checkCurrent() {
        return writes.checkCurrent();
    }
}
