package io.millrace.kafka.api.data;

import io.millrace.common.Clock;
import io.millrace.common.memory.HeapAccount;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * This broker's fetch sessions, limited in number and by {@code heap.sessions.max.bytes}. A full cache evicts as Kafka
 * does: first a session that has been unused for two minutes, then one that has fewer partitions and is at least two
 * minutes old. Otherwise the client gets no session, which only costs it larger requests.
 *
 * <p>Thread-safe: lookups use a concurrent map. The lock keeps two event loops from taking the last slot at once. It is
 * taken when a session is created, removed or resized, not on every fetch.
 */
final class FetchSessionCache {
    private static final long EVICTION_MS = 120_000;

    private final int maxSessions;
    private final Clock clock;
    private final RandomGenerator random;
    private final Map<Integer, CacheEntry> sessions = new ConcurrentHashMap<>();
    private final HeapAccount heap;
    private final ReentrantLock creationLock = new ReentrantLock();

    /** A cache entry. Thread-safe: the times and the size are only hints for eviction. */
    private static final class CacheEntry {
        private final int id;
        private final FetchSession session;
        private final long createdMs;
        private volatile long lastUsedMs;
        private volatile long countedBytes;

        CacheEntry(int id, FetchSession session, long nowMs) {
            this.id = id;
            this.session = session;
            this.createdMs = nowMs;
            this.lastUsedMs = nowMs;
            this.countedBytes = session.heapBytes();
        }
    }

    FetchSessionCache(int maxSessions, HeapAccount heap, Clock clock, RandomGenerator random) {
        this.heap = heap;
        this.maxSessions = maxSessions;
        this.clock = clock;
        this.random = random;
    }

    int size() {
        return sessions.size();
    }

    Optional<FetchSession> find(int id) {
        return Optional.ofNullable(sessions.get(id)).map(cached -> cached.session);
    }

    void remove(int id) {
        creationLock.lock();
        try {
            CacheEntry removed = sessions.remove(id);
            if (removed != null) {
                heap.add(-removed.countedBytes);
            }
        } finally {
            creationLock.unlock();
        }
    }

    /** Updates a session's last use and size, and drops it if the total size exceeds the limit. */
    void touch(int id) {
        CacheEntry cached = sessions.get(id);
        if (cached == null) {
            return;
        }
        cached.lastUsedMs = clock.monotonicMs();
        if (cached.session.heapBytes() != cached.countedBytes) {
            resize(cached);
        }
    }

    private void resize(CacheEntry cached) {
        creationLock.lock();
        try {
            long changeBytes = cached.session.heapBytes() - cached.countedBytes;
            if (!heap.admits(changeBytes)) {
                remove(cached.id);
            } else if (sessions.containsKey(cached.id)) {
                cached.countedBytes = cached.session.heapBytes();
                heap.add(changeBytes);
            }
        } finally {
            creationLock.unlock();
        }
    }

    /** Caches a session if there is space. Returns its ID, or {@link FetchMetadata#INVALID_SESSION_ID}. */
    int add(FetchSession session) {
        creationLock.lock();
        try {
            long nowMs = clock.monotonicMs();
            if (!tryEvict(session.heapBytes(), nowMs)) {
                return FetchMetadata.INVALID_SESSION_ID;
            }
            int id = newId();
            sessions.put(id, new CacheEntry(id, session, nowMs));
            heap.add(session.heapBytes());
            return id;
        } finally {
            creationLock.unlock();
        }
    }

    private int newId() {
        int id = random.nextInt(1, Integer.MAX_VALUE);
        while (sessions.containsKey(id)) {
            id = random.nextInt(1, Integer.MAX_VALUE);
        }
        return id;
    }

    private boolean tryEvict(long bytes, long nowMs) {
        if (bytes > heap.limitBytes()) {
            return false;
        }
        while (sessions.size() >= maxSessions || !heap.admits(bytes)) {
            // An active session is evicted only for its slot, not for heap; otherwise one large session could evict
            // hundreds.
            Optional<CacheEntry> victim =
                    findStale(nowMs).or(() -> heap.admits(bytes) ? findSmaller(bytes, nowMs) : Optional.empty());
            if (victim.isEmpty()) {
                return false;
            }
            remove(victim.get().id);
        }
        return true;
    }

    private Optional<CacheEntry> findStale(long nowMs) {
        return sessions.values().stream()
                .filter(cached -> nowMs - cached.lastUsedMs > EVICTION_MS)
                .min((a, b) -> Long.compare(a.lastUsedMs, b.lastUsedMs));
    }

    private Optional<CacheEntry> findSmaller(long bytes, long nowMs) {
        return sessions.values().stream()
                .filter(cached -> nowMs - cached.createdMs > EVICTION_MS && cached.countedBytes < bytes)
                .min((a, b) -> Long.compare(a.countedBytes, b.countedBytes));
    }
}
