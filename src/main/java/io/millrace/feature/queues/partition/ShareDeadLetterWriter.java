package io.millrace.feature.queues.partition;

import io.millrace.common.Backoff;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.coordinator.AcquireRequest.Batch;
import io.millrace.feature.queues.coordinator.ArchivingRun;
import io.millrace.feature.queues.coordinator.DeliveryFailure;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import io.millrace.feature.queues.coordinator.SharePartition;
import io.millrace.feature.queues.dlq.AutomaticDlq;
import io.millrace.feature.queues.dlq.DeadLetterHeaders;
import io.millrace.feature.queues.dlq.DeadLetterMetadata;
import io.millrace.feature.queues.dlq.DeadLetterReason;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordSlice;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Writes the DLQ records of one share-partition, those of one read at a time, and archives the source records only
 * afterwards. Retries until it succeeds. Owned by the group's {@link HostedShareGroup}.
 */
final class ShareDeadLetterWriter {
    private static final int READ_BYTES = 1 << 20;

    /** Old records may have to be fetched from remote storage. */
    private static final int READ_WAIT_MS = 1_000;

    private static final Backoff BACKOFF = new Backoff(500, 10_000);

    /** The current masks of the view were not chosen for such a record, so it is not copied from the topic. */
    private static final String LEFT_OUT_BY_VIEW =
            "The view no longer returns this record. Look up its offset in the view's topic.";

    private static final long SUMMARY_PAUSE_MS = 1_000;

    /** Limits what the headers of one write add to the records of its read. */
    private static final long MAX_ADDED_BYTES = 4 << 20;

    private final HostedShareGroup host;
    private final HostedSharePartition share;
    private final SharePartition partition;
    private final ShareStateWriter writes;
    private final MissingJobWriter missing;
    private final DeadLetterWaits waits;
    private long pauseMs = BACKOFF.initialMs();

    /** The records of the current write that the rate limit has admitted, and that are not written yet. */
    private long admitted;

    private boolean writing;
    private boolean closed;

    ShareDeadLetterWriter(
            HostedShareGroup host, HostedSharePartition share, SharePartition partition, ShareStateWriter writes) {
        this.host = host;
        this.share = share;
        this.partition = partition;
        this.writes = writes;
        this.missing = new MissingJobWriter(host.services(), partition.removed());
        this.waits = new DeadLetterWaits(host.services().vertx(), partition);
    }

    /** Returns whether DLQ writes are pending. */
    boolean pending() {
        return !closed && partition.firstArchiving().isPresent();
    }

    /** See {@link DeadLetterWaits}. Nothing is awaited while the writes fail. */
    Future<Void> whenWritten(List<Acknowledgement> acknowledgements) {
        LongSummaryStatistics offsets = acknowledgements.stream()
                .filter(each -> each.type() == AcknowledgeType.REJECT
                        || (each.type() == AcknowledgeType.RELEASE && !each.isUnsent()))
                .flatMapToLong(each -> LongStream.of(each.first(), each.last()))
                .summaryStatistics();
        return closed || pauseMs > BACKOFF.initialMs()
                ? Future.succeededFuture()
                : waits.await(offsets.getMin(), offsets.getMax());
    }

    /** Stops writing. The next leader resumes the pending DLQ writes. */
    void close() {
        closed = true;
        waits.endAll();
        host.deadLetterState().onWriteRecovered(share.partitionId());
    }

    /** Starts the pending DLQ writes, unless one is in flight. */
    void begin() {
        while (!writing && !closed) {
            Optional<ArchivingRun> next = partition.firstArchiving();
            if (next.isEmpty()) {
                return;
            }
            ArchivingRun run = next.get().failure().missing()
                    ? next.get()
                    : next.get().limitedTo(MAX_ADDED_BYTES / addedBytes(next.get()));
            ShareConfig config = host.config();
            if (!config.deadLetters().isEnabled()) {
                partition.archive(run.first(), run.last()); // The DLQ has been disabled.
                writes.begin();
            } else if (!admit(run, config)) {
                partition.deferDeadLetter(
                        run.first(),
                        run.last(),
                        host.services().clock().monotonicMs() + Math.max(1_000, config.backoffMaxMs()));
                writes.begin();
            } else {
                writing = true;
                write(run, config);
            }
        }
    }

