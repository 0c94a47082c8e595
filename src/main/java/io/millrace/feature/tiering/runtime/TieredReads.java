package io.millrace.feature.tiering.runtime;

import io.millrace.common.PartitionId;

import io.millrace.metadata.RemoteLogRange;
import io.millrace.common.AbortedTransaction;
import io.millrace.common.Clock;
import io.millrace.common.EmbeddedMessage;
import io.millrace.common.TimestampOffset;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.remote.CachedRemoteChunk;
import io.millrace.feature.tiering.format.Manifest;
import io.millrace.feature.tiering.s3.StoreFailure;
import io.millrace.feature.tiering.runtime.UnreadableRanges.Hole;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves records that exist only in remote storage. Cached records are returned immediately. A cache miss starts one
 * download for all readers, who are notified through {@link HostedPartition#arrived}.
 *
 * <p>Thread-safe: readers query concurrent maps, which {@link ChunkLoader} fills on its own context.
 */
public final class TieredReads {
    private static final Logger log = LoggerFactory.getLogger(TieredReads.class);

    /**
     * The backoff before a failed load is retried. Meanwhile readers wait up to their own timeout, or get an error if
     * the failure is permanent.
     */
    private static final long FAILED_MS = 1_000;

    private static final long EPOCH_MS = 500;

    /** The maximum number of chunks to prefetch for a sequential reader. */
    private static final int MOST_AHEAD = 4;

    private static final String SLOW = "Check the object store, the network connection to it, and"
            + " remote.log.manager.fetch.max.bytes.per.second.";

    private final ChunkLoader loads;
    private final Vertx vertx;
    private final Context control;
    private final BlockingPool files;

    private final RemoteTimestampSearch times;
    private final UnreadableRanges unreadableRanges;
    private final UnreadableRangeMonitor watch;

    /** The read-ahead state of each partition. */
    private final Map<PartitionId, Ahead> ahead = new ConcurrentHashMap<>();

    private final Map<PartitionId, Failure> failures = new ConcurrentHashMap<>();

    /**
     * The loads that readers are waiting for. Deduplicates them, because a fetch rechecks all its partitions whenever
     * data arrives for one.
     */
    private final Set<Wanted> wanted = ConcurrentHashMap.newKeySet();

    private final StallTracker<Wanted> waits;

    private record Wanted(PartitionId key, long offset) {}

    private record Ahead(long nextOffset, int chunks) {}

    /**
     * A partition's last failed load, which is retried after a backoff.
     *
     * @param ofStore whether the whole partition is affected, not only the records at {@code offset}
     * @param sentence the error message for readers; empty if they should wait
     * @param pauses whether the backoff is still running
     */
    private record Failure(long offset, boolean ofStore, String sentence, boolean pauses) {
        private boolean concerns(long wanted) {
            return pauses && (ofStore || offset == wanted);
        }

        private Failure over() {
            return new Failure(offset, ofStore, sentence, false);
        }
    }

    /** The result of a read. */
    public sealed interface Found {}

    /**
     * Records that were read. The reader must close the slice.
     *
     * @param aborted the aborted transactions that overlap the slice
     */
    public record Records(RecordSlice slice, List<AbortedTransaction> aborted) implements Found {}

    /** The records are still loading. The partition notifies the reader when to retry. */
    public record OnTheWay() implements Found {}

    /** The records are unreadable, for the given reason. */
    public record Unreadable(String sentence) implements Found {}

    TieredReads(
            ChunkLoader loads,
            UnreadableRanges unreadableRanges,
            Vertx vertx,
            Context control,
            BlockingPool files,
            Clock clock) {
        this.waits = new StallTracker<>(clock);
        this.times = new RemoteTimestampSearch(loads, files);
        this.unreadableRanges = unreadableRanges;
        this.watch = new UnreadableRangeMonitor(loads, unreadableRanges);
        this.loads = loads;
        this.vertx = vertx;
        this.control = control;
        this.files = files;
    }

    /**
     * Reads from the batch that contains the offset, which must satisfy {@link RemoteLogRange#has}. Blocks only on local file
     * I/O.
     */
    public Found read(HostedPartition hosted, RemoteLogRange mark, long offset, int maxBytes, boolean minOneBatch) {
        PartitionId key = keyOf(hosted);
        Optional<ChunkLoader.Loaded> loaded = loads.find(key, offset);
        if (loaded.isEmpty()) {
            Optional<Hole> hole = unreadableRanges.at(hosted, offset);
            if (hole.isPresent()) {
                return new Unreadable(unreadableRanges.describe(hole.get()));
            }
            Failure failure = failures.get(key);
            if (failure == null || !failure.concerns(offset)) {
                want(hosted, mark, offset);
                return new OnTheWay();
            }
            return failure.sentence().isEmpty() ? new OnTheWay() : new Unreadable(failure.sentence());
        }
        CachedRemoteChunk chunk = loaded.get().chunk();
        Optional<RecordSlice> slice = chunk.read(offset, maxBytes, minOneBatch);
        if (slice.isEmpty()) {
            want(hosted, mark, offset); // The chunk was just evicted.
            return new OnTheWay();
        }
        readAhead(hosted, mark, key, offset, chunk.endOffset());
        List<AbortedTransaction> aborted = loaded.get().tail().aborted().stream()
                .filter(one -> one.lastOffset() >= offset && one.firstOffset() < chunk.endOf(slice.get()))
                .toList();
        return new Records(slice.get(), aborted);
    }

    /** Prefetches for sequential readers with a growing window: one chunk, then two, then four. */
    private void readAhead(
            HostedPartition hosted, RemoteLogRange mark, PartitionId key, long offset, long chunkEnd) {
        Ahead before = ahead.get(key);
        if (before != null && before.nextOffset() == chunkEnd) {
            return; // Still in the same chunk.
        }
        int chunks = before != null && offset >= before.nextOffset() && offset < chunkEnd
                ? Math.min(MOST_AHEAD, 2 * before.chunks())
                : 1;
        ahead.put(key, new Ahead(chunkEnd, chunks));
        if (mark.has(chunkEnd)) {
            control.runOnContext(ignored -> loadAhead(hosted, mark, chunkEnd, chunks));
        }
    }

    private void want(HostedPartition hosted, RemoteLogRange mark, long offset) {
        Wanted what = new Wanted(keyOf(hosted), offset);
        if (wanted.add(what)) {
            control.runOnContext(ignored -> {
                waits.add(what, hosted.topicPartition() + " at offset " + offset, SLOW);
                load(hosted, mark, offset);
            });
        }
    }

    private void load(HostedPartition hosted, RemoteLogRange mark, long offset) {
        PartitionId key = keyOf(hosted);
        loads.load(key, mark, offset).onComplete(done -> {
            Wanted what = new Wanted(key, offset);
            waits.remove(what);
            wanted.remove(what);
            if (done.succeeded()) {
                failures.remove(key);
                watch.well(hosted, offset);
                hosted.arrived();
            } else if (!(done.cause() instanceof ChunkLoader.BusyException)) {
                fail(hosted, key, offset, done.cause());
            }
        });
    }

    /** Prefetches in parallel to hide latency, but never queues ahead of loads that readers are waiting for. */
    private void loadAhead(HostedPartition hosted, RemoteLogRange mark, long offset, int chunks) {
        if (loads.isBusy()) {
            return;
        }
        load(hosted, mark, offset);
        if (chunks > 1) {
            loads.behind(keyOf(hosted), mark, offset).onSuccess(next -> {
                if (mark.has(next)) {
                    loadAhead(hosted, mark, next, chunks - 1);
                }
            });
        }
    }

    private void fail(HostedPartition hosted, PartitionId key, long offset, Throwable cause) {
        if (cause instanceof UnreadableRecordsException what) {
            watch.found(hosted, what);
            if (what.lasting()) {
                return;
            }
        }
        boolean waits = cause instanceof StoreFailure || cause instanceof UnreadableRecordsException;
        String sentence = waits
                ? ""
                : hosted.topicPartition() + ": this broker cannot read offset " + offset + " from remote storage: "
                        + EmbeddedMessage.ended(cause.getMessage());
        Failure failure = new Failure(offset, cause instanceof StoreFailure, sentence, true);
        Failure before = failures.put(key, failure);
        if (!waits && !failure.over().equals(before)) {
            log.warn("{}", sentence);
        }
        vertx.setTimer(FAILED_MS, now -> {
            if (waits) {
                failures.remove(key, failure);
            } else {
                failures.replace(key, failure, failure.over()); // Keep the failure so that it is logged only once.
            }
            hosted.arrived();
        });
        if (!waits) {
            hosted.arrived();
        }
    }

    /** Checks whether unreadable ranges have recovered. Call periodically. */
    void look() {
        control.runOnContext(ignored -> watch.look());
    }

    /** Returns an alert message if any remote records are unreadable. */
    Optional<String> complaint() {
        return UnreadableRange.complaint(unreadableRanges.runs());
    }

    /** Returns an alert message if readers have been waiting for a long time. */
    Optional<String> waiting() {
        return waits.complaint("Consumers are waiting for remote reads of");
    }

    /** Returns the first offset at or after the given one that is not known to be unreadable. */
    public long readableFrom(HostedPartition hosted, long offset) {
        return unreadableRanges.readableFrom(hosted, offset);
    }

    /** Returns whether the failure is permanent rather than retriable. */
    public static boolean isLasting(Throwable failure) {
        return failure instanceof UnreadableRecordsException what && what.lasting();
    }

    /**
     * Returns the leader epoch of a remote record. The result is empty if the lookup fails or is slow, since callers
     * can do without it.
     */
    public Future<OptionalInt> epochOf(HostedPartition hosted, RemoteLogRange mark, long offset) {
        Promise<OptionalInt> answer = Promise.promise();
        control.runOnContext(ignored -> epochOf(keyOf(hosted), mark, offset)
                .timeout(EPOCH_MS, TimeUnit.MILLISECONDS)
                .otherwise(OptionalInt.empty())
                .onComplete(answer));
        return answer.future();
    }

    private Future<OptionalInt> epochOf(PartitionId key, RemoteLogRange mark, long offset) {
        return loads.list(key, mark).compose(list -> {
            OptionalInt epoch = list.epochAt(offset, mark.lastEpoch());
            return epoch.isPresent()
                    ? Future.succeededFuture(epoch)
                    : loads.load(key, mark, offset)
                            .compose(loaded -> files.run(() -> loaded.chunk().epochAt(offset)));
        });
    }

    /**
     * Returns the first remote record at or after {@code fromOffset} whose timestamp is at least {@code timestampMs},
     * if any.
     */
    public Future<Optional<TimestampOffset>> since(
            HostedPartition hosted, RemoteLogRange mark, long timestampMs, long fromOffset) {
        Promise<Optional<TimestampOffset>> answer = Promise.promise();
        control.runOnContext(ignored -> times.search(keyOf(hosted), mark, timestampMs, fromOffset)
                .onFailure(cause -> note(hosted, cause))
                .onComplete(answer));
        return answer.future();
    }

    private void note(HostedPartition hosted, Throwable cause) {
        if (cause instanceof UnreadableRecordsException what) {
            watch.found(hosted, what);
        }
    }

    /** Returns the partition's manifest. */
    public Future<Manifest> list(HostedPartition hosted, RemoteLogRange mark) {
        Promise<Manifest> answer = Promise.promise();
        control.runOnContext(ignored -> loads.list(keyOf(hosted), mark)
                .onFailure(cause -> note(hosted, cause))
                .onComplete(answer));
        return answer.future();
    }

    static PartitionId keyOf(HostedPartition hosted) {
        return new PartitionId(hosted.topicId(), hosted.topicPartition().partition());
    }
}
