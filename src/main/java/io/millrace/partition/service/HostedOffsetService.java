package io.millrace.partition.service;

import io.millrace.common.EpochEnd;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TimestampOffset;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Looks up offsets in the published snapshots, or in the logs' time indexes on the cold read pool. Each lookup first
 * waits for the {@link LeadershipCheck}. Stateless and thread-safe.
 */
public final class HostedOffsetService implements OffsetService {
    private static final TimestampOffset NONE = new TimestampOffset(-1, -1, -1);
    private static final EpochEnd NO_EPOCH = new EpochEnd(-1, -1);

    /** Matches Kafka's remote.list.offsets.request.timeout.ms. */
    private static final long REMOTE_TIMEOUT_SECONDS = 30;

    private final Vertx vertx;
    private final PartitionLookup lookup;
    private final LeadershipCheck leadership;
    private final BlockingPool coldReads;
    private final Optional<ReadSource> readSource;
    private final RemoteDeletions deletions;

    /** Marks the records before an offset as deleted in remote storage, for a partition that this broker leads. */
    @FunctionalInterface
    public interface RemoteDeletions {
        Future<Outcome<Boolean>> deleteBefore(HostedPartition hosted, long offset);
    }

    /**
     * Creates the service.
     *
     * @param readSource reads records that are only in remote storage; empty if this broker has none
     */
    public HostedOffsetService(
            Vertx vertx,
            HostedPartitions directory,
            ClusterView cluster,
            LeadershipCheck leadership,
            BlockingPool coldReads,
            Optional<ReadSource> readSource,
            RemoteDeletions deletions) {
        this.readSource = readSource;
        this.deletions = deletions;
        this.vertx = vertx;
        this.lookup = new PartitionLookup(directory, cluster);
        this.leadership = leadership;
        this.coldReads = coldReads;
    }

    @Override
    public Future<Outcome<TimestampOffset>> find(PartitionRef partition, OffsetQuery query) {
        return whenConfirmed(partition, dependsOnEnd(query), hosted -> find(hosted, query));
    }

    /** The last running broker cannot be confirmed. It still returns its start offsets, so that its records can be read. */
    private <T> Future<Outcome<T>> whenConfirmed(
            PartitionRef partition, boolean dependsOnEnd, Function<HostedPartition, Future<Outcome<T>>> answer) {
        Outcome<HostedPartition> served = lookup.resolveOffsets(partition);
        if (!(served instanceof Outcome.Done<HostedPartition> done)) {
            return Future.succeededFuture(served.propagate());
        }
        HostedPartition hosted = done.value();
        return leadership
                .verify(hosted, hosted.snapshot().leaderEpoch())
                .map(unconfirmed -> unconfirmed
                        .filter(error -> dependsOnEnd || !hosted.isMajorityStopped())
                        .or(() ->
                                PartitionLookup.leaderError(hosted, hosted.snapshot(), partition.currentLeaderEpoch())))
                .compose(error -> error.isPresent()
                        ? Future.succeededFuture(new Outcome.Refused<>(error.get()))
                        : answer.apply(hosted));
    }

    private static boolean dependsOnEnd(OffsetQuery query) {
        return query instanceof OffsetQuery.Latest
                || query instanceof OffsetQuery.MaxTimestamp
                || query instanceof OffsetQuery.AtTimestamp;
    }

    private Future<Outcome<TimestampOffset>> find(HostedPartition hosted, OffsetQuery query) {
        PartitionSnapshot snapshot = hosted.snapshot();
        if (query instanceof OffsetQuery.Earliest) {
            long first = hosted.readers().lookUpEarliest(hosted.firstOffset());
            return hosted.remoteRange()
                    .filter(range -> range.contains(first))
                    .map(range -> remoteEpochAt(hosted, range, first)
                            .map(epoch -> Outcome.done(new TimestampOffset(-1, first, epoch.orElse(-1)))))
                    .orElseGet(() -> Future.succeededFuture(Outcome.done(at(hosted, first))));
        }
        if (query instanceof OffsetQuery.EarliestReadable readable) {
            long next = readSource
                    .map(reads -> reads.readableFrom(hosted, readable.fromOffset()))
                    .orElse(readable.fromOffset());
            return Future.succeededFuture(Outcome.done(new TimestampOffset(-1, next, -1)));
        }
        Optional<TimestampOffset> edge = boundaryOffset(hosted, snapshot, query);
        if (edge.isPresent()) {
            return Future.succeededFuture(Outcome.done(edge.get()));
        }
        FetchIsolation isolation = isolationOf(query);
        Future<Outcome<TimestampOffset>> result = isolation == FetchIsolation.LOG_END
                ? find(hosted, query, snapshot)
                : HighWatermarkWait.awaitCatchUp(vertx, hosted).compose(caughtUp -> find(hosted, query, caughtUp));
        return result.map(outcome -> {
            if (query instanceof OffsetQuery.AtTimestamp
                    && outcome instanceof Outcome.Done<TimestampOffset>(TimestampOffset found)
                    && found.offset() >= 0) {
                hosted.readers().onLookup(found.offset());
            }
            return outcome;
        });
    }