    private static long addedBytes(ArchivingRun run) {
        return DeadLetterHeaders.maxAddedBytes(run.failure().error());
    }

    private boolean admit(ArchivingRun run, ShareConfig config) {
        if (!isRateLimited(run, config)) {
            return true;
        }
        boolean isAdmitted = host.deadLetterState().mayDeadLetter(run.count(), config);
        admitted += isAdmitted ? run.count() : 0;
        return isAdmitted;
    }

    /** The limit redelivers records, which a client that did not ask for a DLQ does not expect of those that it rejects. */
    private boolean isRateLimited(ArchivingRun run, ShareConfig config) {
        return !run.failure().missing()
                && (!run.failure().rejected() || !AutomaticDlq.isUsedBy(host.groupId(), config.deadLetters()));
    }

    /**
     * Writes to the DLQ only after the records' state is persisted. Otherwise two leaders could disagree about them.
     */
    private void write(ArchivingRun run, ShareConfig config) {
        List<ArchivingRun> later = runsAfter(run);
        writes.whenPersisted()
                .compose(lost -> lost.isPresent()
                        ? Future.succeededFuture(new Outcome.Refused<Long>(lost.get()))
                        : run.failure().missing() ? writeMissing(run, config) : readAndWrite(run, later, config))
                .otherwise(broken -> Outcome.refused(Reason.UNKNOWN_SERVER_ERROR, String.valueOf(broken)))
                .onSuccess(through -> written(run, through));
    }

    /**
     * Returns the runs that may join a write. Jobs mostly fail one by one, and a write for each would fall behind the workers. A
     * retry has none, because a failed write can leave duplicates.
     */
    private List<ArchivingRun> runsAfter(ArchivingRun first) {
        List<ArchivingRun> later = new ArrayList<>();
        long leftBytes = pauseMs > BACKOFF.initialMs() ? 0 : MAX_ADDED_BYTES - first.count() * addedBytes(first);
        Optional<ArchivingRun> next = partition.archivingAfter(first);
        while (next.isPresent() && !next.get().failure().missing()) {
            leftBytes -= next.get().count() * addedBytes(next.get());
            if (leftBytes < 0) {
                break;
            }
            later.add(next.get());
            next = partition.archivingAfter(next.get());
        }
        return later;
    }

    /** Lists a run, or all waiting jobs that were removed in the same way, and archives them. */
    private Future<Outcome<Long>> writeMissing(ArchivingRun run, ShareConfig config) {
        long logStart = partition.removed().logStartOffset();
        boolean deleted = run.first() < logStart;
        boolean removed = run.failure().equals(DeliveryFailure.REMOVED);
        List<Run<DeliveryFailure>> runs = removed
                ? partition.removed().waiting(run.first(), deleted ? logStart - 1 : Long.MAX_VALUE)
                : List.of(new Run<>(run.first(), run.last(), run.failure()));
        DeadLetterReason removal = deleted ? DeadLetterReason.EXPIRED : DeadLetterReason.COMPACTED;
        DeadLetterMetadata failure = deadLetterMetadata(run, removed ? removal : reasonOf(run));
        return missing.write(runs, failure, deleted ? "Retention or a trim" : "Compaction", config.deadLetters())
                .map(outcome -> outcome.map(count -> {
                    if (!closed) {
                        runs.forEach(each -> partition.archive(each.first(), each.last()));
                    }
                    return run.first() - 1;
                }));
    }

    private Future<Outcome<Long>> readAndWrite(ArchivingRun run, List<ArchivingRun> later, ShareConfig config) {
        LargeRecordPermit.Claim permit = host.services().largeRecords().claim(this, LargeRecordPermit.LARGE_BYTES);
        return read(run)
                .compose(found -> writeDeadLetters(run, later, config, found, permit))
                .andThen(written -> permit.close());
    }

