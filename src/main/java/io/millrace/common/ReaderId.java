package io.millrace.common;

/** Identifies a reader of a partition, for which retention waits. Immutable. */
public record ReaderId(long value) {
    /** A reader that cannot be distinguished from others. */
    public static final ReaderId ANONYMOUS = new ReaderId(0);

    /** A measurement of lag, for which retention does not wait. */
    public static final ReaderId MONITOR = new ReaderId(-1);

    /** Returns the ID of a group, or of a connection by the client's host and port. It is the same on all brokers. */
    public static ReaderId of(String name) {
        long hash = 0;
        for (int index = 0; index < name.length(); index++) {
            hash = (hash + name.charAt(index)) * 0x9E3779B97F4A7C15L;
        }
        return new ReaderId(hash >>> 1 | 1);
    }
}
