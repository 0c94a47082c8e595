package io.millrace.feature.tiering.runtime;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.common.RecordAmount;
import io.millrace.common.TimestampOffset;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.feature.tiering.format.Manifest;
import io.millrace.feature.tiering.runtime.UnreadableRanges.Hole;
import io.millrace.feature.tiering.s3.StoreFailure;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.remote.CachedRemoteChunk;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.service.ReadSource;
import io.millrace.partition.waiting.BlockingPool;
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
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves records that exist only in remote storage. Cached records are returned immediately. A cache miss starts one
 * download for all readers, who are notified through {@link HostedPartition#onRemoteRead}.
 *
 * <p>Thread-safe: readers query concurrent maps, which {@link ChunkLoader} fills on its own context.
 */
public final class TieredReads implements ReadSource {
    private static final Logger log = LoggerFactory.getLogger(TieredReads.class);

    /**
     * The backoff before a failed load is retried. Meanwhile readers wait up to their own timeout, or get an error if
     * the failure is permanent.
     */
    private static final long FAILED_MS = 1_000;

    private static final long EPOCH_MS = 500;

    /** The maximum number of chunks to prefetch for a sequential reader. */
    private static final int MAX_PREFETCH_CHUNKS = 4;

    private static final String SLOW = "Check the object store, the network connection to it, and"
            + " remote.log.manager.fetch.max.bytes.per.second.";

    private final ChunkLoader loader;
    private final RemoteRetentionEstimator retentionEstimator;
    private final Vertx vertx;
    private final Context control;
    private final BlockingPool files;

    private final RemoteTimestampSearch times;
    private final UnreadableRanges unreadableRanges;
    private final UnreadableRangeMonitor monitor;

    /** The read-ahead state of each partition. */
    private final Map<PartitionId, ReadAhead> ahead = new ConcurrentHashMap<>();

    private final Map<PartitionId, Failure> failures = new ConcurrentHashMap<>();

    /**
     * The loads that readers are waiting for. Deduplicates them, because a fetch rechecks all its partitions whenever
     * data arrives for one.
     */
    private final Set<PendingLoad> wanted = ConcurrentHashMap.newKeySet();

    private final StallTracker<PendingLoad> waits;

    private record PendingLoad(PartitionId key, long offset) {}

    private record ReadAhead(long nextOffset, int chunks) {}

    /**
     * A partition's last failed load, which is retried after a backoff.
     *
     * @param ofStore whether the whole partition is affected, not only the records at {@code offset}
     * @param message the error message for readers; empty if they should wait
     * @param pauses whether the backoff is still running
     */
    private record Failure(long offset, boolean ofStore, String message, boolean pauses) {
        private boolean concerns(long wanted) {
            return pauses && (ofStore || offset == wanted);
        }

        private Failure over() {
            return new Failure(offset, ofStore, message, false);
        }
    }

    TieredReads(
            ChunkLoader loader,
            RemoteRetentionEstimator retentionEstimator,
            UnreadableRanges unreadableRanges,
            Vertx vertx,
            Context control,
            BlockingPool files,
            Clock clock) {
        this.waits = new StallTracker<>(clock);
        this.times = new RemoteTimestampSearch(loader, files);
        this.unreadableRanges = unreadableRanges;
        this.monitor = new UnreadableRangeMonitor(loader, unreadableRanges);
        this.loader = loader;
        this.retentionEstimator = retentionEstimator;
        this.vertx = vertx;
        this.control = control;
        this.files = files;
    }

    @Override
    public ReadResult read(
            HostedPartition hosted, RemoteLogRange mark, long offset, int maxBytes, boolean minOneBatch) {
        PartitionId key = keyOf(hosted);
        Optional<Long> endOfGap = loader.endOfGap(key, offset);
        if (endOfGap.isPresent()) {
            return new Gap(endOfGap.get());
        }
        Optional<ChunkLoader.Loaded> loaded = loader.find(key, offset);
        if (loaded.isEmpty()) {
            Optional<Hole> hole = unreadableRanges.at(hosted, offset);
            if (hole.isPresent()) {
                return new Unreadable(unreadableRanges.describe(hole.get()));
            }
            Failure failure = failures.get(key);
            if (failure == null || !failure.concerns(offset)) {
                want(hosted, mark, offset);
                return new Loading();
            }
            return failure.message().isEmpty() ? new Loading() : new Unreadable(failure.message());
        }
        CachedRemoteChunk chunk = loaded.get().chunk();
        Optional<RecordSlice> slice = chunk.read(offset, maxBytes, minOneBatch);
        if (slice.isEmpty()) {
            want(hosted, mark, offset); // The chunk, or the note of the gap after it, was just evicted.
            return new Loading();
        }
        readAhead(hosted, mark, key, offset, loaded.get().nextOffset());
        List<AbortedTransaction> aborted = loaded.get().footer().aborted().stream()
                .filter(one -> one.lastOffset() >= offset && one.firstOffset() < chunk.endOf(slice.get()))
                .toList();
        return new Records(slice.get(), aborted);
    }

    /** Prefetches for sequential readers with a growing window: one chunk, then two, then four. */
    private void readAhead(HostedPartition hosted, RemoteLogRange mark, PartitionId key, long offset, long chunkEnd) {
        ReadAhead before = ahead.get(key);
        if (before != null && before.nextOffset() == chunkEnd) {
            return; // Still in the same chunk.
        }
        int chunks = before != null && offset >= before.nextOffset() && offset < chunkEnd
                ? Math.min(MAX_PREFETCH_CHUNKS, 2 * before.chunks())
                : 1;
        ahead.put(key, new ReadAhead(chunkEnd, chunks));
        if (mark.contains(chunkEnd)) {
            control.runOnContext(ignored -> loadAhead(hosted, mark, chunkEnd, chunks));
        }
    }

    private void want(HostedPartition hosted, RemoteLogRange mark, long offset) {
        PendingLoad what = new PendingLoad(keyOf(hosted), offset);
        if (wanted.add(what)) {
            control.runOnContext(ignored -> {
                waits.add(what, hosted.topicPartition() + " at offset " + offset, SLOW);
                load(hosted, mark, offset);
            });
        }
    }

    private void load(HostedPartition hosted, RemoteLogRange mark, long offset) {
        PartitionId key = keyOf(hosted);
        loader.load(key, mark, offset).onComplete(done -> {
            PendingLoad what = new PendingLoad(key, offset);
            waits.remove(what);
            wanted.remove(what);
            if (done.succeeded()) {
                failures.remove(key);
                monitor.recordSuccess(hosted, offset);
                hosted.onRemoteRead();
            } else if (!(done.cause() instanceof ChunkLoader.BusyException)) {
                fail(hosted, key, offset, done.cause());
            }
        });
    }

    /** Prefetches in parallel to hide latency, but never queues ahead of loads that readers are waiting for. */
    private void loadAhead(HostedPartition hosted, RemoteLogRange mark, long offset, int chunks) {
        if (loader.isBusy()) {
            return;
        }
        load(hosted, mark, offset);
        if (chunks > 1) {
            loader.nextChunkOffset(keyOf(hosted), mark, offset).onSuccess(next -> {
                if (mark.contains(next)) {
                    loadAhead(hosted, mark, next, chunks - 1);
                }
            });
        }
    }

    private void fail(HostedPartition hosted, PartitionId key, long offset, Throwable cause) {
        if (cause instanceof UnreadableRecordsException what) {
            monitor.recordFailure(hosted, what);
            if (what.permanent()) {
                return;
            }
        }
        boolean waits = cause instanceof StoreFailure || cause instanceof UnreadableRecordsException;
        String sentence = waits
                ? ""
                : hosted.topicPartition() + ": this broker cannot read offset " + offset + " from remote storage: "
                        + EmbeddedMessage.asSentence(cause.getMessage());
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
            hosted.onRemoteRead();
        });
        if (!waits) {
            hosted.onRemoteRead();
        }
    }

    /** Drops what is cached in memory about partitions that no longer exist. */
    void forget(Predicate<PartitionId> gone) {
        ahead.keySet().removeIf(gone);
        failures.keySet().removeIf(gone);
        loader.forget(gone);
    }

    /** Checks whether unreadable ranges have recovered. Call periodically. */
    void checkRecovery() {
        control.runOnContext(ignored -> monitor.checkRecovery());
    }

    /** Returns an alert message if any remote records are unreadable. */
    Optional<String> unreadableAlert() {
        return UnreadableRange.alertMessage(unreadableRanges.runs());
    }

    /** Returns an alert message if readers have been waiting for a long time. */
    Optional<String> slowReadAlert() {
        return waits.alertMessage("Consumers are waiting for remote reads of");
    }

    @Override
    public long readableFrom(HostedPartition hosted, long offset) {
        return unreadableRanges.readableFrom(hosted, offset);
    }

    @Override
    public Future<RecordAmount> expiring(TopicRegistration topic, TopicConfig now, TopicConfig then) {
        return retentionEstimator.expiring(topic, now, then);
    }

    @Override
    public boolean isPermanentFailure(Throwable failure) {
        return isPermanent(failure);
    }

    /** Returns whether the failure is permanent rather than retriable. */
    public static boolean isPermanent(Throwable failure) {
        return failure instanceof UnreadableRecordsException what && what.permanent();
    }

    @Override
    public Future<OptionalInt> epochOf(HostedPartition hosted, RemoteLogRange mark, long offset) {
        Promise<OptionalInt> answer = Promise.promise();
        control.runOnContext(ignored -> epochOf(keyOf(hosted), mark, offset)
                .timeout(EPOCH_MS, TimeUnit.MILLISECONDS)
                .otherwise(OptionalInt.empty())
                .onComplete(answer));
        return answer.future();
    }

    private Future<OptionalInt> epochOf(PartitionId key, RemoteLogRange mark, long offset) {
        return loader.manifest(key, mark).compose(list -> {
            OptionalInt epoch = list.epochAt(offset, mark.lastEpoch());
            return epoch.isPresent()
                    ? Future.succeededFuture(epoch)
                    : loader.load(key, mark, offset)
                            .compose(loaded -> files.run(() -> loaded.chunk().epochAt(offset)));
        });
    }

    @Override
    public Future<Optional<TimestampOffset>> offsetForTimestamp(
            HostedPartition hosted, RemoteLogRange mark, long timestampMs, long fromOffset) {
        Promise<Optional<TimestampOffset>> answer = Promise.promise();
        control.runOnContext(ignored -> times.search(keyOf(hosted), mark, timestampMs, fromOffset)
                .onFailure(cause -> note(hosted, cause))
                .onComplete(answer));
        return answer.future();
    }

    private void note(HostedPartition hosted, Throwable cause) {
        if (cause instanceof UnreadableRecordsException what) {
            monitor.recordFailure(hosted, what);
        }
    }

    /** Returns the partition's manifest. */
    public Future<Manifest> manifest(HostedPartition hosted, RemoteLogRange mark) {
        Promise<Manifest> answer = Promise.promise();
        control.runOnContext(ignored -> loader.manifest(keyOf(hosted), mark)
                .onFailure(cause -> note(hosted, cause))
                .onComplete(answer));
        return answer.future();
    }

    static PartitionId keyOf(HostedPartition hosted) {
        return new PartitionId(hosted.topicId(), hosted.topicPartition().partition());
    }
}
