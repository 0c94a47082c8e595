package io.millrace.feature.queues.partition;

import io.millrace.common.Backoff;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.feature.queues.coordinator.ArchivingRun;
import io.millrace.feature.queues.coordinator.SharePartition;
import io.millrace.feature.queues.dlq.AutomaticDlq;
import io.millrace.feature.queues.dlq.DeadLetterMetadata;
import io.millrace.feature.queues.dlq.DeadLetterReason;
import io.millrace.feature.queues.dlq.DeadLetterWriter;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordSlice;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Writes the DLQ records of one share-partition, one offset range at a time, and archives the source records only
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

    private static final String COMPACTED = "Compaction removed this record after it was delivered.";

    private final HostedShareGroup host;
    private final HostedSharePartition share;
    private final SharePartition partition;
    private final ShareStateWriter writes;
    private long pauseMs = BACKOFF.initialMs();
    private boolean writing;
    private boolean closed;

    ShareDeadLetterWriter(
            HostedShareGroup host, HostedSharePartition share, SharePartition partition, ShareStateWriter writes) {
        this.host = host;
        this.share = share;
        this.partition = partition;
        this.writes = writes;
    }

    /** Returns whether DLQ writes are pending. */
    boolean pending() {
        return !closed && partition.firstArchiving().isPresent();
    }

    /** Stops writing. The next leader resumes the pending DLQ writes. */
    void close() {
        closed = true;
        host.deadLetterState().onWriteRecovered(share.partitionId());
    }

    /** Starts the pending DLQ writes, unless one is in flight. */
    void begin() {
        while (!writing && !closed) {
            Optional<ArchivingRun> next = partition.firstArchiving();
            if (next.isEmpty()) {
                return;
            }
            ArchivingRun run = next.get();
            ShareConfig config = host.config();
            if (!config.deadLetters().isEnabled()) {
                partition.archive(run.first(), run.last()); // The DLQ has been disabled.
                writes.begin();
            } else if (isRateLimited(run, config)
                    && !host.deadLetterState().mayDeadLetter(run.last() - run.first() + 1, config)) {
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

    /** The limit redelivers records, which a client that did not ask for a DLQ does not expect of those that it rejects. */
    private boolean isRateLimited(ArchivingRun run, ShareConfig config) {
        return !run.failure().rejected() || !AutomaticDlq.isUsedBy(host.groupId(), config.deadLetters());
    }

    /**
     * Writes to the DLQ only after the records' state is persisted. Otherwise two leaders could disagree about them.
     */
    private void write(ArchivingRun run, ShareConfig config) {
        writes.whenPersisted()
                .compose(lost -> lost.isPresent()
                        ? Future.succeededFuture(new Outcome.Refused<Long>(lost.get()))
                        : readAndWrite(run, config))
                .otherwise(broken -> Outcome.refused(Reason.UNKNOWN_SERVER_ERROR, String.valueOf(broken)))
                .onSuccess(through -> written(run, through));
    }

    private Future<Outcome<Long>> readAndWrite(ArchivingRun run, ShareConfig config) {
        LargeRecordPermit.Claim permit = host.services().largeRecords().claim(this, LargeRecordPermit.LARGE_BYTES);
        return read(run)
                .compose(found -> writeDeadLetters(run, config, found, permit))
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

    /** Writes the DLQ records and returns the last source offset that they cover. */
    private Future<Outcome<Long>> writeDeadLetters(
            ArchivingRun run, ShareConfig config, Outcome<FetchedPartition> found, LargeRecordPermit.Claim permit) {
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
            LogCursor cursor = LogCursor.over(read, run.first()).until(run.last() + 1);
            long last = cursor.skipToEnd() - 1;
            ByteBuffer batches = read.slice(read.position(), cursor.position());
            if (!admitsAll(batches, permit)) {
                return Future.succeededFuture(new Outcome.Refused<>(LargeRecordPermit.TAKEN));
            }
            DeadLetterWriter writer = host.services().deadLetterWriter();
            // Other runs can include offsets that were gaps from the start.
            boolean allDelivered = share.isView() || (run.failure().rejected() && run.deliveries() > 0);
            Future<Outcome<Integer>> written = allDelivered
                    ? writer.writeDelivered(
                            deadLetterMetadata(run),
                            config.deadLetters(),
                            batches,
                            run.first(),
                            last,
                            share.isView() ? LEFT_OUT_BY_VIEW : COMPACTED)
                    : writer.write(
                            deadLetterMetadata(run),
                            config.deadLetters(),
                            batches,
                            offset -> offset >= run.first() && offset <= last);
            return written.map(outcome -> outcome.map(count -> last));
        } catch (IOException | CorruptRecordException unreadable) {
            return Future.succeededFuture(Outcome.refused(
                    Reason.STORAGE_ERROR,
                    "Failed to read " + share.source() + " at offset " + run.first() + ": " + unreadable.getMessage()));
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

    private DeadLetterMetadata deadLetterMetadata(ArchivingRun run) {
        return new DeadLetterMetadata(
                host.groupId(),
                share.source(),
                share.partitionId().topicId(),
                run.failure().rejected() ? DeadLetterReason.REJECTED : DeadLetterReason.DELIVERY_LIMIT,
                run.deliveries(),
                host.deadLetterState().client(run.failure().memberId()),
                run.failure().error(),
                run.redrives());
    }

    private void written(ArchivingRun run, Outcome<Long> through) {
        if (closed) {
            return;
        }
        if (through instanceof Outcome.Done<Long> done) {
            partition.archive(run.first(), done.value());
            writes.begin();
            writing = false;
            pauseMs = BACKOFF.initialMs();
            host.deadLetterState().onWriteRecovered(share.partitionId());
            resume();
            return;
        }
        OperationError operationError = through.error();
        if (operationError.equals(LargeRecordPermit.TAKEN)) {
            resumeAfter(BACKOFF.initialMs());
            return;
        }
        if (operationError.reason() == Reason.OFFSET_OUT_OF_RANGE) {
            share.syncLogStart().onComplete(done -> resumeAfter(pauseMs));
            return;
        }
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
