package io.millrace.feature.queues.coordinator;

/**
 * The delivery state of a record in a share group. Immutable.
 *
 * @param count the delivery count
 * @param memberId the member that has acquired it, or empty
 * @param untilMs when its acquisition lock or backoff expires; 0 if it has neither
 * @param together the size of the range in which it was first delivered; 0 if it is completed or was never delivered
 */
record Delivery(RecordState state, int count, String memberId, long untilMs, long together) {
    static final Delivery NEVER = settled(RecordState.AVAILABLE, 0);

    static Delivery settled(RecordState state, int count) {
        return new Delivery(state, count, "", 0, 0);
    }

    /** Returns the state of a record that is available again at {@code dueMs}, or immediately if that is 0. */
    static Delivery returned(int count, long dueMs, long together) {
        return new Delivery(RecordState.AVAILABLE, count, "", dueMs, together);
    }

    /** Returns the state after a member acquires the record or renews its lock. */
    Delivery to(String member, int deliveries, long lockedUntilMs) {
        return new Delivery(RecordState.ACQUIRED, deliveries, member, lockedUntilMs, together);
    }

    Delivery with(long others) {
        return new Delivery(state, count, memberId, untilMs, others);
    }

    boolean isFree() {
        return state == RecordState.AVAILABLE && untilMs == 0;
    }

    boolean isResting() {
        return state == RecordState.AVAILABLE && untilMs > 0;
    }

    boolean belongsTo(String member) {
        return state == RecordState.ACQUIRED && memberId.equals(member);
    }
}
