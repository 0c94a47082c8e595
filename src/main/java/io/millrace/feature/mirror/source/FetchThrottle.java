package io.millrace.feature.mirror.source;

import io.millrace.common.ByteRateLimiter;
import io.millrace.common.Clock;
import io.millrace.metadata.mirror.MirrorOptions;

/**
 * The pause state and rate limit of a fetch stream. Bytes are counted on arrival, because a response contains at least
 * one whole batch regardless of the requested size. The next request waits until they are paid off. Confined to the
 * stream's thread.
 */
final class FetchThrottle {
    private static final int MIN_REQUEST_BYTES = 16 << 10;
    private static final int REQUESTS_PER_SECOND = 4;

    /** The maximum credit for unused time. It covers the stream's polling interval. */
    private static final long CREDIT_MS = 250;

    private final ByteRateLimiter limiter = new ByteRateLimiter(CREDIT_MS);
    private boolean paused;
    private long maxBytesPerSecond = MirrorOptions.UNTHROTTLED;

    void set(boolean nowPaused, long bytesPerSecond, long nowMs) {
        paused = nowPaused;
        if (bytesPerSecond != maxBytesPerSecond) {
            maxBytesPerSecond = bytesPerSecond;
            limiter.setRate(isThrottled() ? bytesPerSecond : ByteRateLimiter.UNLIMITED, nowMs * Clock.NANOS_PER_MS);
            limiter.fill();
        }
    }

    boolean isPaused() {
        return paused;
    }

    boolean isThrottled() {
        return maxBytesPerSecond != MirrorOptions.UNTHROTTLED;
    }

    boolean allowsRequest(long nowMs) {
        return !paused && !limiter.isExhausted(nowMs * Clock.NANOS_PER_MS);
    }

    int maxRequestBytes(int wantedBytes) {
        return isThrottled()
                ? (int) Math.min(wantedBytes, Math.max(MIN_REQUEST_BYTES, maxBytesPerSecond / REQUESTS_PER_SECOND))
                : wantedBytes;
    }

    void received(int sizeBytes, long nowMs) {
        limiter.consume(sizeBytes, nowMs * Clock.NANOS_PER_MS);
    }
}
