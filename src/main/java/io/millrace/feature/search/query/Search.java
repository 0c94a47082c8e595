package io.millrace.feature.search.query;

import io.millrace.common.Clock;
import io.millrace.feature.search.query.BatchCursor.SliceLimit;
import io.millrace.feature.search.query.ScanLane.Slice;
import io.millrace.feature.search.query.SearchReadBuffer.BufferedRead;
import io.millrace.feature.search.query.SearchReads.Gap;
import io.millrace.feature.search.query.SearchReads.LogStartMoved;
import io.millrace.feature.search.query.SearchReads.ReadResult;
import io.millrace.http.HttpMemory;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.stream.CheckpointStore;
import io.millrace.http.stream.EventId;
import io.millrace.http.stream.StreamPositions;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running search. It fetches the partitions that the merge is waiting for, scans them on workers in time slices,
 * emits the matches that are ready, and pauses while the client is behind.
 *
 * <p>Owned by the connection's event loop; one read or one round of slices is in flight at a time ({@link #busy}). Memory is bounded by
 * one read, the {@link MatchMerge} buffer and one partition's window.
 */
final class Search {
    /** The memory reserved for one search. */
    static final int RESERVED_BYTES = 4 << 20;

    private static final Logger log = LoggerFactory.getLogger(Search.class);
    private static final int FOLLOW_WAIT_MS = 10_000;
    private static final long RETRY_MS = 500;
    private static final int MAX_RETRIES = 60;
    private static final long PROGRESS_MS = 500;
    /** After this many idle timer ticks, a message is sent anyway to detect a disconnected client. */
    private static final int MAX_IDLE_TICKS = 20;

    /** The lanes are idle between two rounds of slices, so these are short only while they must yield. */
    private static final long SLICE_NANOS = 10_000_000;

    private static final long MAX_BACKOFF_MS = 25;
    private static final int BACKOFF_FACTOR = 4;
    private static final int FLUSH_MATCHES = 1_024;
    private static final int MAX_PARTITIONS_IN_IDS = 32;

    /** The dependencies of a search. */
    record Dependencies(
            Vertx vertx,
            ScanWorkers workers,
            Clock clock,
            RoutedReads reads,
            RoutedOffsets offsets,
            CheckpointStore checkpoints,
            ClusterView cluster) {}

    private final Dependencies dependencies;
    private final SearchRequest request;
    private final List<ScanLane> lanes;
    private final SearchSink sink;
    private final LongPredicate tryReserveMore;
    private final MatchMerge merge;
    private final SearchProgress progress;
    private final Map<Integer, PartitionScan> scans = new LinkedHashMap<>();
    private final SearchReadBuffer readBuffer = new SearchReadBuffer();
    private final SearchReads reads;
    private final long startNanos;

    private final StreamPositions positions;

    /** The latest report of progress. While its ID waits for a checkpoint, no later match is sent. */
    private Future<?> reported = Future.succeededFuture();

    /** Lanes could take the memory for large records from each other again and again. */
    private boolean hasLackedMemory;

    private int knownPartitions;
    private long emittedMatches;
    private int retries;
    private boolean busy;
    private boolean ended;
    private boolean changed;
    private int idleTicks;
    private long timer = -1;

    /**
     * Creates a search. Its lanes must share what their filters report about failures.
     *
     * @param tryReserveMore reserves bytes in addition to {@link #RESERVED_BYTES} until the search ends
     */
    Search(
            Dependencies dependencies,
            SearchRequest request,
            List<SearchPlan> plans,
            List<ScanLane> lanes,
            SearchSink sink,
            LongPredicate tryReserveMore) {
        this.tryReserveMore = tryReserveMore;
        this.dependencies = dependencies;
        this.request = request;
        this.knownPartitions = request.topic().partitions().size();
        this.lanes = lanes;
        this.sink = sink;
        this.progress = new SearchProgress(plans, request.skippedPartitions());
        this.positions = new StreamPositions(request.topic().id(), dependencies.checkpoints(), dependencies.clock());
        this.startNanos = dependencies.clock().nowNanos();
        this.emittedMatches = request.resumed().map(SearchPosition::matches).orElse(0L);
        long wanted = Math.max(0, request.limit() - emittedMatches);
        plans.forEach(plan -> scans.put(plan.partition(), plan.newScan(request, wanted)));
        this.merge = new MatchMerge(List.copyOf(scans.values()), request.order());
        this.reads = new SearchReads(request, dependencies.reads(), dependencies.offsets(), plans.size());
    }