    private Future<Outcome<FetchedPartition>> read(ArchivingRun run) {
        FetchCommand command = new FetchCommand(
                FetchIsolation.HIGH_WATERMARK,
                1,
                READ_BYTES,
                READ_WAIT_MS,
                List.of(share.read(run.first(), READ_BYTES)));
        return host.services().fetches().fetch(command).map(outcomes -> outcomes.get(0));
    }

    /** Writes the DLQ records and returns the last offset of the run that they cover. It archives the later runs that it includes. */
    private Future<Outcome<Long>> writeDeadLetters(
            ArchivingRun run,
            List<ArchivingRun> later,
            ShareConfig config,
            Outcome<FetchedPartition> found,
            LargeRecordPermit.Claim permit) {
        if (found instanceof Outcome.Refused<FetchedPartition> refused) {
            return Future.succeededFuture(new Outcome.Refused<>(refused.error()));
        }
        FetchedPartition fetched = found.orElseThrow();
        try (RecordSlice records = fetched.records()) {
            if (records.sizeBytes() == 0) {
                String cause = run.first() < fetched.highWatermark()
                        ? "the records have not been fetched from remote storage yet"
                        : "the high watermark of the new leader has not reached them yet";
                return Future.succeededFuture(Outcome.refused(Reason.OFFSET_NOT_AVAILABLE, cause));
            }
            if (!permit.admits(records.sizeBytes())) {
                return Future.succeededFuture(new Outcome.Refused<>(LargeRecordPermit.TAKEN));
            }
            ByteBuffer read = RecordSlice.copyOf(records);
            LogCursor cursor =
                    LogCursor.over(read, run.first()).until((later.isEmpty() ? run : later.getLast()).last() + 1);
            long readLast = Math.min(run.last(), cursor.skipToEnd() - 1);
            ByteBuffer batches = read.slice(read.position(), cursor.position());
            if (!admitsAll(batches, permit)) {
                return Future.succeededFuture(new Outcome.Refused<>(LargeRecordPermit.TAKEN));
            }
            long last = share.isView() ? readLast : lastPresent(read, run.first(), readLast);
            if (last < run.first()) {
                return Future.succeededFuture(Outcome.done(last));
            }
            List<ArchivingRun> joined = last == run.last() ? joining(later, batches, config) : List.of();
            List<Run<DeadLetterMetadata>> ranges = Stream.concat(
                            Stream.of(range(run, last)), joined.stream().map(each -> range(each, each.last())))
                    .toList();
            return host.services()
                    .deadLetterWriter()
                    .writeRanges(
                            ranges,
                            config.deadLetters(),
                            batches,
                            Optional.of(LEFT_OUT_BY_VIEW).filter(why -> share.isView()))
                    .map(outcome -> outcome.map(count -> {
                        Stream.concat(Stream.of(run.limitedTo(last - run.first() + 1)), joined.stream())
                                .filter(each -> isRateLimited(each, config))
                                .forEach(each -> admitted -= each.count());
                        if (!closed) {
                            joined.forEach(each -> partition.archive(each.first(), each.last()));
                        }
                        return last;
                    }));
        } catch (IOException | CorruptRecordException unreadable) {
            return Future.succeededFuture(Outcome.refused(
                    Reason.STORAGE_ERROR,
                    "Failed to read " + share.source() + " at offset " + run.first() + ": " + unreadable.getMessage()));
        }
    }

    private Run<DeadLetterMetadata> range(ArchivingRun run, long last) {
        return new Run<>(run.first(), last, deadLetterMetadata(run, reasonOf(run)));
    }

    /** Returns the first runs that still wait, have all their records in the batches, and are within the rate limit. */
    private List<ArchivingRun> joining(List<ArchivingRun> later, ByteBuffer batches, ShareConfig config)
            throws CorruptRecordException {
        List<ArchivingRun> joined = new ArrayList<>();
        try (LogCursor cursor = LogCursor.over(batches, 0)) {
            for (ArchivingRun run : later) {
                if (closed
                        || !partition.isArchiving(run.first(), run.last())
                        || countThrough(cursor, run) < run.count()
                        || !admit(run, config)) {
                    break;
                }
                joined.add(run);
            }
        }
        return joined;
    }

