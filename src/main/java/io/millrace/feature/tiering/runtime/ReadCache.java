package io.millrace.feature.tiering.runtime;

import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.log.remote.CachedRemoteChunk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A size-bounded LRU cache of chunks read from remote storage, held as local files.
 *
 * <p>Thread-safe because the map is concurrent and chunks are immutable. A reader keeps the chunk's file open even if
 * the chunk is evicted.
 */
final class ReadCache {
    private static final Logger log = LoggerFactory.getLogger(ReadCache.class);

    /** Eviction shrinks the cache to this fraction of its limit, so that not every insertion scans all entries. */
    private static final double KEPT = 0.9;

    private final Clock clock;
    private final long maxBytes;
    private final Map<ChunkKey, Entry> entries = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    /** The object key and byte position at which a chunk starts. Immutable. */
    record ChunkKey(String object, long position) {}

    private record Entry(ChunkKey key, CachedRemoteChunk chunk, AtomicLong usedNanos) {}

    ReadCache(Clock clock, long maxBytes) {
        this.clock = clock;
        this.maxBytes = maxBytes;
    }

    boolean has(ChunkKey place) {
        return entries.containsKey(place);
    }

    Optional<CachedRemoteChunk> find(ChunkKey place) {
        Entry entry = entries.get(place);
        if (entry == null) {
            return Optional.empty();
        }
        entry.usedNanos().set(clock.nowNanos());
        return Optional.of(entry.chunk());
    }

    /** Adds a chunk. Blocks while evicted chunks are deleted. */
    void add(ChunkKey place, CachedRemoteChunk chunk) {
        Entry before = entries.put(place, new Entry(place, chunk, new AtomicLong(clock.nowNanos())));
        if (before != null) {
            drop(before);
        }
        if (bytes.addAndGet(chunk.sizeBytes()) > maxBytes) {
            evict();
        }
    }

    /** Removes the chunks of some topics, whose IDs are part of the object keys. Blocks while they are deleted. */
    void removeTopics(Predicate<TopicId> topics) {
        for (Entry entry : List.copyOf(entries.values())) {
            if (Stream.of(entry.key().object().split("/", -1))
                            .flatMap(part -> TopicId.parse(part).stream())
                            .anyMatch(topics)
                    && entries.remove(entry.key(), entry)) {
                drop(entry);
            }
        }
    }

    private void evict() {
        long nowNanos = clock.nowNanos();
        List<Entry> oldest = entries.values().stream()
                .map(entry -> Map.entry(entry.usedNanos().get() - nowNanos, entry)) // Readers change the time.
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
        for (Entry entry : oldest) {
            if (bytes.get() <= KEPT * maxBytes) {
                return;
            }
            if (entries.remove(entry.key(), entry)) {
                drop(entry);
            }
        }
    }

    private void drop(Entry entry) {
        bytes.addAndGet(-entry.chunk().sizeBytes());
        try {
            entry.chunk().delete();
        } catch (IOException left) {
            log.warn("Failed to delete a file from the remote read cache: {}", left.toString());
        }
    }

    long sizeBytes() {
        return bytes.get();
    }
}
