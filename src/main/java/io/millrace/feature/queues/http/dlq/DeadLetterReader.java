package io.millrace.feature.queues.http.dlq;

import io.millrace.common.Clock;
import io.millrace.feature.queues.dlq.DeadLetterHeaders;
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
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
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
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads DLQ records from the partition leaders in small chunks, and decompresses them on the worker that all searches
 * share. Thread-safe because it has no state of its own.
 */
final class DeadLetterReader {
    private static final int READ_BYTES = 256 << 10;
    /** The size of one read, unless a single record is larger. Decompressed records can take much more memory. */
    private static final int CHUNK_BYTES = 1 << 20;

    private static final int MAX_GAPS = 10_000;
    private static final long MAX_PAUSE_MS = 20;

    /** Old records may have to be fetched from remote storage. */
    private static final int REMOTE_WAIT_MS = 2_000;

    private final RoutedReads reads;
    private final RoutedOffsets offsets;
    private final PayloadCodec codec;
    private final Vertx vertx;
    private final Clock clock;
    private final WorkerExecutor workers;

    DeadLetterReader(
            RoutedReads reads,
            RoutedOffsets offsets,
            PayloadCodec codec,
            Vertx vertx,
            Clock clock,
            WorkerExecutor workers) {
        this.reads = reads;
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
     */
    record Chunk(List<DeadLetterRecord> deadLetters, List<Long> gaps, long next) {}

    /** The offset range of a partition. Immutable. */
    record Span(long first, long end) {}

    Future<Span> span(TopicRegistration topic, int partition) {
        PartitionRef place = new PartitionRef(topic.id(), topic.name(), partition, -1);
        Future<Long> first = offsets.find(place, new OffsetQuery.Earliest()).map(Problems::valueOf);
        Future<Long> end = offsets.find(place, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK))
                .map(Problems::valueOf);
        return Future.all(first, end).map(found -> new Span(first.result(), end.result()));
    }

    /** Reads batches from an offset, up to a size limit. Fails if the leader cannot yet return all of {@code span}. */
    Future<InMemoryFetchResult> batches(TopicRegistration topic, int partition, long from, Span span) {
        return batches(topic, partition, from, span, FetchIsolation.HIGH_WATERMARK);
    }

    private Future<InMemoryFetchResult> batches(
            TopicRegistration topic, int partition, long from, Span span, FetchIsolation isolation) {
        return new SequentialReads(reads, offsets, REMOTE_WAIT_MS)
                .readBelow(
                        new PartitionRef(topic.id(), topic.name(), partition, -1),
                        from,
                        span.end(),
                        READ_BYTES,
                        isolation)
                .map(Problems::valueOf);
    }

    /** Returns those of the offsets that are in the log, but for which a view returns no record. */
    Future<Set<Long>> leftOut(TopicRegistration view, int partition, Collection<Long> asked) {
        return span(view, partition).compose(span -> {
            TreeSet<Long> unread = new TreeSet<>(new TreeSet<>(asked).subSet(span.first(), span.end()));
            Set<Long> leftOut = new HashSet<>(unread);
            return AsyncLoop.whileTrue(() -> unread.isEmpty()
                            ? Future.succeededFuture(false)
                            : readNext(view, partition, unread, leftOut).map(true))
                    .map(leftOut);
        });
    }

    /** Reads from the first unread offset, and removes the offsets of the records that it finds from {@code leftOut}. */
    private Future<Void> readNext(TopicRegistration view, int partition, NavigableSet<Long> unread, Set<Long> leftOut) {
        long from = unread.first();
        PartitionRead read = new PartitionRead(view.id(), view.name(), partition, from, READ_BYTES, -1, -1);
        FetchCommand command =
                new FetchCommand(FetchIsolation.HIGH_WATERMARK, 1, READ_BYTES, REMOTE_WAIT_MS, List.of(read));
        return reads.await(command)
                .compose(available -> reads.read(command))
                .compose(outcomes -> runThrottled(() -> {
                    FetchedRecordExtractor records =
                            new FetchedRecordExtractor(view.name(), partition, from, Problems.valueOf(outcomes.get(0)));
                    records.forEach(record -> {
                        leftOut.remove(record.offset());
                        return true;
                    });
                    if (records.nextOffset() <= from) {
                        throw new RequestRejectedException(
                                ProblemCode.TIMED_OUT,
                                "Timed out reading offset " + from + " of " + view.name() + "-" + partition
                                        + ". Retry later.");
                    }
                    unread.headSet(records.nextOffset()).clear();
                    return from;
                }))
                .mapEmpty();
    }

    /** Creates a schema decoder for displaying or filtering records. Each reader needs its own. */
    PayloadDecoder newDecoder(CallerPermissions callerPermissions) {
        return codec.visibleTo(callerPermissions).displayDecoder();
    }

    /** Reads the next chunk from an offset, skipping records that are not DLQ records. */
    Future<Chunk> read(TopicRegistration topic, int partition, long from, Span span) {
        return batches(topic, partition, from, span, FetchIsolation.LAST_STABLE_OFFSET)
                .compose(found -> runThrottled(() -> {
                    List<DeadLetterRecord> letters = new ArrayList<>();
                    long[] bytes = {0};
                    List<Long> gaps = new ArrayList<>();
                    long[] expected = {from};
                    FetchedRecordExtractor unpacking = new FetchedRecordExtractor(topic.name(), partition, from, found);
                    unpacking.forEach(record -> {
                        if (bytes[0] >= CHUNK_BYTES) {
                            return false;
                        }
                        addGap(gaps, expected[0], record.offset());
                        expected[0] = record.offset() + 1;
                        bytes[0] += sizeBytes(record.key()) + sizeBytes(record.value());
                        DeadLetterHeaders.read(record.headers())
                                .ifPresent(says -> letters.add(new DeadLetterRecord(record, says)));
                        return true;
                    });
                    addGap(gaps, expected[0], unpacking.nextOffset());
                    return new Chunk(letters, gaps, unpacking.nextOffset());
                }));
    }

    private static void addGap(List<Long> gaps, long from, long toExclusive) {
        for (long offset = from; offset < toExclusive && gaps.size() < MAX_GAPS; offset++) {
            gaps.add(offset);
        }
    }

    private static int sizeBytes(@Nullable ByteBuffer part) {
        return part == null ? 0 : part.remaining();
    }

    /**
     * Runs a task on the worker and then pauses for as long as it took, so that a long scan does not monopolize the
     * CPU.
     */
    <T> Future<T> runThrottled(Callable<T> work) {
        long beganNanos = clock.nowNanos();
        return workers.executeBlocking(work, false).compose(done -> {
            long restMs = Math.min(MAX_PAUSE_MS, (clock.nowNanos() - beganNanos) / 1_000_000);
            return restMs == 0
                    ? Future.succeededFuture(done)
                    : vertx.timer(restMs, TimeUnit.MILLISECONDS).map(done);
        });
    }
}