    /** Moves the cursor to the end of a run, and counts its records. */
    private static long countThrough(LogCursor cursor, ArchivingRun run) throws CorruptRecordException {
        long count = 0;
        for (long offset = -1; offset < run.last() && cursor.next(); ) {
            offset = cursor.record().offset();
            count += offset >= run.first() && offset <= run.last() ? 1 : 0;
        }
        return count;
    }

    /** Returns the offset before the first gap of a range, and leaves that gap to a later write. */
    private long lastPresent(ByteBuffer read, long first, long last) throws CorruptRecordException {
        try (LogCursor cursor = LogCursor.over(read, first)) {
            Optional<Batch> gap = ReadBatches.firstGap(cursor, last + 1);
            gap.ifPresent(range -> partition.removed().onMissing(range.first(), range.last()));
            return gap.map(range -> range.first() - 1).orElse(last);
        }
    }

    /** A small batch can hold a large record, which only decompressing it reveals. That ends at the first large one. */
    private static boolean admitsAll(ByteBuffer batches, LargeRecordPermit.Claim permit) throws CorruptRecordException {
        int[] lastBytes = {0};
        try (LogCursor cursor = LogCursor.over(batches, 0).admitting(bytes -> {
            lastBytes[0] = bytes;
            return bytes <= LargeRecordPermit.LARGE_BYTES;
        })) {
            while (cursor.next()) {
                cursor.passRecord();
            }
        }
        return permit.admits(lastBytes[0]);
    }

    private static DeadLetterReason reasonOf(ArchivingRun run) {
        return run.failure().rejected() ? DeadLetterReason.REJECTED : DeadLetterReason.DELIVERY_LIMIT;
    }

    private DeadLetterMetadata deadLetterMetadata(ArchivingRun run, DeadLetterReason reason) {
        return new DeadLetterMetadata(
                host.groupId(),
                share.source(),
                share.partitionId().topicId(),
                reason,
                run.deliveries(),
                host.deadLetterState().client(run.failure().memberId()),
                run.failure().error(),
                run.redrives());
    }

    private void written(ArchivingRun run, Outcome<Long> through) {
        host.deadLetterState().refund(admitted);
        admitted = 0;
        if (closed) {
            return;
        }
        if (through instanceof Outcome.Done<Long> done) {
            if (done.value() >= run.first()) {
                partition.archive(run.first(), done.value());
            }
            writes.begin();
            pauseMs = BACKOFF.initialMs();
            host.deadLetterState().onWriteRecovered(share.partitionId());
            waits.onArchived();
            if (run.failure().missing()) {
                host.wake();
            }
            if (run.failure().missing() && missing.hasSummarized()) {
                resumeAfter(SUMMARY_PAUSE_MS);
            } else {
                writing = false;
                resume();
            }
            return;
        }
        OperationError operationError = through.error();
        if (operationError.equals(LargeRecordPermit.TAKEN)) {
            resumeAfter(BACKOFF.initialMs());
            return;
        }
        if (operationError.reason() == Reason.OFFSET_OUT_OF_RANGE) {
            share.syncLogStart().onComplete(done -> {
                long logStart = partition.removed().logStartOffset();
                partition.removed().onMissing(run.first(), logStart - 1);
                resumeAfter(run.first() < logStart ? 1 : pauseMs);
            });
            return;
        }
        waits.endAll();
        host.deadLetterState()
                .onWriteFailure(
                        share.partitionId(),
                        "Records of group " + host.groupId()
                                + " are waiting to be written to the DLQ, starting at offset " + run.first() + " of "
                                + share.source() + ": " + operationError.message());
        resumeAfter(pauseMs);
        pauseMs = BACKOFF.nextMs(pauseMs);
    }

    private void resumeAfter(long ms) {
        host.services().vertx().setTimer(ms, due -> {
            writing = false;
            resume();
        });
    }

    private void resume() {
        begin();
        host.recheck(share);
        if (!pending()) {
            host.notifyIdle();
        }
    }
}
