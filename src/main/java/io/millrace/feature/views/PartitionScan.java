package io.millrace.feature.views;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.views.SliceFilter.Stop;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordSlice;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchPurpose;
import io.millrace.partition.service.FetchedPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One partition of a view within one fetch. It turns each read of the log into tasks for the filter threads. Owned by
 * the fetch's context, which does not touch the output while a task is running.
 */
final class PartitionScan {
    private static final Logger log = LoggerFactory.getLogger(PartitionScan.class);

    /** The bytes of the log to read at once. They stay in the file until they are filtered. */
    static final int READ_BYTES = 4 << 20;

    private static final int NO_EPOCH = -1;

    private final ViewFetch.Request request;
    private final PartitionRead read;
    private final ServedView view;
    private final ViewRuntime runtime;
    private final ViewOutput output;

    /** The offsets of the latest successful read. Its slice is closed. */
    private @Nullable FetchedPartition latest;

    private @Nullable OperationError error;
    private boolean blocked;
    private ViewProgram program;
    private int leaderEpoch = NO_EPOCH;
    private long schemaRevision;

    /** The offset from which the log was read with the current program, leader epoch and schema revision. */
    private long readSince;

    /** The offset of the read in flight. It is after the cursor if retention has deleted the records there. */
    private long readOffset;

    PartitionScan(ViewFetch.Request request, PartitionRead read, ServedView view, ViewRuntime runtime) {
        this.request = request;
        this.read = read;
        this.view = view;
        this.runtime = runtime;
        this.output = new ViewOutput(read, request.budget());
        this.program = view.program();
        this.readSince = read.offset();
    }

    /** Returns the next read of the topic's log. The client's last epoch describes only its own fetch offset. */
    PartitionRead nextRead() {
        int epoch = runtime.partitions()
                .find(view.topicId(), read.partition())
                .map(hosted -> hosted.snapshot().leaderEpoch())
                .orElse(NO_EPOCH);
        if (epoch != leaderEpoch) {
            leaderEpoch = epoch;
            readSince = output.cursor();
        }
        readOffset = resumeOffset();
        int lastEpoch = output.hasAdvanced() ? output.lastBatchEpoch() : read.lastFetchedEpoch();
        return new PartitionRead(
                view.topicId(),
                read.topic(),
                read.partition(),
                readOffset,
                READ_BYTES,
                read.currentLeaderEpoch(),
                readOffset > output.cursor() ? NO_EPOCH : lastEpoch);
    }

    /**
     * Many clients commit only the offset after the last match, which retention passes although they are caught up. An
     * out-of-range error would reset them to the end, past later matches. They therefore continue at the start of the log,
     * unless a match is known to be lost. Share groups move their start offset themselves.
     */
    private long resumeOffset() {
        long cursor = output.cursor();
        long first = runtime.partitions()
                .find(view.topicId(), read.partition())
                .map(HostedPartition::firstOffset)
                .orElse(cursor);
        boolean resumes = 0 <= cursor
                && cursor < first
                && request.command().purpose() != FetchPurpose.SHARE_GROUP
                && !request.matches().anyIn(gapKey(), cursor, first);
        return resumes ? first : cursor;
    }

    /** Moves past the deleted offsets, and counts those that are not known to be a gap. */
    private void skipDeleted() {
        long gapEnd = request.gaps()
                .at(gapKey(), output.cursor(), leaderEpoch, schemaRevision)
                .map(KnownGaps.Gap::endExclusive)
                .orElse(output.cursor());
        view.counters().expiredOffsets().addAndGet(Math.max(0, readOffset - gapEnd));
        output.skipTo(readOffset, NO_EPOCH);
        readSince = readOffset;
    }

