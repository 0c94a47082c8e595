package io.millrace.feature.mirror.source;

import io.millrace.metadata.MirrorOptions;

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

    private boolean paused;
    private long maxBytesPerSecond = MirrorOptions.UNTHROTTLED;
    private double paidUntilMs;

    void set(boolean nowPaused, long bytesPerSecond) {
        if (bytesPerSecond != maxBytesPerSecond) {
            paidUntilMs = 0;
        }
        paused = nowPaused;
        maxBytesPerSecond = bytesPerSecond;
    }

    boolean isPaused() {
        return paused;
    }

    boolean isThrottled() {
        return maxBytesPerSecond != MirrorOptions.UNTHROTTLED;
    }

    boolean allowsRequest(long nowMs) {
        return !paused && nowMs >= paidUntilMs;
    }

    int maxRequestBytes(int wantedBytes) {
        return isThrottled()
                ? (int) Math.min(wantedBytes, Math.max(MIN_REQUEST_BYTES, maxBytesPerSecond / REQUESTS_PER_SECOND))
                : wantedBytes;
    }

    void received(int sizeBytes, long nowMs) {
        if (isThrottled()) {
            paidUntilMs = Math.max(paidUntilMs, (double) (nowMs - CREDIT_MS)) + sizeBytes * 1e3 / maxBytesPerSecond;
        }
    }
}
