package io.millrace.feature.tiering.runtime;

import io.millrace.common.PartitionId;
import io.millrace.feature.tiering.format.Manifest;
import io.millrace.feature.tiering.format.ObjectChecksums;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.format.SegmentFooter;
import io.millrace.feature.tiering.format.StoredSegment;
import io.millrace.feature.tiering.format.UnreadableObjectException;
import io.millrace.feature.tiering.runtime.ReadCache.ChunkKey;
import io.millrace.feature.tiering.s3.ObjectStore;
import io.millrace.feature.tiering.s3.StoreFailure;
import io.millrace.log.remote.CachedRemoteChunk;
import io.millrace.log.remote.ChunkFiles;
import io.millrace.log.remote.CorruptChunkException;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Loads manifests, segment footers and chunks from remote storage. Concurrent requests for the same item share one
 * download.
 *
 * <p>Confined to one context, on which all loads run. {@link #find} may be called from any thread.
 */
final class ChunkLoader {
    /** The maximum number of concurrent chunk downloads. Each holds 4 MB, so this bounds memory use. */
    private static final int MAX_IN_FLIGHT = 8;

    /** The maximum number of additional downloads that failed their fast attempt and may hang for minutes. */
    private static final int MAX_SLOW = 4;

    private static final long SLOW_WAIT_MS = 60_000;

    /** The maximum number of queued downloads. Beyond it, readers wait out their own timeout and retry. */
    private static final int MAX_QUEUED = 10_000;

    /** The maximum number of cached segment footers, a few KB each. */
    private static final int MAX_CACHED_FOOTERS = 2_000;

    private static final int MAX_CACHED_GAPS = 10_000;

    private final ChunkDownloadLimiter limiter;
    private final ChunkDownloadLimiter slowLimiter;
    private final StoreAccess store;
    private final RemoteTrafficMetrics traffic;
    private final ReadCache cache;
    private final BlockingPool files;
    private final ChunkFiles chunkFiles;
    private final Path directory;
    private final Map<PartitionId, CachedManifest> manifests = new ConcurrentHashMap<>();
    private final Map<String, SegmentFooter> footers = new ConcurrentHashMap<>();

    /** The end offsets of the chunks that a gap follows, so that a reader can pass it after the chunk is evicted. */
    private final Map<ChunkKey, Long> gaps = new ConcurrentHashMap<>();

    /** In-flight loads, by name. */
    private final Map<Object, Future<?>> inFlight = new HashMap<>();

    private final ChunkBufferPool bufferPool = new ChunkBufferPool(MAX_IN_FLIGHT);

    private Future<?> lastWritten = Future.succeededFuture();
    private long nextFile;

    private record CachedManifest(String name, Manifest manifest) {}

    /** A chunk, the footer of its segment object, and the base offset of the next chunk. Immutable. */
    record Loaded(CachedRemoteChunk chunk, SegmentFooter footer, long nextOffset) {}

    /** The place of a chunk in remote storage. */
    private record Location(ChunkKey key, SegmentFooter footer, long nextOffset) {}

    /** Signals that the download queue is full. The reader retries later. */
    static final class BusyException extends RuntimeException {
        BusyException() {
            super("too many remote reads are in progress", null, false, false);
        }
    }

    /** Creates a loader that writes chunks to an empty directory, which it owns exclusively. */
    ChunkLoader(
            StoreAccess store,
            RemoteTrafficMetrics traffic,
            ReadCache cache,
            BlockingPool files,
            ChunkFiles chunkFiles,
            Path directory,
            Context control) {
        this.limiter = new ChunkDownloadLimiter(control, MAX_IN_FLIGHT);
        this.slowLimiter = new ChunkDownloadLimiter(control, MAX_SLOW);
        this.store = store;
        this.traffic = traffic;
        this.cache = cache;
        this.files = files;
        this.chunkFiles = chunkFiles;
        this.directory = directory;
    }

    /**
     * Returns the chunk that contains the offset if the manifest, footer and chunk are all cached. May be called from
     * any thread.
     */
    Optional<Loaded> find(PartitionId key, long offset) {
        return locate(key, offset)
                .flatMap(at -> cache.find(at.key()).map(chunk -> new Loaded(chunk, at.footer(), at.nextOffset())));
    }

    /** Returns the end of the gap that contains the offset, if one is known. May be called from any thread. */
    Optional<Long> endOfGap(PartitionId key, long offset) {
        return gaps.isEmpty()
                ? Optional.empty()
                : locate(key, offset)
                        .filter(at -> offset >= gaps.getOrDefault(at.key(), Long.MAX_VALUE))
                        .map(Location::nextOffset);
    }

    private Optional<Location> locate(PartitionId key, long offset) {
        CachedManifest list = manifests.get(key);
        return Optional.ofNullable(list)
                .flatMap(open -> open.manifest().at(offset))
                .flatMap(segment -> {
                    String object = store.key(key, segment);
                    SegmentFooter tail = footers.get(object);
                    if (tail == null) {
                        return Optional.empty();
                    }
                    return Optional.of(new Location(
                            new ChunkKey(object, tail.at(offset).position()),
                            tail,
                            nextChunkOffset(segment, tail, offset)));
                });
    }

    /** Loads the chunk that contains the offset. */
    Future<Loaded> load(PartitionId key, RemoteLogRange mark, long offset) {

        return segment(key, mark, offset)
                .compose(segment -> footer(key, segment).compose(tail -> {
                    SegmentFooter.Chunk chunk = tail.at(Math.max(offset, segment.baseOffset()));
                    ChunkKey place = new ChunkKey(store.key(key, segment), chunk.position());
                    return chunk(place, chunk)
                            .map(loaded ->
                                    noteGap(place, new Loaded(loaded, tail, nextChunkOffset(segment, tail, offset))))
                            .recover(cause -> cause instanceof CorruptChunkException
                                    ? Future.failedFuture(corrupt(key, segment, tail, chunk, cause))
                                    : evictAndFail(key, segment, cause));
                }));
    }

    private Loaded noteGap(ChunkKey place, Loaded loaded) {
        if (loaded.chunk().endOffset() < loaded.nextOffset()) {
            if (gaps.size() >= MAX_CACHED_GAPS) {
                gaps.clear();
            }
            gaps.put(place, loaded.chunk().endOffset());
        }
        return loaded;
    }

    private UnreadableRecordsException corrupt(
            PartitionId key, StoredSegment segment, SegmentFooter tail, SegmentFooter.Chunk chunk, Throwable cause) {
        return UnreadableRecordsException.corrupt(
                "Object " + store.key(key, segment) + " is unreadable: " + cause.getMessage() + ".",
                chunk.baseOffset(),
                nextChunkOffset(segment, tail, chunk.baseOffset()));
    }

    /** Evicts the cached footer of an object that failed, so that the object is not assumed to be intact. */
    private <T> Future<T> evictAndFail(PartitionId key, StoredSegment segment, Throwable cause) {
        if (StoreFailure.ofObject(cause)) {
            footers.remove(store.key(key, segment));
        }
        return Future.failedFuture(UnreadableRecordsException.of(cause, segment.baseOffset(), segment.endOffset()));
    }

    /**
     * Checks that the object containing the offset exists and is complete. Fails with {@link UnreadableRecordsException}
     * otherwise.
     */
    Future<Void> verifyExists(PartitionId key, RemoteLogRange mark, long offset) {
        return segment(key, mark, offset)
                .compose(segment -> store.execute(
                                open -> open.read(store.key(key, segment), segment.sizeBytes() - 1, 1))
                        .recover(cause -> evictAndFail(key, segment, cause))
                        .mapEmpty());
    }

    /**
     * Returns the base offset of the chunk after the one that contains the offset. Neither chunk needs to be cached.
     */
    Future<Long> nextChunkOffset(PartitionId key, RemoteLogRange mark, long offset) {
        return segment(key, mark, offset)
                .compose(segment -> footer(key, segment).map(tail -> nextChunkOffset(segment, tail, offset)));
    }

    private static long nextChunkOffset(StoredSegment segment, SegmentFooter footer, long offset) {
        return footer.chunkAfter(offset).map(SegmentFooter.Chunk::baseOffset).orElse(segment.endOffset());
    }

    /** Returns the remote segment that contains the offset. */
    Future<StoredSegment> segment(PartitionId key, RemoteLogRange mark, long offset) {
        return manifest(key, mark)
                .compose(list -> list.at(offset)
                        .map(Future::succeededFuture)
                        .orElseGet(
                                () -> Future.failedFuture("The partition's manifest has no segment for this offset.")));
    }

    /** Returns the manifest that the {@link RemoteLogRange} refers to. */
    Future<Manifest> manifest(PartitionId key, RemoteLogRange mark) {
        String name = ObjectNames.manifest(mark);
        CachedManifest open = manifests.get(key);
        if (open != null && open.name().equals(name)) {
            return Future.succeededFuture(open.manifest());
        }
        return once(
                name,
                () -> traffic.fetches()
                        .count(0, store.readManifest(key, mark))
                        .map(manifest -> {
                            manifests.put(key, new CachedManifest(name, manifest));
                            return manifest;
                        })
                        .recover(cause -> Future.failedFuture(UnreadableRecordsException.ofManifest(cause, mark))));
    }

    /** Drops the cached manifests of partitions. May be called from any thread. */
    void forget(Predicate<PartitionId> gone) {
        manifests.keySet().removeIf(gone);
    }

    /** Returns the footer that follows the records of a segment object. */
    Future<SegmentFooter> footer(PartitionId key, StoredSegment segment) {
        SegmentFooter known = footers.get(store.key(key, segment));
        return known == null ? readFooter(key, segment) : Future.succeededFuture(known);
    }

    /** Reads the footer from remote storage, bypassing the cache. */
    Future<SegmentFooter> readFooter(PartitionId key, StoredSegment segment) {
        String object = store.key(key, segment);
        return once(
                object,
                () -> traffic.fetches()
                        .count(
                                segment.footerBytes(),
                                store.execute(open -> open.read(object, segment.recordBytes(), segment.footerBytes()))
                                        .compose(bytes -> keep(object, segment, bytes)))
                        .recover(cause -> evictAndFail(key, segment, cause)));
    }

    private Future<SegmentFooter> keep(String object, StoredSegment segment, Buffer bytes) {
        try {
            SegmentFooter tail = SegmentFooter.of(segment, bytes.getBytes());
            if (footers.size() >= MAX_CACHED_FOOTERS) {
                footers.clear();
            }
            footers.put(object, tail);
            return Future.succeededFuture(tail);
        } catch (UnreadableObjectException broken) {
            return Future.failedFuture(
                    StoreFailure.corrupt("Object " + object + " is unreadable: " + broken.getMessage() + "."));
        }
    }

    private Future<CachedRemoteChunk> chunk(ChunkKey place, SegmentFooter.Chunk wanted) {
        Optional<CachedRemoteChunk> here = cache.find(place);
        if (here.isPresent()) {
            return Future.succeededFuture(here.get());
        }
        if (!inFlight.containsKey(place) && limiter.waiting() + slowLimiter.waiting() >= MAX_QUEUED) {
            return Future.failedFuture(new BusyException());
        }
        return once(place, () -> traffic.fetches().count(wanted.sizeBytes(), fetchChunk(place, wanted)));
    }

    /**
     * A download that has long been queued behind hanging ones returns to fast attempts, because its own failure may
     * have cleared.
     */
    private Future<CachedRemoteChunk> fetchChunk(ChunkKey place, SegmentFooter.Chunk wanted) {
        return store.execute(
                hasty -> limiter.run(() -> download(hasty, place, wanted)),
                patient -> slowLimiter.run(
                        () -> download(patient, place, wanted), SLOW_WAIT_MS, () -> fetchChunk(place, wanted)));
    }

    /** Returns whether a new download would have to queue. */
    boolean isBusy() {
        return limiter.isBusy();
    }

    private Future<CachedRemoteChunk> download(ObjectStore from, ChunkKey place, SegmentFooter.Chunk wanted) {
        Path file = directory.resolve(nextFile++ + ".chunk");
        byte[] bytes = bufferPool.acquire(wanted.sizeBytes());
        // Earlier versions uploaded segments that compaction had emptied, and a byte range cannot be empty.
        Future<?> downloaded = wanted.sizeBytes() == 0
                ? Future.succeededFuture()
                : from.read(place.object(), place.position(), wanted.sizeBytes(), bytes);
        return downloaded
                .compose(read -> next(() -> keep(place, wanted, bytes, file)))
                .onComplete(done -> bufferPool.release(bytes));
    }

    private CachedRemoteChunk keep(ChunkKey place, SegmentFooter.Chunk wanted, byte[] bytes, Path file)
            throws IOException {
        if (!ObjectChecksums.matches(wanted.crc(), bytes, wanted.sizeBytes())) {
            throw new CorruptChunkException("its records are corrupt or were modified after the upload");
        }
        CachedRemoteChunk chunk = chunkFiles.write(file, ByteBuffer.wrap(bytes, 0, wanted.sizeBytes()), "it");
        cache.add(place, chunk);
        return chunk;
    }

    /** Validates and writes chunks one at a time. Doing so in parallel would briefly starve client requests of CPU. */
    private Future<CachedRemoteChunk> next(Callable<CachedRemoteChunk> work) {
        Future<CachedRemoteChunk> written = lastWritten.transform(before -> files.run(work));
        lastWritten = written;
        return written;
    }

    /** Starts the load, or joins it if it is already in flight. */
    @SuppressWarnings("unchecked")
    private <T> Future<T> once(Object name, Supplier<Future<T>> start) {
        Future<?> present = inFlight.get(name);
        if (present != null) {
            return (Future<T>) present;
        }
        Future<T> started = start.get();
        if (!started.isComplete()) {
            inFlight.put(name, started);
            started.onComplete(done -> inFlight.remove(name, started));
        }
        return started;
    }
}