    /** The local log knows only the leader epochs of local records. */
    private Future<OptionalInt> remoteEpochAt(HostedPartition hosted, RemoteLogRange range, long offset) {
        Optional<Integer> here = hosted.log().epochOf(offset);
        return here.isPresent() || readSource.isEmpty()
                ? Future.succeededFuture(here.map(OptionalInt::of).orElse(OptionalInt.empty()))
                : readSource.get().epochOf(hosted, range, offset);
    }

    /** Returns the requested boundary of the local or remote log; empty for other queries. */
    private static Optional<TimestampOffset> boundaryOffset(
            HostedPartition hosted, PartitionSnapshot snapshot, OffsetQuery query) {
        Optional<RemoteLogRange> range = hosted.remoteRange();
        return switch (query) {
            case OffsetQuery.LogStart _ -> Optional.of(at(hosted, hosted.firstOffset()));
            case OffsetQuery.EarliestLocal _ -> Optional.of(at(hosted, snapshot.logStartOffset()));
            case OffsetQuery.LatestTiered _ ->
                Optional.of(range.map(known -> latestTiered(known, snapshot)).orElse(NONE));
            case OffsetQuery.EarliestPendingUpload _ -> {
                boolean uploads = hosted.log().config().tier().enabled();
                long next = Math.max(range.map(RemoteLogRange::endOffset).orElse(0L), hosted.firstOffset());
                yield Optional.of(uploads && next < snapshot.highWatermark().offset() ? at(hosted, next) : NONE);
            }
            case OffsetQuery.Earliest _,
                    OffsetQuery.EarliestReadable _,
                    OffsetQuery.Latest _,
                    OffsetQuery.MaxTimestamp _,
                    OffsetQuery.AtTimestamp _ -> Optional.empty();
        };
    }

    /** A Kafka leader remembers the last offset it uploaded even after that data is deleted; its successor does not. */
    private static TimestampOffset latestTiered(RemoteLogRange range, PartitionSnapshot snapshot) {
        if (range.isEmpty()) {
            return range.leaderEpoch() == snapshot.leaderEpoch()
                    ? new TimestampOffset(-1, range.endOffset() - 1, -1)
                    : NONE;
        }
        return new TimestampOffset(-1, range.endOffset() - 1, range.lastEpoch());
    }

    private static TimestampOffset at(HostedPartition hosted, long offset) {
        return new TimestampOffset(-1, offset, hosted.log().epochOf(offset).orElse(-1));
    }

