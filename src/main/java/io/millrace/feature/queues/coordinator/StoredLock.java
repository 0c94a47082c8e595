package io.millrace.feature.queues.coordinator;

/**
 * The persisted acquisition lock of a running job. Immutable.
 *
 * @param owner the {@linkplain LockOwners request} whose receipts stay valid at the next leader; empty for a group member, whose
 *     locks end with its session
 * @param untilMs when it expires, on the same clock as {@link StoredRun#dueMs}
 * @param maxRemainingMs what was left when it was written, so that a wrong clock cannot keep a job locked for longer
 * @param extended whether the worker has extended it, which shows that the worker is alive
 */
public record StoredLock(String owner, long untilMs, long maxRemainingMs, boolean extended) {
    static StoredLock of(String memberId, long untilMs, boolean extended) {
        return new StoredLock(LockOwners.isRequest(memberId) ? memberId : "", untilMs, Long.MAX_VALUE, extended);
    }

    /** See {@link StoredRun#onClock}. */
    StoredLock onClock(long fromNowMs, long toNowMs) {
        long remainingMs = Math.clamp(untilMs - fromNowMs, 0, maxRemainingMs);
        return new StoredLock(owner, toNowMs + remainingMs, remainingMs, extended);
    }

    /** Returns when the lock expires at a new leader. */
    long restoredUntilMs() {
        return owner.isEmpty() ? 0 : untilMs;
    }
}
