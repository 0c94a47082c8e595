package io.millrace.kafka.net.memory;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that the responses of all connections hold until their clients have read them. Thread-safe.
 *
 * <p>Records are sent from their files, so a fetch response holds only its header, the slices that were small enough to copy, and
 * under TLS one encrypted chunk. All three shrink as memory fills, which lets thousands of slow consumers be served at once.
 */
public final class ResponseMemory {
    public static final int MAX_CHUNK_BYTES = 256 << 10;
    static final int MIN_CHUNK_BYTES = 4 << 10;

    private static final int MAX_FETCH_BYTES_WHEN_HALF_FULL = 1 << 20;
    private static final int MAX_FETCH_BYTES_WHEN_NEARLY_FULL = 128 << 10;
    private static final int MAX_CONCURRENT_QUERIES = 8;

    /** A chunk takes at most this fraction of the chunk memory that is free. */
    private static final int CHUNK_DIVISOR = 16;

    private final MemoryLanes encoded;
    private final MemoryPool queries = new MemoryPool(MAX_CONCURRENT_QUERIES);
    private final AtomicLong chunkBytes = new AtomicLong();
    private volatile long allTopicsBytes;

    /** Starts empty, with the limit {@code queued.max.response.bytes}. */
    public ResponseMemory(long limitBytes) {
        this.encoded = new MemoryLanes(limitBytes);
    }

    /** Encoded responses, and the objects that describe their record slices. */
    public MemoryLanes encoded() {
        return encoded;
    }

    /** One unit for each response of unknown size that a coordinator is building on the heap. */
    public MemoryPool queries() {
        return queries;
    }

    /** The size of the last Metadata response for all topics; 0 before the first. */
    public long allTopicsBytes() {
        return allTopicsBytes;
    }

    public void setAllTopicsBytes(long bytes) {
        allTopicsBytes = bytes;
    }

    /** Whether responses must be kept small, and a client must read one before it gets the next. */
    public boolean isLow() {
        return encoded.isHalfFull();
    }

    /** The most record bytes that a fetch may return now. Fewer bytes mean fewer slices to keep track of. */
    public int maxFetchBytes() {
        if (!isLow()) {
            return Integer.MAX_VALUE;
        }
        boolean nearlyFull = encoded.usedBytes() > encoded.limitBytes() / 4 * 3;
        return nearlyFull ? MAX_FETCH_BYTES_WHEN_NEARLY_FULL : MAX_FETCH_BYTES_WHEN_HALF_FULL;
    }

    /** The size of the next chunk of records to encrypt: a power of two. */
    public int nextChunkBytes() {
        long share = (encoded.limitBytes() / 2 - chunkBytes.get()) / CHUNK_DIVISOR;
        return Integer.highestOneBit((int) Math.max(MIN_CHUNK_BYTES, Math.min(MAX_CHUNK_BYTES, share)));
    }

    /** Records a change in the chunks that wait for their sockets. */
    public void addChunkBytes(long changeBytes) {
        chunkBytes.addAndGet(changeBytes);
    }

    public long usedBytes() {
        return encoded.usedBytes() + chunkBytes.get();
    }

    /** The number of connections that wait for response memory. */
    public int waiterCount() {
        return encoded.waiterCount();
    }
}
