package io.millrace.api.data;

import io.millrace.common.Clock;
import io.millrace.common.memory.HeapAccount;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * The fetch sessions of this node, limited in number and by {@code heap.sessions.max.bytes}. A full cache makes room for a new session by Kafka's rule: first for
 * one that was not used for two minutes, then for one with fewer partitions that is at least two minutes old; otherwise
 * the client goes without a session, which costs it longer requests and nothing else.
 *
 * <p>Thread-safe: lookups go to a concurrent map. The lock keeps two event loops from filling the last place at once; it
 * is taken when a session is made or removed or changes its size, not for every fetch.
 */
final class FetchSessionCache {
    private static final long EVICTION_MS = 120_000;

    private final int maxSessions;
    private final Clock clock;
    private final RandomGenerator random;
    private final Map<Integer, Cached> sessions = new ConcurrentHashMap<>();
    private final HeapAccount heap;
    private final ReentrantLock making = new ReentrantLock();

    /** A session in its place. Thread-safe: the times and the size are only hints for eviction. */
    private static final class Cached {
        private final int id;
        private final FetchSession session;
        private final long createdMs;
        private volatile long lastUsedMs;
        private volatile long countedBytes;

        Cached(int id, FetchSession session, long nowMs) {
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
        making.lock();
        try {
            Cached removed = sessions.remove(id);
            if (removed != null) {
                heap.add(-removed.countedBytes);
            }
        } finally {
            making.unlock();
        }
    }

    /** Takes note that a session was used and how large it is now; drops it when all together are too large. */
    void touch(int id) {
        Cached cached = sessions.get(id);
        if (cached == null) {
            return;
        }
        cached.lastUsedMs = clock.monotonicMs();
        if (cached.session.heapBytes() != cached.countedBytes) {
            resize(cached);
        }
    }

    private void resize(Cached cached) {
        making.lock();
        try {
            long changeBytes = cached.session.heapBytes() - cached.countedBytes;
            if (!heap.admits(changeBytes)) {
                remove(cached.id);
            } else if (sessions.containsKey(cached.id)) {
                cached.countedBytes = cached.session.heapBytes();
                heap.add(changeBytes);
            }
        } finally {
            making.unlock();
        }
    }

    /** Keeps a session if there is room for it; returns its id, or {@link FetchMetadata#INVALID_SESSION_ID}. */
    int add(FetchSession session) {
        making.lock();
        try {
            long nowMs = clock.monotonicMs();
            if (!makeRoom(session.heapBytes(), nowMs)) {
                return FetchMetadata.INVALID_SESSION_ID;
            }
            int id = newId();
            sessions.put(id, new Cached(id, session, nowMs));
            heap.add(session.heapBytes());
            return id;
        } finally {
            making.unlock();
        }
    }

    private int newId() {
        int id = random.nextInt(1, Integer.MAX_VALUE);
        while (sessions.containsKey(id)) {
            id = random.nextInt(1, Integer.MAX_VALUE);
        }
        return id;
    }

    private boolean makeRoom(long bytes, long nowMs) {
        if (bytes > heap.limitBytes()) {
            return false;
        }
        while (sessions.size() >= maxSessions || !heap.admits(bytes)) {
            // A session in use gives up only its slot: for heap, one large session could evict hundreds.
            Optional<Cached> victim =
                    stale(nowMs).or(() -> heap.admits(bytes) ? smaller(bytes, nowMs) : Optional.empty());
            if (victim.isEmpty()) {
                return false;
            }
            remove(victim.get().id);
        }
        return true;
    }

    private Optional<Cached> stale(long nowMs) {
        return sessions.values().stream()
                .filter(cached -> nowMs - cached.lastUsedMs > EVICTION_MS)
                .min((a, b) -> Long.compare(a.lastUsedMs, b.lastUsedMs));
    }

    private Optional<Cached> smaller(long bytes, long nowMs) {
        return sessions.values().stream()
                .filter(cached -> nowMs - cached.createdMs > EVICTION_MS && cached.countedBytes < bytes)
                .min((a, b) -> Long.compare(a.countedBytes, b.countedBytes));
    }
}
