package io.millrace.http;

import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tracks and limits the bytes that HTTP holds in memory on this broker. A waiting request holds none. Thread-safe
 * because the counts are atomic.
 */
public final class HttpMemory {
    /** Bodies and responses up to this size are not rejected because large ones hold the memory. */
    public static final int SMALL_BYTES = 16 << 10;

    /** Until it is answered, a request holds its body, a parsed copy, and the record batches made of it. */
    public static final int BODY_COPIES = 3;

    /** Responses that clients have not read yet may take this fraction of the limit, so that slow readers do not block writers. */
    private static final int RESPONSES_DIVISOR = 3;

    /** Streams stop at this fraction, which leaves the rest to responses. */
    private static final int STREAMS_DIVISOR = 5;

    /** A small body or response with its copies. */
    private static final int SMALL_RESERVATION_BYTES = 4 * SMALL_BYTES;

    /** Small reservations can always take this fraction of the limit. */
    private static final int SMALL_DIVISOR = 8;

    /** Open HTTP/2 requests can take this fraction of the heap. Those of HTTP/1.1 are limited with their connections. */
    private static final int MULTIPLEXED_DIVISOR = 8;

    private final long maxBytes;
    private final long maxHeapBytes;
    private final HeapAccount clientStateHeap;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong outputBytes = new AtomicLong();
    private final AtomicLong smallBytes = new AtomicLong();
    private final AtomicLong multiplexedBytes = new AtomicLong();

    public HttpMemory(long maxBytes) {
        this(maxBytes, HeapBudget.ofThisJvm());
    }

    public HttpMemory(long maxBytes, HeapBudget heap) {
        this.maxBytes = maxBytes;
        this.maxHeapBytes = heap.maxHeapBytes();
        this.clientStateHeap = heap.account(HeapUse.HTTP);
    }

    /** The heap of consumers and streams, which they hold for as long as they exist. */
    public HeapAccount clientStateHeap() {
        return clientStateHeap;
    }

    /** Returns an empty reservation, which the caller must close. */
    public Reservation newReservation() {
        return new Reservation(0);
    }

    /** Runs work with a reservation that is closed when the work completes. */
    public <T> Future<T> withReservation(Function<Reservation, Future<T>> work) {
        Reservation reservation = newReservation();
        return Future.succeededFuture(reservation).compose(work).andThen(done -> reservation.close());
    }

    /** See {@link Reservation#forResponse}. */
    public <T> Future<T> withReservation(long bytes, Supplier<Future<T>> work) {
        return newReservation().forResponse(bytes, work);
    }

    /**
     * Reserves the heap of the objects that were parsed from a request's body, until the work completes.
     *
     * @throws RequestRejectedException if not enough memory is available
     */
    public <T> Future<T> withParsed(int bodyBytes, long parsedBytes, Supplier<Future<T>> work) {
        Reservation reservation = new Reservation((long) BODY_COPIES * bodyBytes);
        reservation.grow(parsedBytes, HttpMemory::bodyTooLargeError);
        return Future.succeededFuture().compose(reserved -> work.get()).andThen(done -> reservation.close());
    }

    /** Counts an HTTP/2 request until {@link #releaseMultiplexed}, unless too many are open. */
    public boolean tryReserveMultiplexed(long bytes) {
        if (multiplexedBytes.addAndGet(bytes) <= maxHeapBytes / MULTIPLEXED_DIVISOR) {
            return true;
        }
        releaseMultiplexed(bytes);
        return false;
    }

