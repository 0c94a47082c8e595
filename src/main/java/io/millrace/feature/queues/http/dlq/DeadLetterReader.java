package io.millrace.feature.queues.http.dlq;

import com.google.common.collect.Sets;
import io.millrace.common.Clock;
import io.millrace.feature.queues.dlq.DeadLetterHeaderParser;
import io.millrace.feature.queues.dlq.DeadLetterHeaders;
import io.millrace.feature.queues.http.dlq.ReadPermits.Turn;
import io.millrace.feature.queues.partition.LargeRecordPermit;
import io.millrace.http.AsyncLoop;
import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.SequentialReads;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.records.FetchedRecordExtractor;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Reads DLQ records from the partition leaders in small chunks, and decompresses them on the worker that all searches
 * share. Thread-safe.
 */
final class DeadLetterReader {

    /** The size of one read, unless a single record is larger. Decompressed records can take much more memory. */
    static final int CHUNK_BYTES = ReadPermits.FREE_BYTES;

    /** Fills most of a chunk. */
    private static final int READ_BYTES = CHUNK_BYTES * 3 / 4;

    private static final int MAX_GAPS = 10_000;
    private static final long MAX_PAUSE_NANOS = 20_000_000;

    private final ClusterView cluster;
    private final SequentialReads reads;
    private final RoutedOffsets offsets;
    private final PayloadCodec codec;
    private final Vertx vertx;
    private final Clock clock;
    private final WorkerExecutor workers;
    private final ReadPermits permits;

    /** When the worker will have rested as long as it has worked. */
    private final AtomicLong restedAtNanos = new AtomicLong(Long.MIN_VALUE);

    DeadLetterReader(
            ClusterView cluster,
            RoutedReads reads,
            RoutedOffsets offsets,
            PayloadCodec codec,
            Vertx vertx,
            Clock clock,
            WorkerExecutor workers,
            LargeRecordPermit largeRecords) {
        this.permits = new ReadPermits(vertx, clock, largeRecords);
        this.reads = new SequentialReads(reads, offsets);
        this.cluster = cluster;
        this.offsets = offsets;
        this.codec = codec;
        this.vertx = vertx;
        this.clock = clock;
        this.workers = workers;
    }

    /**
     * Consecutive DLQ records of a partition. Immutable.
     *
     * @param gaps offsets without a committed record, such as transaction markers
     * @param next the next offset to read; unchanged at the end of the partition
     * @param sizeBytes the size of all records that were read
     * @param hasLargeRecord whether one of them is larger than {@link #CHUNK_BYTES}
     */
    record Chunk(
            List<DeadLetterRecord> deadLetters, List<Long> gaps, long next, long sizeBytes, boolean hasLargeRecord) {
        boolean hasAllGaps() {
            return gaps.size() < MAX_GAPS;
        }
    }

    /** The offset range of a partition. Immutable. */
    record Span(long first, long end) {}

