package io.millrace.kafka.net.memory;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that the requests of all connections hold. Thread-safe.
 *
 * <p>Produce requests and other requests have separate limits, because they hold different memory for different times: records
 * stay in direct memory until they are acknowledged, whereas a decoded Fetch or JoinGroup can wait on the heap for minutes.
 */
public final class RequestMemory {
    private final MemoryLanes records;
    private final MemoryLanes decoded;
    private final MemoryPool appends;
    private final AtomicLong bufferedBytes = new AtomicLong();

    /**
     * Starts empty.
     *
     * @param directBytes the limit for produce requests ({@code queued.max.request.bytes})
     * @param heapBytes the limit for the decoded form of other requests
     */
    public RequestMemory(long directBytes, long heapBytes) {
        this.records = new MemoryLanes(directBytes);
        this.decoded = new MemoryLanes(heapBytes);
        this.appends = new MemoryPool(heapBytes / 2);
    }

    /** The frames of produce requests, from their first kilobyte until the handler has finished. */
    public MemoryLanes records() {
        return records;
    }

    /** The estimated heap of all other requests, until their response is written. */
    public MemoryLanes decoded() {
        return decoded;
    }

    /** The estimated heap of produce requests for many partitions. */
    public MemoryPool appends() {
        return appends;
    }

    /** The largest request that can be held. It is read while no other large request is in memory. */
    public long maxFrameBytes() {
        return 2 * records.limitBytes();
    }

    /** Records a change in the read buffers that no reservation covers. */
    public void addBufferedBytes(long changeBytes) {
        bufferedBytes.addAndGet(changeBytes);
    }

    /** Whether connections must keep their read buffers as small as possible. */
    public boolean isLowOnBuffers() {
        return bufferedBytes.get() > records.limitBytes() / 4;
    }

    public long usedBytes() {
        return records.usedBytes() + decoded.usedBytes() + appends.usedBytes() + bufferedBytes.get();
    }

    /** The number of connections that wait for request memory. */
    public int waiterCount() {
        return records.waiterCount() + decoded.waiterCount() + appends.waiterCount();
    }
}