    public void releaseMultiplexed(long bytes) {
        multiplexedBytes.addAndGet(-bytes);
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

    /** The error for a request that finds the memory in use. */
    public static Problem exhaustedError() {
        return new Problem(
                ProblemCode.OUT_OF_MEMORY,
                "In-flight requests have reached the http.max.buffered.bytes limit. Retry shortly.");
    }

    /** The error for a body that no retry can make fit. */
    public static Problem bodyTooLargeError() {
        return new Problem(
                ProblemCode.BODY_TOO_LARGE,
                "The request body has too many bytes or JSON elements for this broker's heap. Split it into several requests, or increase MILLRACE_HEAP.");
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
        if (usedBytes.addAndGet(bytes) <= maxBytes) {
            return true;
        }
        usedBytes.addAndGet(-bytes);
        return false;
    }

    /**
     * Reserves bytes.
     *
     * @throws RequestRejectedException if not enough memory is available
     */
    public void reserveOrReject(long bytes) {
        if (!tryReserve(bytes)) {
            throw new RequestRejectedException(exhaustedError());
        }
    }

    /**
     * Accounts for bytes that are already allocated, even above the limit. Later reservations then fail until they are
     * released.
     */
    public void forceReserve(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    public void release(long bytes) {
        usedBytes.addAndGet(-bytes);
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /**
     * The memory of one request. It can grow while the broker is within its limit, and in two more cases. Small reservations have a share of
     * their own, so large ones never shut them out. A large one can exceed the limit while the others use at most half of it, so every request
     * that fits the heap can succeed. Confined to its request.
     */
    public final class Reservation implements AutoCloseable {
        /** What the request holds in another reservation. */
        private final long relatedBytes;

        private long bytes;

        private Reservation(long relatedBytes) {
            this.relatedBytes = relatedBytes;
        }

        /** Returns whether it could grow by this much on an idle broker. A third of the heap is left for other work. */
        public boolean canEverGrow(long moreBytes) {
            return relatedBytes + bytes + moreBytes <= maxHeapBytes / 3 * 2;
        }

        public boolean tryGrow(long moreBytes) {
            if (!canEverGrow(moreBytes)) {
                return false;
            }
            long allBytes = add(moreBytes);
            boolean fits = allBytes <= maxBytes
                    || allBytes - bytes - relatedBytes <= maxBytes / 2
                    || (bytes <= SMALL_RESERVATION_BYTES && smallBytes.get() <= maxBytes / SMALL_DIVISOR);
            if (!fits) {
                add(-moreBytes);
            }
            return fits;
        }

        /** Grows for something that only makes a request faster, so it leaves most of the limit to other requests. */
        public boolean tryGrowIfMostlyFree(long moreBytes) {
            return isMostlyFree() && tryGrow(moreBytes);
        }

        /** Grows, or throws {@link RequestRejectedException}: with {@code tooLarge} if no retry can succeed, and otherwise with 503. */
        public void grow(long moreBytes, Supplier<Problem> tooLarge) {
            if (!tryGrow(moreBytes)) {
                throw new RequestRejectedException(canEverGrow(moreBytes) ? exhaustedError() : tooLarge.get());
            }
        }

        /**
         * Grows while the work reads what it needs for a response.
         *
         * @throws RequestRejectedException if not enough memory is available
         */
        public <T> Future<T> forResponse(long moreBytes, Supplier<Future<T>> work) {
            if (moreBytes > SMALL_BYTES && !fitsOutput(outputBytes.get(), moreBytes, maxBytes / RESPONSES_DIVISOR)) {
                throw new RequestRejectedException(unreadResponsesError()); // The response could not be sent.
            }
            grow(
                    moreBytes,
                    () -> new Problem(
                            ProblemCode.REPLY_TOO_LARGE,
                            "Reading " + moreBytes
                                    + " bytes at once takes more than this broker's heap allows. Increase MILLRACE_HEAP, or use a Kafka client."));
            return Future.succeededFuture().compose(reserved -> work.get()).andThen(done -> add(-moreBytes));
        }

        /** Returns what all requests use afterward. */
        private long add(long deltaBytes) {
            smallBytes.addAndGet(ifSmall(bytes + deltaBytes) - ifSmall(bytes));
            bytes += deltaBytes;
            return usedBytes.addAndGet(deltaBytes);
        }

        private static long ifSmall(long sizeBytes) {
            return sizeBytes <= SMALL_RESERVATION_BYTES ? sizeBytes : 0;
        }

        /** Releases everything. It can be used again. */
        @Override
        public void close() {
            add(-bytes);
        }
    }
}