    void begin() {
        sink.onDrain(this::advance);
        reportProgress();
        timer = dependencies.vertx().setPeriodic(PROGRESS_MS, tick -> {
            releaseIfClientIsBehind();
            reportIfChanged();
        });
        advance();
    }

    /**
     * Ends the search, and returns false if it had already ended. Data in use by a worker is released when the worker
     * finishes.
     */
    boolean end() {
        boolean first = !ended;
        ended = true;
        dependencies.vertx().cancelTimer(timer);
        advance();
        return first;
    }

    /** Starts the next step, and writes the emitted matches while it runs. */
    private void advance() {
        startNextStep();
        if (!ended) {
            sink.flush();
        }
    }

    /** Releases all resources instead if the search has ended. */
    private void startNextStep() {
        if (busy) {
            return;
        }
        if (ended) {
            readBuffer.releaseAll();
            releaseLargeRecords();
            return;
        }
        if (!reported.isComplete() || !emitMatches()) {
            return;
        }
        boolean looksAhead = looksAhead();
        List<BufferedRead> awaited = readBuffer.selectAwaited(looksAhead);
        if (!awaited.isEmpty()) {
            scan(awaited);
            return;
        }
        releaseLargeRecords();
        List<PartitionScan> wanted = merge.toRead(SearchReads.PARTITIONS_AT_ONCE, looksAhead);
        // If matches keep the partitions of a wide read waiting, its memory instead saves reading their batches again.
        boolean hasMoreMemory = !wanted.isEmpty() && tryReserveWideRead();
        boolean isWide = hasMoreMemory && progress.isSelective(emittedMatches);
        readBuffer.trimTo(hasMoreMemory && !isWide ? SearchReads.WIDE_READ_BYTES : SearchReads.READ_BYTES);
        if (!wanted.isEmpty()) {
            read(wanted, 0, isWide);
        } else if (request.follow()) {
            followAddedPartitions();
            read(merge.scans(), FOLLOW_WAIT_MS, false);
        } else {
            finish(SearchProgress.END, progress.omissions(merge.scans()));
        }
    }

    /** All records of an added partition have arrived since the search started, so it is read from its beginning. */
    private void followAddedPartitions() {
        int count = currentTopic().map(topic -> topic.partitions().size()).orElse(0);
        for (; request.allPartitions() && knownPartitions < count; knownPartitions++) {
            SearchPlan plan = new SearchPlan(knownPartitions, 0, 0, false);
            PartitionScan scan = plan.newScan(request, request.limit());
            scans.put(plan.partition(), scan);
            merge.add(scan);
            progress.add(plan);
        }
    }

    private Optional<TopicRegistration> currentTopic() {
        return dependencies
                .cluster()
                .image()
                .topic(request.topic().name())
                .filter(topic -> topic.id().equals(request.topic().id()));
    }

    /** Emits the matches that are ready. Returns whether all were emitted, and the client can accept more. */
    private boolean emitMatches() {
        int unflushed = 0;
        boolean exhausted = false;
        while (emittedMatches < request.limit() && !sink.isFull()) {
            Optional<Match> match = merge.next();
            exhausted = match.isEmpty();
            if (match.isEmpty()) {
                break;
            }
            emittedMatches++;
            changed = true;
            sink.match(match.get(), matchId());
            if (++unflushed % FLUSH_MATCHES == 0) {
                sink.flush();
            }
        }
        if (emittedMatches >= request.limit()) {
            finish(SearchProgress.LIMIT, progress.skipped());
        }
        return exhausted && !ended && !sink.isFull();
    }

    private String matchId() {
        return scans.size() > MAX_PARTITIONS_IN_IDS ? "" : id().result();
    }

