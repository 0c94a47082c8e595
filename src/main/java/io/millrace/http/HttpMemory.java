package io.millrace.http;

import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Tracks and limits the bytes that HTTP holds in memory on this broker. A waiting request holds none. Thread-safe
 * because the count is atomic.
 */
public final class HttpMemory {
    /** Requests and responses up to this size are not rejected because large ones hold the memory. */
    public static final int SMALL_BYTES = 16 << 10;

    /** Responses that clients have not read yet may take this fraction of the limit, so that slow readers do not block writers. */
    private static final int RESPONSES_DIVISOR = 3;

    /** Streams stop at this fraction, which leaves the rest to responses. */
    private static final int STREAMS_DIVISOR = 5;

    private static final int HEADROOM_DIVISOR = 8;

    private final long maxBytes;
    private final HeapAccount clientStateHeap;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong outputBytes = new AtomicLong();

    public HttpMemory(long maxBytes) {
        this(maxBytes, HeapBudget.ofThisJvm());
    }

    public HttpMemory(long maxBytes, HeapBudget heap) {
        this.maxBytes = maxBytes;
        this.clientStateHeap = heap.account(HeapUse.HTTP);
    }

    /** The heap of consumers and streams, which they hold for as long as they exist. */
    public HeapAccount clientStateHeap() {
        return clientStateHeap;
    }

    /** Reserves bytes for a request of at most {@link #SMALL_BYTES}, which may exceed the limit by an eighth. */
    public boolean tryReserveSmall(long bytes) {
        return tryReserve(bytes, maxBytes + maxBytes / HEADROOM_DIVISOR);
    }

    /**
     * Reserves bytes for a response until {@link #releaseOutput}. A response of any size is allowed while little other
     * output is unread.
     */
    public boolean tryReserveForResponse(long bytes) {
        return tryReserveOutput(bytes, maxBytes / RESPONSES_DIVISOR);
    }

    /** Reserves bytes for the records of a stream, like {@link #tryReserveForResponse}. */
    public boolean tryReserveForStream(long bytes) {
        return tryReserveOutput(bytes, maxBytes / STREAMS_DIVISOR);
    }

    /** Whether a response that can take much of the limit may be prepared now. */
    public boolean isMostlyFree() {
        return usedBytes.get() <= maxBytes / 2;
    }

    /** Whether streams must keep to small reads. */
    public boolean isLowForStreams() {
        return outputBytes.get() > maxBytes / STREAMS_DIVISOR / 4 * 3;
    }

    private boolean tryReserveOutput(long bytes, long limitBytes) {
        long earlierBytes = outputBytes.getAndAdd(bytes);
        if (!fitsOutput(earlierBytes, bytes, limitBytes)) {
            outputBytes.addAndGet(-bytes);
            return false;
        }
        forceReserve(bytes);
        return true;
    }

    private static boolean fitsOutput(long earlierBytes, long bytes, long limitBytes) {
        return earlierBytes <= limitBytes / 4 || earlierBytes + bytes <= limitBytes;
    }

    /** The error for a response that {@link #tryReserveForResponse} has no memory for. */
    public static Problem unreadResponsesError() {
        return new Problem(
                ProblemCode.OUT_OF_MEMORY,
                "Responses that clients have not read yet use a third of http.max.buffered.bytes. Retry shortly.");
    }

    public void releaseOutput(long bytes) {
        outputBytes.addAndGet(-bytes);
        release(bytes);
    }

    /** Reserves bytes if they are available. The caller must release them. */
    public boolean tryReserve(long bytes) {
        return tryReserve(bytes, maxBytes);
    }

    private boolean tryReserve(long bytes, long limitBytes) {
        if (usedBytes.addAndGet(bytes) <= limitBytes) {
            return true;
        }
        usedBytes.addAndGet(-bytes);
        return false;
    }

    /**
     * Reserves bytes until the work completes.
     *
     * @throws RequestRejectedException if not enough memory is available
     */
    public <T> Future<T> withReservation(long bytes, Supplier<Future<T>> work) {
        if (bytes > 2 * SMALL_BYTES && !fitsOutput(outputBytes.get(), bytes, maxBytes / RESPONSES_DIVISOR)) {
            throw new RequestRejectedException(
                    unreadResponsesError()); // Fail early instead of doing the work for a response that cannot be sent.
        }
        reserveOrReject(bytes);
        return Future.succeededFuture().compose(taken -> work.get()).onComplete(done -> release(bytes));
    }

    /**
     * Reserves bytes.
     *
     * @throws RequestRejectedException if not enough memory is available
     */
    public void reserveOrReject(long bytes) {
        if (!tryReserve(bytes)) {
            throw new RequestRejectedException(
                    ProblemCode.OUT_OF_MEMORY,
                    "In-flight requests have reached the http.max.buffered.bytes limit. Retry shortly.");
        }
    }

    /**
     * Accounts for bytes that are already allocated, even above the limit. Later reservations then fail until they are
     * released.
     */
    public void forceReserve(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    /** Like {@link #forceReserve}, until the work completes. */
    public <T> Future<T> holdUntil(long bytes, Future<T> work) {
        forceReserve(bytes);
        return work.andThen(done -> release(bytes));
    }

    public void release(long bytes) {
        usedBytes.addAndGet(-bytes);
    }

    public long usedBytes() {
        return usedBytes.get();
    }
}
