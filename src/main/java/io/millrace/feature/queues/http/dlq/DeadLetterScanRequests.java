package io.millrace.feature.queues.http.dlq;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tracks the requests that scan DLQ records. Each reserves memory, has a deadline, and is canceled when its connection
 * closes. Thread-safe because the map is.
 */
final class DeadLetterScanRequests {
    /** The size of the records that a redrive holds. */
    private static final int REDRIVE_BYTES =
            (int) Math.min(6 << 20, Runtime.getRuntime().maxMemory() / 256);

    /** Whether they are two pages, of which one is read while the other is written. */
    static final boolean READS_AHEAD = REDRIVE_BYTES >= 2 * DeadLetterReader.CHUNK_BYTES;

    /** The size of the pages of a redrive, which writes three states for each. */
    static final int PAGE_BYTES = READS_AHEAD ? REDRIVE_BYTES / 2 : REDRIVE_BYTES;

    /** Includes the objects of the headers. */
    private static final long HEAP_PER_PAGE_BYTE = 3;

    /** Memory for two chunks of a topic and their decoded records. */
    private static final int SCAN_BYTES = 4 << 20;
    /**
     * The scan timeout, after which the result is marked incomplete. Shorter than the timeout of forwarded requests.
     */
    private static final long TIMEOUT_MS = 20_000;

    private final HttpMemory memory;
    /** Monotonic time in milliseconds. */
    private final LongSupplier clock;

    private final Map<String, ScanCaller> present = new ConcurrentHashMap<>();

    DeadLetterScanRequests(HttpMemory memory, LongSupplier clock) {
        this.memory = memory;
        this.clock = clock;
    }

    /** A caller that waits for a scan to finish. Thread-safe. */
    static final class ScanCaller {
        private final LongSupplier clock;
        private final long untilMs;
        private final CallerPermissions callerPermissions;
        private volatile boolean gone;

        private ScanCaller(LongSupplier clock, long untilMs, CallerPermissions callerPermissions) {
            this.callerPermissions = callerPermissions;
            this.clock = clock;
            this.untilMs = untilMs;
        }

        /** Returns a caller without a deadline, for background tasks. */
        static ScanCaller withoutDeadline() {
            return new ScanCaller(() -> 0, 1, CallerPermissions.INTERNAL);
        }

        /** Returns the permissions with which records are decoded for display and filtering. */
        CallerPermissions permissions() {
            return callerPermissions;
        }

        /** Returns whether the caller has disconnected or its deadline has passed. */
        boolean isExpired() {
            return gone || clock.getAsLong() >= untilMs;
        }
    }

    /** Runs a scan for the caller of a request. */
    <T> Future<T> run(ApiRequest request, Function<ScanCaller, Future<T>> scan) {
        ScanCaller caller = new ScanCaller(clock, clock.getAsLong() + TIMEOUT_MS, request.permissions());
        String requestId = request.header(ApiRequest.REQUEST_ID_HEADER);
        return reserve(() -> {
            present.put(requestId, caller);
            return scan.apply(caller).onComplete(done -> present.remove(requestId, caller));
        });
    }

    /** Runs a scan for a request that another broker has accepted. */
    <T> Future<T> runForBroker(Function<ScanCaller, Future<T>> scan) {
        ScanCaller caller = new ScanCaller(clock, clock.getAsLong() + TIMEOUT_MS, CallerPermissions.INTERNAL);
        return reserve(() -> scan.apply(caller));
    }

    /** Runs a scan once its memory is reserved. */
    <T> Future<T> reserve(Supplier<Future<T>> scan) {
        return memory.withReservation(SCAN_BYTES, scan);
    }

    /** Runs a scan that already has its memory, once that for the pages of a redrive is reserved too. */
    <T> Future<T> reservePages(Supplier<Future<T>> scan) {
        return memory.withReservation(
                Math.max(0, REDRIVE_BYTES - DeadLetterReader.CHUNK_BYTES) * HEAP_PER_PAGE_BYTE, scan);
    }

    /** Cancels the scan of a request whose client has disconnected. */
    Future<ApiReply> onDisconnect(ApiRequest request) {
        ScanCaller caller = present.get(request.header(ApiRequest.REQUEST_ID_HEADER));
        if (caller != null) {
            caller.gone = true;
        }
        return Future.succeededFuture(ApiReply.noContent());
    }
}