    private Future<Outcome<TimestampOffset>> find(
            HostedPartition hosted, OffsetQuery query, PartitionSnapshot snapshot) {
        if (snapshot.clientError().isPresent()) { // The leadership has ended since the partition was resolved.
            return Future.succeededFuture(
                    new Outcome.Refused<>(snapshot.clientError().get()));
        }
        FetchIsolation isolation = isolationOf(query);
        long bound = FetchPass.bound(isolation, snapshot).offset();
        // Checks the high watermark, not the isolation bound: a transaction opened before this epoch can hold that back
        // indefinitely.
        if (isolation != FetchIsolation.LOG_END && snapshot.isHighWatermarkBehind()) {
            return Future.succeededFuture(Outcome.refused(
                    OperationError.Reason.OFFSET_NOT_AVAILABLE,
                    hosted.topicPartition() + " has a new leader whose high watermark has not caught up yet"));
        }
        if (query instanceof OffsetQuery.Latest) {
            return Future.succeededFuture(Outcome.done(new TimestampOffset(-1, bound, snapshot.leaderEpoch())));
        }
        Callable<Outcome<TimestampOffset>> search = () -> search(hosted, query, bound);
        Optional<RemoteLogRange> elsewhere = hosted.remoteRange()
                .filter(range -> range.contains(hosted.firstOffset())
                        && hosted.firstOffset() < hosted.log().logStartOffset());
        if (readSource.isPresent() && elsewhere.isPresent() && query instanceof OffsetQuery.AtTimestamp at) {
            return readSource
                    .get()
                    .offsetForTimestamp(hosted, elsewhere.get(), at.timestampMs(), hosted.firstOffset())
                    .compose(found -> found.isPresent()
                            ? Future.succeededFuture(Outcome.done(found.get()))
                            : coldReads.run(search))
                    .timeout(REMOTE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .recover(failed -> Future.succeededFuture(Outcome.refused(
                            readSource.get().isPermanentFailure(failed)
                                    ? OperationError.Reason.RECORDS_UNREADABLE
                                    : OperationError.Reason.TIMED_OUT,
                            hosted.topicPartition() + ": timestamp lookup in remote storage failed: "
                                    + failed.getMessage())));
        }
        return coldReads.run(search);
    }

    private static FetchIsolation isolationOf(OffsetQuery query) {
        return switch (query) {
            case OffsetQuery.Latest latest -> latest.isolation();
            case OffsetQuery.MaxTimestamp max -> max.isolation();
            case OffsetQuery.AtTimestamp at -> at.isolation();
            default -> FetchIsolation.HIGH_WATERMARK;
        };
    }

    private static Outcome<TimestampOffset> search(HostedPartition hosted, OffsetQuery query, long bound) {
        try {
            Optional<TimestampOffset> found = query instanceof OffsetQuery.AtTimestamp at
                    ? hosted.log().lookup().offsetForTimestamp(at.timestampMs())
                    : hosted.log().lookup().maxTimestamp();
            return Outcome.done(found.filter(record -> record.offset() < bound).orElse(NONE));
        } catch (IOException failure) {
            return Outcome.refused(
                    OperationError.Reason.STORAGE_ERROR,
                    hosted.topicPartition() + ": timestamp lookup failed in "
                            + hosted.log().directory() + " (" + EmbeddedMessage.asClause(failure.getMessage()) + "): "
                            + FileErrorMessages.readRemedy(failure));
        }
    }

    @Override
    public Future<Outcome<EpochEnd>> endOffsetForEpoch(PartitionRef partition, int leaderEpoch) {
        return whenConfirmed(
                partition,
                true,
                hosted -> Future.succeededFuture(Outcome.done(
                        leaderEpoch < 0
                                ? NO_EPOCH
                                : hosted.log().endOffsetForEpoch(leaderEpoch).orElse(NO_EPOCH))));
    }

    @Override
    public Future<Outcome<Long>> deleteRecords(PartitionRef partition, long beforeOffset, int timeoutMs) {
        Outcome<HostedPartition> served = lookup.viewError(
                        partition.topicId(), partition.topic(), "delete records from")
                .or(() -> lookup.protectionError(partition))
                .<Outcome<HostedPartition>>map(Outcome.Refused::new)
                .orElseGet(() -> lookup.resolveServing(partition));
        if (served instanceof Outcome.Done<HostedPartition> done) {
            HostedPartition hosted = done.value();
            Context caller = vertx.getOrCreateContext();
            return HighWatermarkWait.awaitCatchUp(vertx, hosted)
                    .compose(caughtUp -> hosted.remoteRange().isEmpty()
                                    && !hosted.log().config().tier().enabled()
                            ? hosted.deleteRecords(caller, beforeOffset, timeoutMs)
                            : deleteEverywhere(hosted, caller, beforeOffset, timeoutMs, caughtUp));
        }
        return Future.succeededFuture(served.map(hosted -> -1L));
    }

    /**
     * Updates the cluster metadata first, so that the records can no longer be read, then the local log. Remote objects
     * are deleted in the background.
     */
    private Future<Outcome<Long>> deleteEverywhere(
            HostedPartition hosted, Context caller, long beforeOffset, int timeoutMs, PartitionSnapshot snapshot) {
        long highWatermark = snapshot.highWatermark().offset();
        long first = beforeOffset == -1 ? highWatermark : beforeOffset;
        if (first < 0 || first > highWatermark || !hosted.log().config().cleanupDelete()) {
            return hosted.deleteRecords(caller, beforeOffset, timeoutMs); // The local deletion rejects the request.
        }
        return deletions
                .deleteBefore(hosted, first)
                .compose(done -> done instanceof Outcome.Refused<Boolean> refused
                        ? Future.succeededFuture(new Outcome.Refused<>(refused.error()))
                        : hosted.deleteRecords(caller, first, timeoutMs)
                                .compose(local -> local instanceof Outcome.Done<Long>
                                        ? deleteFirstUpload(hosted, first)
                                        : Future.succeededFuture(local)));
    }

    /** Covers a first upload that was committed during the local deletion. A later one sees the new log start offset. */
    private Future<Outcome<Long>> deleteFirstUpload(HostedPartition hosted, long beforeOffset) {
        return deletions.deleteBefore(hosted, beforeOffset).map(outcome -> outcome.map(done -> hosted.firstOffset()));
    }
}