    Future<Span> span(TopicRegistration topic, int partition) {
        PartitionRef place = ref(topic, partition);
        Future<Long> first = offsets.find(place, new OffsetQuery.Earliest()).map(Problems::valueOf);
        Future<Long> end = offsets.find(place, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                .map(Problems::valueOf);
        return Future.all(first, end).map(found -> new Span(first.result(), end.result()));
    }

    private static PartitionRef ref(TopicRegistration topic, int partition) {
        return new PartitionRef(topic.id(), topic.name(), partition, -1);
    }

    /** Handles one read of a {@link #scan}. */
    @FunctionalInterface
    interface Step {
        /**
         * Runs on the worker, and again for the same records if a large one had to wait.
         *
         * @return the rest of the step, which runs once and gives the offset to read next
         */
        Supplier<Future<Long>> decode(FetchedRecordExtractor records, ByteBuffer batches);
    }

    /** Like {@link SequentialReads#scan}, for a source partition, including its uncommitted records. */
    Future<Long> scan(TopicRegistration topic, int partition, long from, Span span, Step step) {
        long[] next = {from};
        return AsyncLoop.whileTrue(() -> next[0] >= span.end()
                        ? Future.succeededFuture(false)
                        : permits.lookUp(turn -> step(ref(topic, partition), next[0], span, step, turn))
                                .map(following -> {
                                    boolean advanced = following > next[0];
                                    next[0] = following;
                                    return advanced;
                                }))
                .map(done -> next[0]);
    }

    private Future<Optional<Long>> step(PartitionRef partition, long from, Span span, Step step, Turn turn) {
        return fetch(partition, from, span, FetchIsolation.HIGH_WATERMARK, turn, found -> {
                    FetchedRecordExtractor records =
                            new FetchedRecordExtractor(partition.topic(), partition.partition(), from, found);
                    Supplier<Future<Long>> rest = step.decode(records.admitting(turn::admits), found.batches());
                    return Optional.of(rest).filter(decoded -> !turn.isDenied());
                })
                .compose(rest -> rest.isPresent()
                        ? rest.get().get().map(Optional::of)
                        : Future.succeededFuture(Optional.empty()));
    }

    /** Reads some batches and decodes them on the worker. The result is empty if their size is denied. */
    private <T> Future<Optional<T>> fetch(
            PartitionRef partition,
            long from,
            Span span,
            FetchIsolation isolation,
            Turn turn,
            Function<InMemoryFetchResult, Optional<T>> decode) {
        return reads.readBelow(partition, from, span.end(), READ_BYTES, isolation)
                .map(Problems::valueOf)
                .compose(found -> turn.admits(found.batches().remaining())
                        ? runThrottled(() -> decode.apply(found))
                        : Future.succeededFuture(Optional.empty()));
    }

    /**
     * Reads the records at some offsets within {@code span}, and returns the offsets that have one.
     *
     * @param onFound receives each read that has any of them, and may decompress it
     */
    Future<Set<Long>> find(
            TopicRegistration topic,
            int partition,
            Span span,
            NavigableSet<Long> wanted,
            BiFunction<ByteBuffer, Set<Long>, Future<?>> onFound) {
        Set<Long> all = new HashSet<>();
        LongUnaryOperator nextWanted = from -> Objects.requireNonNullElse(wanted.ceiling(from), span.end());
        Step step = (records, batches) -> {
            Set<Long> here = offsetsIn(records, wanted);
            return () -> {
                all.addAll(here);
                Future<?> handled = here.isEmpty() ? Future.succeededFuture() : onFound.apply(batches, here);
                return handled.map(nextWanted.applyAsLong(records.nextOffset()));
            };
        };
        return scan(topic, partition, nextWanted.applyAsLong(span.first()), span, step)
                .map(reached -> {
                    if (reached < span.end()) {
                        throw new RequestRejectedException(
                                ProblemCode.TIMED_OUT,
                                "Timed out reading offset " + reached + " of " + topic.name() + "-" + partition
                                        + ". Retry later.");
                    }
                    return all;
                });
    }

    private static Set<Long> offsetsIn(FetchedRecordExtractor records, NavigableSet<Long> wanted) {
        Set<Long> found = new HashSet<>();
        long last = wanted.last();
        records.forEachOffset(offset -> {
            if (wanted.contains(offset)) {
                found.add(offset);
            }
            return records.nextOffset() <= last;
        });
        return found;
    }

    /** Returns those of the offsets that have no record, although the log start offset has not passed them. */
    Future<Set<Long>> missing(TopicRegistration topic, int partition, Collection<Long> offsets) {
        return span(topic, partition).compose(span -> {
            NavigableSet<Long> wanted = new TreeSet<>(offsets);
            wanted.headSet(span.first()).clear();
            return find(topic, partition, span, wanted, (batches, here) -> Future.succeededFuture())
                    .map(found -> found.size() == wanted.size() ? Set.of() : Sets.difference(wanted, found));
        });
    }

    /** Creates a schema decoder for displaying or filtering records. Each reader needs its own. */
    PayloadDecoder newDecoder(CallerPermissions callerPermissions) {
        return codec.visibleTo(callerPermissions).displayDecoder();
    }

    /**
     * Reads the next chunk from an offset, skipping records that are not DLQ records.
     *
     * @param use must not read another chunk, or keep one beyond {@link #CHUNK_BYTES}, which is only accounted for until it completes
     */
    <T> Future<T> read(TopicRegistration topic, int partition, long from, Span span, Function<Chunk, Future<T>> use) {
        return permits.scan(turn -> fetch(
                        ref(topic, partition),
                        from,
                        span,
                        FetchIsolation.LAST_STABLE_OFFSET,
                        turn,
                        found -> decode(new FetchedRecordExtractor(topic.name(), partition, from, found), from, turn))
                .compose(chunk -> {
                    if (chunk.isEmpty()) {
                        return Future.succeededFuture(Optional.empty());
                    }
                    if (!chunk.get().hasLargeRecord()) {
                        turn.release();
                    }
                    return use.apply(chunk.get()).map(Optional::of);
                }));
    }

    /** A large record is a chunk of its own, and one with too many headers becomes a pointer. The result is empty if the first record is denied. */
    private Optional<Chunk> decode(FetchedRecordExtractor records, long from, Turn turn) {
        List<DeadLetterRecord> letters = new ArrayList<>();
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        List<Long> gaps = new ArrayList<>();
        long[] expected = {from};
        DeadLetterHeaderParser parser =
                new DeadLetterHeaderParser(id -> cluster.image().topic(id).map(TopicRegistration::name));
        records.sharingHeaders()
                .abridging(DeadLetterHeaders::withoutOriginal)
                .admitting(size -> expected[0] == from ? turn.admits(size) : sizes.getSum() + size <= CHUNK_BYTES)
                .forEach(record -> {
                    addGap(gaps, expected[0], record.offset());
                    expected[0] = record.offset() + 1;
                    sizes.accept(record.sizeBytes());
                    parser.parse(record.headers())
                            .ifPresent(headers -> letters.add(new DeadLetterRecord(record, headers)));
                    return true;
                });
        addGap(gaps, expected[0], records.nextOffset());
        return turn.isDenied()
                ? Optional.empty()
                : Optional.of(
                        new Chunk(letters, gaps, records.nextOffset(), sizes.getSum(), sizes.getMax() > CHUNK_BYTES));
    }

    private static void addGap(List<Long> gaps, long from, long toExclusive) {
        for (long offset = from; offset < toExclusive && gaps.size() < MAX_GAPS; offset++) {
            gaps.add(offset);
        }
    }

    /**
     * Runs a task on the worker, and then pauses if scans have recently used more than half of its time, so that they do not
     * monopolize the CPU. The time in which a redrive waits for its writes counts as a pause.
     */
    <T> Future<T> runThrottled(Callable<T> work) {
        Callable<T> timed = () -> {
            long beganNanos = clock.nowNanos();
            T result = work.call();
            long nowNanos = clock.nowNanos();
            restedAtNanos.updateAndGet(previous -> Math.min(
                    nowNanos + MAX_PAUSE_NANOS,
                    Math.max(previous, beganNanos - MAX_PAUSE_NANOS) + 2 * (nowNanos - beganNanos)));
            return result;
        };
        return workers.executeBlocking(timed, false).compose(done -> {
            long restNanos = restedAtNanos.get() - clock.nowNanos();
            return restNanos < 1_000_000
                    ? Future.succeededFuture(done)
                    : vertx.timer(restNanos, TimeUnit.NANOSECONDS).map(done);
        });
    }
}
