package io.millrace.tiering;

import io.millrace.cluster.TierKey;
import io.millrace.cluster.TierMark;
import io.millrace.common.AbortedTransaction;
import io.millrace.common.Clock;
import io.millrace.common.Quoted;
import io.millrace.common.TimestampOffset;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.record.RecordSlice;
import io.millrace.storage.tier.StoredChunk;
import io.millrace.store.Manifest;
import io.millrace.store.s3.StoreFailure;
import io.millrace.tiering.Holes.Hole;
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
 * Records of partitions that are in the object store alone. A reader gets what is here at once; what is not is on its way then, for all who
 * want it, and {@link HostedPartition#arrived} tells them.
 *
 * <p>Thread-safe: readers look into concurrent maps, and {@link ChunkLoads}, on its own context, fills them.
 */
public final class TieredReads {
    private static final Logger log = LoggerFactory.getLogger(TieredReads.class);

    /** Pause before what failed is tried again; readers wait meanwhile, as long as they like, or hear what is wrong for good. */
    private static final long FAILED_MS = 1_000;

    private static final long EPOCH_MS = 500;

    /** Chunks that are read ahead for one who goes on and on. */
    private static final int MOST_AHEAD = 4;

    private static final String SLOW = "Check the object store, the network connection to it, and"
            + " remote.log.manager.fetch.max.bytes.per.second.";

    private final ChunkLoads loads;
    private final Vertx vertx;
    private final Context control;
    private final BlockingPool files;

    private final TimeSearch times;
    private final Holes holes;
    private final HoleWatch watch;

    /** How far partitions are read one chunk after the other. */
    private final Map<TierKey, Ahead> ahead = new ConcurrentHashMap<>();

    private final Map<TierKey, Failure> failures = new ConcurrentHashMap<>();

    /** What readers wait for: a fetch of many partitions looks at all of them again whenever something has come for one. */
    private final Set<Wanted> wanted = ConcurrentHashMap.newKeySet();

    private final Holdups<Wanted> waits;

    private record Wanted(TierKey key, long offset) {}

    private record Ahead(long nextOffset, int chunks) {}

    /**
     * What went wrong last; it is tried again after a pause.
     *
     * @param ofStore whether nothing of the partition can be read, and not the records from {@code offset} on alone
     * @param sentence for readers; empty for those who wait
     * @param pauses whether the pause is not over
     */
    private record Failure(long offset, boolean ofStore, String sentence, boolean pauses) {
        private boolean concerns(long wanted) {
            return pauses && (ofStore || offset == wanted);
        }

        private Failure over() {
            return new Failure(offset, ofStore, sentence, false);
        }
    }

    /** What a reader gets. */
    public sealed interface Found {}

    /**
     * Records, which the reader closes.
     *
     * @param aborted transactions with records in the same object
     */
    public record Records(RecordSlice slice, List<AbortedTransaction> aborted) implements Found {}

    /** Nothing yet: the partition tells when to look again. */
    public record OnTheWay() implements Found {}

    /** The records cannot be read, and why. */
    public record Unreadable(String sentence) implements Found {}

    TieredReads(ChunkLoads loads, Holes holes, Vertx vertx, Context control, BlockingPool files, Clock clock) {
        this.waits = new Holdups<>(clock);
        this.times = new TimeSearch(loads, files);
        this.holes = holes;
        this.watch = new HoleWatch(loads, holes);
        this.loads = loads;
        this.vertx = vertx;
        this.control = control;
        this.files = files;
    }

    /** Reads from the batch of an offset on that {@link TierMark#has} it; blocks for files at most. */
    public Found read(HostedPartition hosted, TierMark mark, long offset, int maxBytes, boolean minOneBatch) {
        TierKey key = keyOf(hosted);
        Optional<ChunkLoads.Loaded> loaded = loads.find(key, offset);
        if (loaded.isEmpty()) {
            Optional<Hole> hole = holes.at(hosted, offset);
            if (hole.isPresent()) {
                return new Unreadable(holes.describe(hole.get()));
            }
            Failure failure = failures.get(key);
            if (failure == null || !failure.concerns(offset)) {
                want(hosted, mark, offset);
                return new OnTheWay();
            }
            return failure.sentence().isEmpty() ? new OnTheWay() : new Unreadable(failure.sentence());
        }
        StoredChunk chunk = loaded.get().chunk();
        Optional<RecordSlice> slice = chunk.read(offset, maxBytes, minOneBatch);
        if (slice.isEmpty()) {
            want(hosted, mark, offset); // It had to make room in this moment.
            return new OnTheWay();
        }
        readAhead(hosted, mark, key, offset, chunk.endOffset());
        List<AbortedTransaction> aborted = loaded.get().tail().aborted().stream()
                .filter(one -> one.lastOffset() >= offset && one.firstOffset() < chunk.endOf(slice.get()))
                .toList();
        return new Records(slice.get(), aborted);
    }

    /** Who reads a chunk after the one before it gets the next ones ahead of time: one, then two, then four. */
    private void readAhead(HostedPartition hosted, TierMark mark, TierKey key, long offset, long chunkEnd) {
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

    private void want(HostedPartition hosted, TierMark mark, long offset) {
        Wanted what = new Wanted(keyOf(hosted), offset);
        if (wanted.add(what)) {
            control.runOnContext(ignored -> {
                waits.add(what, hosted.topicPartition() + " at offset " + offset, SLOW);
                load(hosted, mark, offset);
            });
        }
    }

    private void load(HostedPartition hosted, TierMark mark, long offset) {
        TierKey key = keyOf(hosted);
        loads.load(key, mark, offset).onComplete(done -> {
            Wanted what = new Wanted(key, offset);
            waits.remove(what);
            wanted.remove(what);
            if (done.succeeded()) {
                failures.remove(key);
                watch.well(hosted, offset);
                hosted.arrived();
            } else if (!(done.cause() instanceof ChunkLoads.BusyException)) {
                fail(hosted, key, offset, done.cause());
            }
        });
    }

    /** Side by side, so that a store that answers late is as quick as others; not in front of what somebody waits for. */
    private void loadAhead(HostedPartition hosted, TierMark mark, long offset, int chunks) {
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

    private void fail(HostedPartition hosted, TierKey key, long offset, Throwable cause) {
        if (cause instanceof UnreadableRecords what) {
            watch.found(hosted, what);
            if (what.lasting()) {
                return;
            }
        }
        boolean waits = cause instanceof StoreFailure || cause instanceof UnreadableRecords;
        String sentence = waits
                ? ""
                : hosted.topicPartition() + ": this broker cannot read offset " + offset + " from remote storage: "
                        + Quoted.ended(cause.getMessage());
        Failure failure = new Failure(offset, cause instanceof StoreFailure, sentence, true);
        Failure before = failures.put(key, failure);
        if (!waits && !failure.over().equals(before)) {
            log.warn("{}", sentence);
        }
        vertx.setTimer(FAILED_MS, now -> {
            if (waits) {
                failures.remove(key, failure);
            } else {
                failures.replace(key, failure, failure.over()); // So that it is said once.
            }
            hosted.arrived();
        });
        if (!waits) {
            hosted.arrived();
        }
    }

    /** Looks whether what could not be read can be again; to be called every so often. */
    void look() {
        control.runOnContext(ignored -> watch.look());
    }

    /** What readers miss, and what to do about it; empty where nothing is missing. */
    Optional<String> complaint() {
        return HoleRun.complaint(holes.runs());
    }

    /** What readers have long been waiting for; empty as a rule. */
    Optional<String> waiting() {
        return waits.complaint("Consumers are waiting for remote reads of");
    }

    /** Where records can be read again from an offset on; itself where nothing is known to be missing. */
    public long readableFrom(HostedPartition hosted, long offset) {
        return holes.readableFrom(hosted, offset);
    }

    /** Whether a failure is for good, and not one that waiting helps with. */
    public static boolean isLasting(Throwable failure) {
        return failure instanceof UnreadableRecords what && what.lasting();
    }

    /** Leader epoch of a record in the store; empty where the store does not tell soon, since whoever asks can do without. */
    public Future<OptionalInt> epochOf(HostedPartition hosted, TierMark mark, long offset) {
        Promise<OptionalInt> answer = Promise.promise();
        control.runOnContext(ignored -> epochOf(keyOf(hosted), mark, offset)
                .timeout(EPOCH_MS, TimeUnit.MILLISECONDS)
                .otherwise(OptionalInt.empty())
                .onComplete(answer));
        return answer.future();
    }

    private Future<OptionalInt> epochOf(TierKey key, TierMark mark, long offset) {
        return loads.list(key, mark).compose(list -> {
            OptionalInt epoch = list.epochAt(offset, mark.lastEpoch());
            return epoch.isPresent()
                    ? Future.succeededFuture(epoch)
                    : loads.load(key, mark, offset)
                            .compose(loaded -> files.run(() -> loaded.chunk().epochAt(offset)));
        });
    }

    /** The first record in the store from an offset on that has a time or a later one; empty where the store has none. */
    public Future<Optional<TimestampOffset>> since(
            HostedPartition hosted, TierMark mark, long timestampMs, long fromOffset) {
        Promise<Optional<TimestampOffset>> answer = Promise.promise();
        control.runOnContext(ignored -> times.search(keyOf(hosted), mark, timestampMs, fromOffset)
                .onFailure(cause -> note(hosted, cause))
                .onComplete(answer));
        return answer.future();
    }

    private void note(HostedPartition hosted, Throwable cause) {
        if (cause instanceof UnreadableRecords what) {
            watch.found(hosted, what);
        }
    }

    /** The list of a partition's objects. */
    public Future<Manifest> list(HostedPartition hosted, TierMark mark) {
        Promise<Manifest> answer = Promise.promise();
        control.runOnContext(ignored -> loads.list(keyOf(hosted), mark)
                .onFailure(cause -> note(hosted, cause))
                .onComplete(answer));
        return answer.future();
    }

    static TierKey keyOf(HostedPartition hosted) {
        return new TierKey(hosted.topicId(), hosted.topicPartition().partition());
    }
}
