package io.millrace.feature.queues.coordinator;

/**
 * The delivery state of a record in a share group. Immutable.
 *
 * @param count the delivery count
 * @param memberId the member that has acquired it, or empty
 * @param untilMs when its acquisition lock or backoff expires; 0 if it has neither
 * @param rangeSize the size of the range in which it was first delivered; 0 if it is completed or was never delivered
 */
record Delivery(RecordState state, int count, String memberId, long untilMs, long rangeSize) {
    static final Delivery NEVER = completed(RecordState.AVAILABLE, 0);

    /** The one state in which consumers leave records, whatever became of them, so that neighbors merge into one run. */
    static final Delivery COMPLETED = completed(RecordState.ACKNOWLEDGED, 1);

    static Delivery completed(RecordState state, int count) {
        return new Delivery(state, count, "", 0, 0);
    }

    /** Returns the state of a record that is available again at {@code dueMs}, or immediately if that is 0. */
    static Delivery released(int count, long dueMs, long rangeSize) {
        return new Delivery(RecordState.AVAILABLE, count, "", dueMs, rangeSize);
    }

    /** Returns the state after a member acquires the record or renews its lock. */
    Delivery acquiredBy(String member, int deliveries, long lockedUntilMs) {
        return new Delivery(RecordState.ACQUIRED, deliveries, member, lockedUntilMs, rangeSize);
    }

    Delivery with(long others) {
        return new Delivery(state, count, memberId, untilMs, others);
    }

    boolean isAvailable() {
        return state == RecordState.AVAILABLE && untilMs == 0;
    }

    boolean isInBackoff() {
        return state == RecordState.AVAILABLE && untilMs > 0;
    }

    boolean belongsTo(String member) {
        return state == RecordState.ACQUIRED && memberId.equals(member);
    }
}
