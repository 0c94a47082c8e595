package io.millrace.feature.queues.http.dlq;

import io.millrace.feature.queues.http.dlq.DeadLetterScanRequests.ScanCaller;
import io.millrace.feature.queues.http.model.DlqOffset;
import io.millrace.filter.RecordFilter;
import io.millrace.http.AsyncLoop;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Scans the selected records of a DLQ topic partition by partition, and delivers them in small chunks, so that memory
 * use is constant. Confined to one context, except for the filter, which runs on a worker.
 */
final class DeadLetterScan {
    /** A page is handled on an event loop, which a larger one would delay. */
    private static final int ENOUGH_OFFSETS = 5_000;

    private final DeadLetterReader reads;
    private final DeadLetterLedger ledger;
    private final TopicRegistration topic;
    private final DeadLetterSelection selection;
    private final long untilMs;
    private final RecordFilter filter;
    private final ScanCaller caller;
    private final PayloadDecoder payloads;
    private Predicate<DeadLetterRecord> origin = record -> true;
    private boolean includeResolved;
    private long pageBytes;
    private long left;
    private int partition;
    private long offset;
    /** The bounds of the current partition, or null until they are loaded. */
    private @Nullable Bounds bounds;

    private boolean complete;

    /** By partition, the offset after the last delivered record. */
    private final Map<Integer, Long> deliveredEnds = new TreeMap<>();

    /** A partition's offset range and resolved records. */
    private record Bounds(DeadLetterReader.Span span, ResolvedDeadLetters resolved) {}

    /**
     * Creates a scan that starts at the first record.
     *
     * @param untilMs later records are ignored, because they may be redriven records that failed again
     */
    DeadLetterScan(
            DeadLetterReader reads,
            DeadLetterLedger ledger,
            TopicRegistration topic,
            DeadLetterSelection selection,
            RecordFilter filter,
            long untilMs,
            ScanCaller caller) {
        this.reads = reads;
        this.ledger = ledger;
        this.topic = topic;
        this.selection = selection;
        this.filter = filter;
        this.untilMs = untilMs;
        this.caller = caller;
        this.payloads = reads.newDecoder(caller.permissions());
        this.left = selection.max();
    }

    /** Sets the starting partition and offset. */
    DeadLetterScan from(int firstPartition, long firstOffset) {
        partition = firstPartition;
        offset = firstOffset;
        return this;
    }

    /** Leaves out the records that do not match. */
    DeadLetterScan only(Predicate<DeadLetterRecord> wanted) {
        origin = wanted;
        return this;
    }

    /** Includes resolved records. */
    DeadLetterScan withResolved() {
        includeResolved = true;
        return this;
    }

    /** Delivers several chunks at once, up to this size, for a caller that has reserved their memory. */
    DeadLetterScan inPagesOf(long bytes) {
        pageBytes = bytes;
        return this;
    }

    /** The selected records of one partition, and its log start offset. */
    record Page(
            int partition,
            long logStart,
            ResolvedDeadLetters resolved,
            List<DeadLetterRecord> deadLetters,
            List<Long> gaps,
            boolean hasLargeRecord) {
        /** Adds the unresolved offsets that have no record, which would otherwise stay unresolved forever. */
        List<Long> withGaps(List<Long> offsets) {
            return Stream.concat(offsets.stream(), gaps.stream().filter(resolved::isOpen))
                    .sorted()
                    .toList();
        }
    }

    /** The selected records of a chunk, and the offset after the last record examined. */
    private record Matches(List<DeadLetterRecord> deadLetters, List<Long> gaps, long next) {}

    /** The matches of consecutive chunks. */
    private static final class Gathered {
        private final List<DeadLetterRecord> deadLetters = new ArrayList<>();
        private final List<Long> gaps = new ArrayList<>();
        private long sizeBytes;
        private long next;

        Gathered(long from) {
            next = from;
        }

        void add(Matches matches, long chunkBytes, long endOffset) {
            deadLetters.addAll(matches.deadLetters());
            gaps.addAll(matches.gaps());
            sizeBytes += chunkBytes;
            next = matches.next() > next ? matches.next() : endOffset; // Otherwise there is nothing to read.
        }

        /** The ledger limits its ranges, and rejects all marks of a page that would add too many. */
        boolean isOneRange() {
            return !deadLetters.isEmpty() && next - deadLetters.get(0).offset() == deadLetters.size();
        }
    }

    /**
     * Delivers records until none are left, the limit is reached, {@code take} returns false, or the caller stops
     * waiting. Returns true if none are left. After a failed read, another call continues at the same offset.
     */
    Future<Boolean> run(Function<Page, Future<Boolean>> take) {
        return AsyncLoop.whileTrue(() -> step(take)).map(over -> complete);
    }

    /** Returns whether the scan has delivered all that its selection allows. */
    boolean isExhausted() {
        return complete || left <= 0;
    }