    /** The future is complete unless there are too many partitions to list. */
    private Future<String> id() {
        if (!sink.isResumable()) {
            return Future.succeededFuture("");
        }
        scans.forEach((partition, scan) -> positions.move(partition, scan.resumeOffset()));
        long matches = emittedMatches;
        return positions
                .forEventId()
                .map(current -> SearchPosition.eventId(
                        request.order(), matches, new EventId(request.topic().id(), current).text()));
    }

    /** Runs a round of slices: one slice while clients are writing, and otherwise one of each read, in parallel. */
    private void scan(List<BufferedRead> awaited) {
        busy = true;
        boolean yields = dependencies.workers().mustYield();
        int count = isParallel() ? awaited.size() : 1;
        Queue<BufferedRead> queue = new ConcurrentLinkedQueue<>(awaited.subList(0, count));
        SliceLimit limit =
                new SliceLimit(yields ? BatchCursor.YIELDING_SLICE_NANOS : SLICE_NANOS, reads.partitionBytes());
        long dueNanos = dependencies.clock().nowNanos() + limit.nanos();
        List<Future<List<Slice>>> running = IntStream.range(0, Math.min(count, lanes.size()))
                .mapToObj(index -> dependencies
                        .workers()
                        .forLane(index)
                        .executeBlocking(() -> lanes.get(index).scan(queue, dependencies.clock(), limit), false))
                .toList();
        Future.join(running).onComplete(scanned -> {
            busy = false;
            if (ended) {
                advance();
            } else if (scanned.cause() instanceof RequestRejectedException tooLarge) {
                finish(SearchProgress.FAILED, tooLarge.problem().detail());
            } else if (scanned.failed()) {
                failUnexpectedly(scanned.cause());
            } else {
                continueAfter(
                        running.stream().flatMap(lane -> lane.result().stream()).toList(),
                        yields ? dependencies.clock().nowNanos() - dueNanos : 0);
            }
        });
    }

    private void continueAfter(List<Slice> slices, long lateNanos) {
        slices.forEach(this::take);
        merge.growIfFull(tryReserveMore);
        merge.makeRoom().forEach(readBuffer::release);
        if (slices.stream().anyMatch(slice -> slice.read().cursor().lacksMemory())) {
            hasLackedMemory = true;
            readBuffer.releaseAll(); // Waiting with a decompressed record could block the other searches.
            releaseLargeRecords();
            retryLater(Optional.of(HttpMemory.exhaustedError()));
            return;
        }
        Future<?> fetched = Future.join(slices.stream().map(Slice::fetchSchema).toList());
        if (fetched.isComplete()) {
            backOff(lateNanos);
            return;
        }
        busy = true;
        fetched.onComplete(done -> {
            busy = false;
            advance();
        });
    }

    /** A paused client would otherwise keep the memory of a wide read from other requests. */
    private void releaseIfClientIsBehind() {
        if (!busy && sink.isFull()) {
            readBuffer.releaseAll();
            releaseLargeRecords();
        }
    }

    private void releaseLargeRecords() {
        lanes.forEach(ScanLane::releaseLargeRecords);
    }

    /**
     * Continues immediately if the slice finished on time. A late slice indicates CPU contention, so the search backs
     * off: the later the slice, the longer the pause.
     */
    private void backOff(long lateNanos) {
        long restMs = Math.min(MAX_BACKOFF_MS, lateNanos * BACKOFF_FACTOR / 1_000_000);
        if (restMs < 1) {
            advance();
            return;
        }
        busy = true;
        dependencies.vertx().setTimer(restMs, rested -> {
            busy = false;
            advance();
        });
    }

    private void take(Slice slice) {
        BufferedRead turn = slice.read();
        ScanStep step = slice.step();
        changed = true;
        progress.count(step, slice.lane().filter());
        merge.update(turn.scan(), () -> turn.scan().accept(step));
        boolean restarted = !step.ended() && turn.scan().next() != step.nextOffset();
        if (step.ended() || restarted) {
            readBuffer.release(turn.scan());
        }
    }

    private boolean tryReserveWideRead() {
        return isParallel()
                && progress.isLong()
                && lanes.get(0).tryReserve(SearchReads.WIDE_READ_BYTES - SearchReads.READ_BYTES);
    }

