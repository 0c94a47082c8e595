package io.millrace.common;

/**
 * Arithmetic for the epochs of groups and partitions, which start over after 2^31 - 1, because a negative epoch means "none" in the
 * protocol. Not for leader epochs, which are stored in the log and must ascend. Stateless.
 */
public final class WrappingEpoch {
    /** Lower epochs identify a group or member that is new. */
    private static final int FIRST_AFTER_WRAP = 2;

    /** An epoch that is this much lower than another has wrapped around. */
    private static final int WRAP_DISTANCE = Integer.MAX_VALUE / 4 * 3;

    private WrappingEpoch() {}

    public static int next(int epoch) {
        return epoch == Integer.MAX_VALUE ? FIRST_AFTER_WRAP : epoch + 1;
    }

    /** Returns whether {@code epoch} is newer than {@code other}. */
    public static boolean isAfter(int epoch, int other) {
        boolean wrapped = Math.min(epoch, other) >= FIRST_AFTER_WRAP && Math.abs(epoch - other) > WRAP_DISTANCE;
        return wrapped ? epoch < other : epoch > other;
    }
}