    /** Filters the result of {@link #nextRead}, and closes its slice. Never fails. */
    Future<Void> accept(Outcome<FetchedPartition> outcome, FilterRound round) {
        if (!(outcome instanceof Outcome.Done<FetchedPartition> done)) {
            error = outcome.error();
            if (error.reason() == Reason.OFFSET_OUT_OF_RANGE && resumeOffset() > readOffset) {
                error = new OperationError(
                        Reason.OFFSET_NOT_AVAILABLE,
                        "The log start offset of view " + view.name() + " moved during the fetch. Retry.");
            }
            return Future.succeededFuture();
        }
        FetchedPartition fetched = done.value();
        latest = fetched;
        long revision = runtime.schemaRevision();
        if (view.program() != program || revision != schemaRevision) {
            program = view.program();
            schemaRevision = revision;
            readSince = output.cursor();
        }
        if (readOffset > output.cursor() && fetched.preferredReadReplica().isEmpty()) {
            skipDeleted();
        }
        if (fetched.records().sizeBytes() == 0 || skipKnownGap()) {
            fetched.records().close();
            return Future.succeededFuture();
        }
        long collectedBefore = output.collectedEnd();
        return compile()
                .compose(compiled -> decoder()
                        .compose(decoder -> filter(fetched, decoder, round), unavailable -> onSchemasUnavailable()))
                .transform(ended -> {
                    fetched.records().close();
                    error = ended.failed() ? toError(ended.cause()) : null;
                    if (output.collectedEnd() > collectedBefore) {
                        request.matches().add(gapKey(), output.collectedEnd() - 1, fetched.logStartOffset());
                    }
                    rememberGap();
                    return Future.succeededFuture();
                });
    }

    private Future<?> compile() {
        return program.isCompiled()
                ? Future.succeededFuture()
                : runtime.scheduler().run(view.queue(), program::filtersPayloads);
    }

    /** A view that decodes nothing does not look up the topic's schemas, so that it never waits for the registry. */
    private Future<PayloadDecoder> decoder() {
        Map<String, String> configs = program.filtersPayloads() || program.masksPayloads()
                ? program.definition().topicConfigs()
                : Map.of();
        return runtime.onCallerContext(runtime.codec()
                .compose(codec ->
                        codec.displayDecoder(program.definition().view().topic(), configs)));
    }

    private Future<Void> filter(FetchedPartition fetched, PayloadDecoder decoder, FilterRound round) {
        boolean dense = request.command().purpose() == FetchPurpose.SHARE_GROUP;
        SliceFilter.Input input = new SliceFilter.Input(read.partition(), fetched, program, decoder, dense);
        Promise<Void> ended = Promise.promise();
        resume(new SliceFilter(input, output, view.counters(), runtime.clock()), decoder, round, ended);
        return ended.future();
    }

    private void resume(SliceFilter filter, PayloadDecoder decoder, FilterRound round, Promise<Void> ended) {
        scheduleTimeSlice(filter, round)
                .compose(stop -> switch (stop) {
                    case END_OF_SLICE, ROUND_OVER -> Future.succeededFuture(false);
                    case TIME_SLICE_OVER -> Future.succeededFuture(!round.isOver());
                    case RESPONSE_FULL -> block().map(false);
                    case SCHEMA_MISSING ->
                        runtime.onCallerContext(decoder.fetchAll(filter.missingSchemas().stream()))
                                .compose(loaded -> decoder.hasFailedFetch()
                                        ? onSchemasUnavailable().map(false)
                                        : Future.succeededFuture(true));
                })
                .onComplete(
                        more -> {
                            if (more) {
                                resume(filter, decoder, round, ended);
                            } else {
                                ended.complete();
                            }
                        },
                        ended::fail);
    }

    private Future<Stop> scheduleTimeSlice(SliceFilter filter, FilterRound round) {
        Callable<Stop> slice = () -> round.isOver() ? Stop.ROUND_OVER : runTimeSlice(filter, round);
        Predicate<Stop> isTypical = stop -> stop != Stop.ROUND_OVER;
        return program.isThreadSafe()
                ? runtime.scheduler().runConcurrently(view.queue(), slice, isTypical)
                : runtime.scheduler().run(view.queue(), slice, isTypical);
    }

    private Stop runTimeSlice(SliceFilter filter, FilterRound round) throws CorruptRecordException {
        long before = output.cursor();
        Stop stop = filter.run();
        if (output.cursor() > before) {
            round.onProgress();
        }
        return stop;
    }