    /** Returns the offsets that limit a later scan to this one's records, and to those that it has stopped short of. */
    Future<List<DlqOffset>> endOffsets() {
        Map<Integer, Long> ends = new TreeMap<>(deliveredEnds);
        List<Integer> unread = isExhausted()
                ? List.of()
                : IntStream.range(partition, topic.partitions().size()).boxed().toList();
        return AsyncLoop.forEach(unread, index -> reads.span(topic, index).map(span -> ends.put(index, span.end())))
                .map(done -> ends.entrySet().stream()
                        .map(end -> new DlqOffset(end.getKey(), end.getValue()))
                        .toList());
    }

    /** Call before continuing after a leader change, because an unclean election can lower the end offset. */
    void reloadBounds() {
        bounds = null;
    }

    /** Returns the partition in which the next scan resumes. */
    int partition() {
        return partition;
    }

    long offset() {
        return offset;
    }

    private Future<Boolean> step(Function<Page, Future<Boolean>> take) {
        complete = partition >= topic.partitions().size();
        if (complete || left <= 0 || caller.isExpired()) {
            return Future.succeededFuture(false);
        }
        offset = selection.nextIn(partition, offset);
        if (bounds == null && offset < Long.MAX_VALUE) {
            return Future.all(reads.span(topic, partition), ledger.load(topic, partition))
                    .map(found -> enter(new Bounds(found.resultAt(0), found.resultAt(1))));
        }
        if (bounds == null || offset >= bounds.span().end()) {
            bounds = null;
            partition++;
            offset = 0;
            return Future.succeededFuture(true);
        }
        return readPage(bounds, new Gathered(offset), take);
    }

    private boolean enter(Bounds found) {
        bounds = found;
        long open = includeResolved ? 0 : found.resolved().startOffset();
        offset = Math.max(offset, Math.max(found.span().first(), open));
        return true;
    }

    /** The scan advances only with a whole page, so that a failed read loses no earlier chunk. */
    private Future<Boolean> readPage(Bounds known, Gathered page, Function<Page, Future<Boolean>> take) {
        return reads.read(
                        topic,
                        partition,
                        page.next,
                        known.span(),
                        chunk -> findMatches(chunk, known.resolved(), left - page.deadLetters.size())
                                .compose(matches -> {
                                    page.add(
                                            matches,
                                            chunk.sizeBytes(),
                                            known.span().end());
                                    return fitsAnother(page, chunk)
                                                    && page.next < known.span().end()
                                            ? Future.succeededFuture(Optional.<Boolean>empty())
                                            : deliver(known, page, chunk.hasLargeRecord(), take)
                                                    .map(Optional::of);
                                }))
                .compose(more -> more.map(Future::succeededFuture).orElseGet(() -> readPage(known, page, take)));
    }

    /** A large record must be delivered while its read holds the permit. */
    private boolean fitsAnother(Gathered page, DeadLetterReader.Chunk last) {
        return !last.hasLargeRecord()
                && page.sizeBytes + DeadLetterReader.CHUNK_BYTES <= pageBytes
                && page.isOneRange()
                && page.deadLetters.size() + page.gaps.size() < Math.min(left, ENOUGH_OFFSETS)
                && !selection.isChosen();
    }

    private Future<Boolean> deliver(
            Bounds known, Gathered page, boolean hasLargeRecord, Function<Page, Future<Boolean>> take) {
        left -= page.deadLetters.size();
        offset = page.next;
        if (!page.deadLetters.isEmpty()) {
            deliveredEnds.put(partition, page.deadLetters.getLast().offset() + 1);
        }
        return page.deadLetters.isEmpty()
                ? Future.succeededFuture(true)
                : take.apply(new Page(
                        partition,
                        known.span().first(),
                        known.resolved(),
                        page.deadLetters,
                        page.gaps,
                        hasLargeRecord));
    }

    /** Payloads are decoded only if there is a filter. */
    private Future<Matches> findMatches(DeadLetterReader.Chunk chunk, ResolvedDeadLetters settled, long most) {
        return selection.filter().isEmpty()
                ? Future.succeededFuture(choose(chunk, settled, most))
                : payloads.fetchFor(chunk.deadLetters())
                        .compose(done -> reads.runThrottled(() -> choose(chunk, settled, most)));
    }

    private Matches choose(DeadLetterReader.Chunk chunk, ResolvedDeadLetters settled, long most) {
        List<DeadLetterRecord> letters = new ArrayList<>();
        for (DeadLetterRecord deadLetterRecord : chunk.deadLetters()) {
            if (letters.size() >= most) {
                return new Matches(letters, chunk.gaps(), deadLetterRecord.offset());
            }
            if (deadLetterRecord.timestampMs() <= untilMs
                    && origin.test(deadLetterRecord)
                    && (includeResolved || settled.isOpen(deadLetterRecord.offset()))
                    && selection.matches(deadLetterRecord, payloads, filter)) {
                letters.add(deadLetterRecord);
            }
        }
        return new Matches(letters, chunk.gaps(), chunk.next());
    }
}