    /**
     * Returns whether scans continue while their matches wait for other partitions. Otherwise a topic that was written to one partition
     * at a time, as by a producer without keys, would keep only one lane busy. A backward scan that loses such matches would have
     * to read its open window again.
     */
    private boolean looksAhead() {
        return request.order() == SearchOrder.OLDEST
                && isParallel()
                && progress.isLong()
                && progress.isSelective(emittedMatches)
                && merge.hasRoomAhead();
    }

    private boolean isParallel() {
        return lanes.size() > 1
                && scans.size() > 1
                && !hasLackedMemory
                && !dependencies.workers().mustYield();
    }

    private void read(List<PartitionScan> wanted, int waitMs, boolean isWide) {
        busy = true;
        reads.read(wanted, waitMs, isWide).onComplete(read -> {
            busy = false;
            if (ended) {
                advance();
            } else if (read.succeeded()) {
                take(read.result(), waitMs);
            } else if (read.cause() instanceof RequestRejectedException refused) {
                retryLater(Optional.of(refused.problem()));
            } else {
                failUnexpectedly(read.cause());
            }
        });
    }

    private void take(ReadResult found, int waitMs) {
        found.bufferedReads().forEach(readBuffer::add);
        for (LogStartMoved moved : found.moved()) {
            merge.update(moved.scan(), () -> moved.scan().onLogStartOffset(moved.logStartOffset()));
        }
        for (Gap gap : found.gaps()) {
            merge.update(gap.scan(), () -> gap.scan().skipTo(gap.nextReadable()));
            progress.recordSkipped(gap.message());
            changed = true;
        }
        if (!found.bufferedReads().isEmpty()
                || !found.moved().isEmpty()
                || !found.gaps().isEmpty()) {
            retries = 0;
            advance();
        } else if (waitMs > 0 && found.problem().isEmpty()) {
            advance();
        } else {
            retryLater(found.problem());
        }
    }

    private void retryLater(Optional<Problem> problem) {
        // A leader may not know a new partition yet.
        boolean hopeless =
                problem.filter(why -> why.code() == ProblemCode.TOPIC_NOT_FOUND).isPresent()
                        && currentTopic().isEmpty();
        if (hopeless || (retries >= MAX_RETRIES && !request.follow())) {
            finish(
                    SearchProgress.FAILED,
                    problem.map(Problem::detail)
                            .orElse("Failed to read a partition. Retry the search, or exclude the partition."));
            return;
        }
        retries++;
        busy = true;
        dependencies
                .vertx()
                .setTimer(
                        RETRY_MS,
                        again -> { // A leader election is in progress, so retry.
                            busy = false;
                            advance();
                        });
    }

    private void failUnexpectedly(Throwable failure) {
        busy = false;
        log.error("{}: search failed", request.topic().name(), failure);
        finish(SearchProgress.FAILED, "The search failed with an internal error. See the broker log for details.");
    }

    private void reportIfChanged() {
        if ((changed || ++idleTicks >= MAX_IDLE_TICKS) && sink.acceptsProgress() && reported.isComplete()) {
            idleTicks = 0;
            reportProgress();
        }
    }

    private void reportProgress() {
        changed = false;
        SearchStatus status = new SearchStatus(counters(), null, null);
        reported = id().map(id -> {
            sink.progress(status, id);
            return id;
        });
        if (!reported.isComplete()) {
            reported.onComplete(sent -> advance());
        }
    }

    private SearchStatus.Counters counters() {
        long elapsedMs = (dependencies.clock().nowNanos() - startNanos) / 1_000_000;
        return progress.report(merge.scans(), emittedMatches, elapsedMs);
    }

    /** Ends the search because the client is no longer authorized. */
    void abortUnauthorized(String why) {
        finish(SearchProgress.FAILED, why);
    }

    private void finish(String reason, String message) {
        if (ended) {
            return;
        }
        SearchStatus status = new SearchStatus(counters(), reason, message);
        reported.transform(sent -> id()).onSuccess(id -> sink.done(status, id));
        end();
    }
}