    /** Without its schema a record might be left out although it matches, so the consumer waits for the registry. */
    private Future<Void> onSchemasUnavailable() {
        log.debug(
                "View {} cannot read partition {} until the schema registry is available",
                view.name(),
                read.partition());
        return block();
    }

    private Future<Void> block() {
        blocked = true;
        return Future.succeededFuture();
    }

    private KnownGaps.Key gapKey() {
        return new KnownGaps.Key(
                program.version(), read.partition(), request.command().isolation());
    }

    private boolean skipKnownGap() {
        Optional<KnownGaps.Gap> known = request.gaps().at(gapKey(), output.cursor(), leaderEpoch, schemaRevision);
        known.ifPresent(gap -> {
            output.skipTo(gap.endExclusive(), gap.lastBatchEpoch());
            rememberGap();
        });
        return known.isPresent();
    }

    private void rememberGap() {
        long start = Math.max(readSince, output.collectedEnd());
        if (start < output.cursor()) {
            long revision = program.filtersPayloads() ? schemaRevision : KnownGaps.ANY_SCHEMAS;
            request.gaps()
                    .add(
                            gapKey(),
                            new KnownGaps.Gap(start, output.cursor(), leaderEpoch, output.lastBatchEpoch(), revision));
        }
    }

    private OperationError toError(Throwable failure) {
        String place = "View " + view.name() + " failed to read partition " + read.partition() + " at offset "
                + output.cursor();
        if (failure instanceof CorruptRecordException) {
            return new OperationError(Reason.CORRUPT_MESSAGE, place + ": " + failure.getMessage());
        }
        if (failure instanceof UncheckedIOException) {
            return new OperationError(Reason.STORAGE_ERROR, place + ": " + failure.getMessage());
        }
        if (failure instanceof RejectedExecutionException) {
            return new OperationError(Reason.NOT_LEADER, place + ": the broker is shutting down");
        }
        log.error(place, failure);
        return new OperationError(Reason.UNKNOWN_SERVER_ERROR, place + "; see the broker log for details");
    }

    /** Returns whether the scan cannot continue in this fetch, although the log has more records. */
    boolean isBlocked() {
        return blocked;
    }

    /** Returns whether the client must be told something other than records. */
    boolean mustRespondNow() {
        return error != null
                || (latest != null
                        && (latest.divergingEpoch().isPresent()
                                || latest.preferredReadReplica().isPresent()));
    }

    /** Returns whether the log had records after the cursor when it was last read. */
    boolean isBehind() {
        boolean committed = request.command().isolation() == FetchIsolation.LAST_STABLE_OFFSET;
        return latest != null && output.cursor() < (committed ? latest.lastStableOffset() : latest.highWatermark());
    }

    /** Returns the result. Records that were read before an error are sent, and the next fetch gets the error. */
    Outcome<FetchedPartition> finish() {
        if (error != null && !output.hasAdvanced()) {
            return new Outcome.Refused<>(error);
        }
        FetchedPartition offsets = Objects.requireNonNull(latest);
        boolean diverged = offsets.divergingEpoch().isPresent(); // Then what was collected may have been truncated.
        RecordSlice records =
                diverged ? RecordSlice.EMPTY : output.toSlice(request.command().purpose());
        if (records.sizeBytes() > 0 && request.command().purpose() != FetchPurpose.VIEW) {
            view.counters().sentBytes().addAndGet(records.sizeBytes());
            runtime.partitions().onViewFetched(view.name(), records.sizeBytes());
            runtime.partitions()
                    .find(view.topicId(), read.partition())
                    .ifPresent(hosted -> hosted.onFetched(records.sizeBytes()));
        }
        return Outcome.done(new FetchedPartition(
                offsets.highWatermark(),
                offsets.lastStableOffset(),
                offsets.logStartOffset(),
                List.of(),
                records,
                output.hasAdvanced() ? Optional.empty() : offsets.divergingEpoch(),
                output.hasAdvanced() ? OptionalInt.empty() : offsets.preferredReadReplica(),
                0));
    }
}
