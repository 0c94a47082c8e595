package io.millrace.partition.service;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.EpochEnd;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.LogPosition;
import io.millrace.log.SegmentDeletedException;
import io.millrace.log.record.EmptyBatches;
import io.millrace.log.record.RecordSlice;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.role.FollowerPosition;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.waiting.PartitionSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One read pass over all partitions of a fetch, in order and within its byte limits.
 *
 * <p>Confined to one thread at a time: it starts on the caller's event loop and moves to a worker, at most once, when a
 * read may block on disk. Holds open slices until its outcomes are taken or it is {@link #release}ed.
 */
final class FetchPass {
    private static final Logger log = LoggerFactory.getLogger(FetchPass.class);

    private static final int NO_EPOCH = -1;
    private static final long DONE = -1;
    private static final int MAX_READ_ATTEMPTS = 5;
    /** As in Kafka, an invalid offset or a leader change is not a failed fetch. */
    private static final Set<OperationError.Reason> READ_FAILURES = Set.of(
            OperationError.Reason.UNKNOWN_SERVER_ERROR,
            OperationError.Reason.STORAGE_ERROR,
            OperationError.Reason.CORRUPT_MESSAGE,
            OperationError.Reason.RECORDS_UNREADABLE);

    private final FetchCommand command;
    private final PartitionLookup lookup;
    private final ReplicaSelector replicaSelector;
    private final Optional<ReadSource> readSource;
    private final int[] remoteReadCounts;
    private final @Nullable HostedPartition[] partitions;
    private final @Nullable PartitionSnapshot[] seen;
    private final List<Outcome<FetchedPartition>> outcomes;
    private List<Integer> rejectedPositions = List.of();
    private long bytes;
    private boolean mustRespondNow;
    private boolean needsErrorBackoff;

    FetchPass(
            FetchCommand command,
            PartitionLookup lookup,
            ReplicaSelector replicaSelector,
            Optional<ReadSource> readSource) {
        int count = command.reads().size();
        this.command = command;
        this.lookup = lookup;
        this.replicaSelector = replicaSelector;
        this.readSource = readSource;
        this.remoteReadCounts = new int[count];
        this.partitions = new HostedPartition[count];
        this.seen = new PartitionSnapshot[count];
        this.outcomes = new ArrayList<>(count);
    }

    /** Reads until disk I/O would be needed. Returns whether all partitions were read. */
    boolean readHot() {
        return continueReading(false);
    }

    /** Reads the remaining partitions. May block on disk I/O. */
    void readCold() {
        continueReading(true);
    }

    /** Bytes found so far. */
    long bytes() {
        return bytes;
    }

    /** Returns whether the pass found an error or a divergence, which must be returned immediately. */
    boolean mustRespondNow() {
        return mustRespondNow;
    }

    /** Returns whether a partition failed with an error that the client will retry in a tight loop. */
    boolean needsErrorBackoff() {
        return needsErrorBackoff;
    }

    List<Outcome<FetchedPartition>> outcomes() {
        return outcomes;
    }

    /** Returns the indexes of the reads whose offset is out of range or whose epoch diverges. None of them has records. */
    List<Integer> rejectedPositions() {
        return rejectedPositions;
    }

    /** Returns the partition of a read, or empty if it is not hosted on this broker. */
    Optional<HostedPartition> partition(int index) {
        return Optional.ofNullable(partitions[index]);
    }

    /** Returns the snapshot of a partition as this pass saw it. */
    Optional<PartitionSnapshot> seen(int index) {
        return Optional.ofNullable(seen[index]);
    }

    /** Returns whether data has arrived from remote storage since this pass read a partition. */
    boolean hasRemoteDataSince(int index) {
        HostedPartition hosted = partitions[index];
        return hosted != null && hosted.remoteReadCount() != remoteReadCounts[index];
    }

    int count() {
        return partitions.length;
    }

    /** Releases everything that was read. */
    void release() {
        for (Outcome<FetchedPartition> outcome : outcomes) {
            if (outcome instanceof Outcome.Done<FetchedPartition> done) {
                done.value().records().close();
            }
        }
        outcomes.clear();
    }

    /** Returns the end of the range that is visible to a reader. */
    static LogPosition bound(FetchIsolation isolation, PartitionSnapshot snapshot) {
        return switch (isolation) {
            case LOG_END -> snapshot.logEnd();
            case HIGH_WATERMARK -> snapshot.highWatermark();
            case LAST_STABLE_OFFSET -> snapshot.lastStable();
        };
    }

    private boolean continueReading(boolean mayBlock) {
        for (int index = outcomes.size(); index < partitions.length; index++) {
            PartitionRead read = command.reads().get(index);
            Optional<HostedPartition> hosted = lookup.hosted(read.topicId(), read.topic(), read.partition());
            if (hosted.isEmpty()) {
                addError(lookup.notHostedError(read.topicId(), read.topic(), read.partition()));
                continue;
            }
            PartitionSnapshot snapshot = hosted.get().snapshot();
            partitions[index] = hosted.get();
            remoteReadCounts[index] = hosted.get().remoteReadCount();
            seen[index] = snapshot;
            if (!mayBlock && needsDisk(hosted.get(), snapshot, read)) {
                return false;
            }
            try {
                readWithRetries(hosted.get(), snapshot, read);
            } catch (IOException failure) {
                addError(new OperationError(
                        OperationError.Reason.STORAGE_ERROR,
                        hosted.get().topicPartition() + ": failed to read offset " + read.offset() + " in "
                                + hosted.get().log().directory() + " (" + EmbeddedMessage.asClause(failure.getMessage())
                                + "): "
                                + FileErrorMessages.readRemedy(failure)));
            } catch (RuntimeException | Error broken) {
                log.error("{}: failed to read offset {}", hosted.get().topicPartition(), read.offset(), broken);
                addError(new OperationError(
                        OperationError.Reason.UNKNOWN_SERVER_ERROR,
                        hosted.get().topicPartition() + ": read failed; see the broker log for details"));
            }
        }
        return true;
    }

    private boolean needsDisk(HostedPartition hosted, PartitionSnapshot snapshot, PartitionRead read) {
        return read.offset() >= hosted.firstOffset()
                && read.offset() < bound(command.isolation(), snapshot).offset()
                && !hosted.log().isHot(read.offset());
    }

    /** Repeats a read whose segment was deleted or replaced before its aborted transactions were known. */
    private void readWithRetries(HostedPartition hosted, PartitionSnapshot snapshot, PartitionRead read)
            throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                read(hosted, snapshot, read);
                return;
            } catch (SegmentDeletedException deleted) {
                if (attempt == MAX_READ_ATTEMPTS) {
                    throw deleted;
                }
            }
        }
    }

    private void read(HostedPartition hosted, PartitionSnapshot snapshot, PartitionRead read) throws IOException {
        boolean asFollower =
                command.clientRack().isPresent() && hosted.followerPosition().following();
        Optional<OperationError> refusal = asFollower
                ? PartitionLookup.leaderEpochError(hosted, snapshot, read.currentLeaderEpoch())
                : PartitionLookup.leaderError(hosted, snapshot, read.currentLeaderEpoch());
        if (refusal.isPresent()) {
            addError(refusal.get());
            return;
        }
        if (read.lastFetchedEpoch() != NO_EPOCH && diverges(hosted, snapshot, read)) {
            return;
        }
        long firstOffset = hosted.firstOffset();
        if (read.offset() < firstOffset || read.offset() > snapshot.logEnd().offset()) {
            rejectPosition(hosted, snapshot, outOfRange(hosted, snapshot, read));
            return;
        }
        hosted.onRead(command.reader(), read.offset());
        OptionalInt instead = asFollower ? OptionalInt.empty() : preferredReadReplica(hosted, snapshot, read);
        if (instead.isPresent() && !hosted.hasFollowerDeleted(instead.getAsInt(), read.offset())) {
            redirect(snapshot, instead.getAsInt());
            return;
        }
        long offset = read.offset();
        while (offset != DONE) {
            offset = readRecords(hosted, snapshot, offset, read.maxBytes());
        }
    }

    /** Adds the outcome of a partition and returns {@link #DONE}, or returns the end of a gap in remote storage or of empty batches. */
    private long readRecords(HostedPartition hosted, PartitionSnapshot snapshot, long offset, int partitionMaxBytes)
            throws IOException {
        LogPosition bound = bound(command.isolation(), snapshot);
        int maxBytes = (int) Math.max(0, Math.min(partitionMaxBytes, command.maxBytes() - bytes));
        boolean first = bytes == 0;
        if (offset >= bound.offset()) {
            hosted.requestFlush(); // This reader is waiting for data that is appended but not yet flushed.
            addResult(snapshot, RecordSlice.EMPTY, List.of());
            return DONE;
        }
        if (maxBytes == 0 && !first) {
            addResult(snapshot, RecordSlice.EMPTY, List.of());
            return DONE;
        }
        if (offset < snapshot.logStartOffset()) {
            return readRemote(hosted, snapshot, offset, maxBytes, first);
        }
        Outcome<RecordSlice> slice = hosted.log().read(offset, maxBytes, bound, first);
        if (slice instanceof Outcome.Refused<RecordSlice> refused) {
            if (offset >= hosted.firstOffset() && offset < hosted.log().logStartOffset()) {
                // The file was removed after the snapshot was taken.
                return readRemote(hosted, snapshot, offset, maxBytes, first);
            }
            if (refused.error().reason() == OperationError.Reason.OFFSET_OUT_OF_RANGE) {
                // Retention has moved the log start since the snapshot.
                rejectPosition(hosted, snapshot, refused.propagate());
                return DONE;
            }
            boolean damaged = refused.error().reason() == OperationError.Reason.CORRUPT_MESSAGE;
            addError(damaged ? lookup.corruptionError(hosted, refused.error()) : refused.error());
            return DONE;
        }
        RecordSlice records = slice.orElseThrow();
        long next = skipEmptyBatches(hosted, snapshot, records, offset);
        if (next == DONE) {
            addResult(snapshot, records, aborted(hosted, records, offset, bound));
        }
        return next;
    }

    /** Returns {@link #DONE} if a slice can be sent. Otherwise closes it, and returns the later offset to read from instead. */
    private long skipEmptyBatches(HostedPartition hosted, PartitionSnapshot snapshot, RecordSlice records, long offset)
            throws IOException {
        long next = DONE;
        try {
            if (records.startsWithEmptyBatch()) {
                next = EmptyBatches.skip(offset, (from, maxBytes) -> readAhead(hosted, snapshot, from, maxBytes));
            }
        } catch (IOException | RuntimeException | Error failure) {
            records.close();
            throw failure;
        }
        if (next <= offset) {
            return DONE;
        }
        records.close();
        return next;
    }

    /** Returns an empty slice in place of an error, which the consumer gets when it reaches that offset. */
    private RecordSlice readAhead(HostedPartition hosted, PartitionSnapshot snapshot, long offset, int maxBytes)
            throws IOException {
        Optional<RemoteLogRange> range =
                hosted.remoteRange().filter(known -> offset < snapshot.logStartOffset() && known.contains(offset));
        if (range.isEmpty() || readSource.isEmpty()) {
            return hosted.log()
                    .read(offset, maxBytes, bound(command.isolation(), snapshot), true)
                    .fold(slice -> slice, error -> RecordSlice.EMPTY);
        }
        return switch (readSource.get().read(hosted, range.get(), offset, maxBytes, true)) {
            case ReadSource.Gap gap -> readAhead(hosted, snapshot, gap.endOffset(), maxBytes);
            case ReadSource.Records records -> records.slice();
            case ReadSource.Loading _, ReadSource.Unreadable _ -> RecordSlice.EMPTY;
        };
    }

    /**
     * As {@link #readRecords}, for records that are only in remote storage. More data always follows them, so the fetch
     * does not wait for the minimum size of the response.
     */
    private long readRemote(
            HostedPartition hosted, PartitionSnapshot snapshot, long offset, int maxBytes, boolean first)
            throws IOException {
        Optional<RemoteLogRange> range = hosted.remoteRange().filter(known -> known.contains(offset));
        if (range.isEmpty() || readSource.isEmpty()) {
            addError(new OperationError(
                    readSource.isEmpty()
                            ? OperationError.Reason.STORAGE_ERROR
                            : OperationError.Reason.OFFSET_NOT_AVAILABLE,
                    hosted.topicPartition() + ": offset " + offset + " is in remote storage, "
                            + (readSource.isEmpty()
                                    ? "but tiered storage is not enabled on this broker. Set remote.log.storage.system.enable and"
                                            + " remote.store.bucket"
                                    : "but this broker has not loaded the remote log metadata yet")));
            return DONE;
        }
        switch (readSource.get().read(hosted, range.get(), offset, maxBytes, first)) {
            case ReadSource.Gap gap -> {
                return gap.endOffset();
            }
            case ReadSource.Records records -> {
                long next = skipEmptyBatches(hosted, snapshot, records.slice(), offset);
                if (next != DONE) {
                    return next;
                }
                mustRespondNow |= records.slice().sizeBytes() > 0;
                boolean committed = command.isolation() == FetchIsolation.LAST_STABLE_OFFSET;
                addResult(snapshot, records.slice(), committed ? records.aborted() : List.of());
            }
            case ReadSource.Unreadable unreadable -> {
                needsErrorBackoff = true;
                outcomes.add(Outcome.refused(OperationError.Reason.RECORDS_UNREADABLE, unreadable.message()));
            }
            case ReadSource.Loading _ -> addResult(snapshot, RecordSlice.EMPTY, List.of());
        }
        return DONE;
    }

    /** Adds this pass to the traffic of its partitions. Call only for the pass that becomes the response. */
    void countTraffic() {
        boolean sentWhole = command.purpose() != FetchPurpose.VIEW && command.purpose() != FetchPurpose.SHARE_GROUP;
        for (int index = 0; index < partitions.length; index++) {
            HostedPartition hosted = partitions[index];
            if (hosted == null) {
                continue;
            }
            if (outcomes.get(index) instanceof Outcome.Refused<FetchedPartition> refused) {
                if (READ_FAILURES.contains(refused.error().reason())) {
                    hosted.traffic().fetchFailed();
                }
            } else if (sentWhole) {
                int sizeBytes = outcomes.get(index).orElseThrow().records().sizeBytes();
                if (sizeBytes > 0) {
                    hosted.onFetched(sizeBytes);
                } else {
                    hosted.traffic().fetched(0); // The partition stays idle.
                }
            }
        }
    }

    private OptionalInt preferredReadReplica(HostedPartition hosted, PartitionSnapshot snapshot, PartitionRead read) {
        return command.clientRack().isEmpty()
                        || read.offset() > snapshot.highWatermark().offset()
                ? OptionalInt.empty()
                : replicaSelector.select(
                        hosted.topicId(), read.partition(), command.clientRack().get());
    }

    private List<AbortedTransaction> aborted(
            HostedPartition hosted, RecordSlice records, long offset, LogPosition bound) throws IOException {
        if (command.isolation() != FetchIsolation.LAST_STABLE_OFFSET) {
            return List.of();
        }
        try {
            return hosted.log().abortedTransactions(offset, records, bound.offset());
        } catch (IOException | RuntimeException | Error failure) {
            records.close();
            throw failure;
        }
    }

    /** Compares the reader's last fetched epoch with this log (KIP-595) and records the result if they diverge. */
    private boolean diverges(HostedPartition hosted, PartitionSnapshot snapshot, PartitionRead read) {
        Optional<EpochEnd> end = hosted.log().endOffsetForEpoch(read.lastFetchedEpoch());
        if (end.isEmpty()) {
            rejectPosition(hosted, snapshot, outOfRange(hosted, snapshot, read));
            return true;
        }
        if (end.get().leaderEpoch() >= read.lastFetchedEpoch() && end.get().endOffsetExclusive() >= read.offset()) {
            return false;
        }
        rejectPosition(
                hosted,
                snapshot,
                Outcome.done(result(snapshot, RecordSlice.EMPTY, List.of(), end, OptionalInt.empty())));
        return true;
    }

    /** Adds an outcome that makes a consumer reset or rewind. A follower may lag or diverge itself, and leaves that to its leader. */
    private void rejectPosition(HostedPartition hosted, PartitionSnapshot snapshot, Outcome<FetchedPartition> outcome) {
        if (snapshot.clientError().isEmpty()) {
            if (rejectedPositions.isEmpty()) {
                rejectedPositions = new ArrayList<>();
            }
            rejectedPositions.add(outcomes.size());
            mustRespondNow = true;
            outcomes.add(outcome);
            return;
        }
        FollowerPosition follower = hosted.followerPosition();
        if (follower.following()) {
            redirect(snapshot, follower.leader());
        } else {
            addError(snapshot.clientError().get());
        }
    }

    private void redirect(PartitionSnapshot snapshot, int nodeId) {
        mustRespondNow = true;
        outcomes.add(
                Outcome.done(result(snapshot, RecordSlice.EMPTY, List.of(), Optional.empty(), OptionalInt.of(nodeId))));
    }

    private void addResult(PartitionSnapshot snapshot, RecordSlice records, List<AbortedTransaction> aborted) {
        bytes += records.sizeBytes();
        outcomes.add(Outcome.done(result(snapshot, records, aborted, Optional.empty(), OptionalInt.empty())));
    }

    private FetchedPartition result(
            PartitionSnapshot snapshot,
            RecordSlice records,
            List<AbortedTransaction> aborted,
            Optional<EpochEnd> diverging,
            OptionalInt preferredReadReplica) {
        HostedPartition hosted = partitions[outcomes.size()];
        return new FetchedPartition(
                snapshot.highWatermark().offset(),
                snapshot.lastStable().offset(),
                hosted == null ? snapshot.logStartOffset() : hosted.firstOffset(),
                aborted,
                records,
                diverging,
                preferredReadReplica,
                hosted != null && hosted.log().config().schedule().enabled()
                        ? Math.min(
                                hosted.log().swap().tombstoneWatermark(),
                                snapshot.logEnd().offset())
                        : 0);
    }

    private void addError(OperationError operationError) {
        mustRespondNow = true;
        outcomes.add(new Outcome.Refused<>(operationError));
    }

    private static Outcome<FetchedPartition> outOfRange(
            HostedPartition hosted, PartitionSnapshot snapshot, PartitionRead read) {
        return Outcome.refused(
                OperationError.Reason.OFFSET_OUT_OF_RANGE,
                "Offset " + read.offset() + " is out of range for " + hosted.topicPartition() + ", which has offsets "
                        + hosted.firstOffset() + " to " + snapshot.logEnd().offset());
    }
}
