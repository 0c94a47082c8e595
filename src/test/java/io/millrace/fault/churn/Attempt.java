package io.millrace.fault.churn;

/** When a request was sent and when it was acknowledged as durable. It can take effect from the first time, and must from the second. */
final class Attempt {
    private static final long NEVER = Long.MAX_VALUE;

    private volatile long begunAt = NEVER;
    private volatile long acknowledgedAt = NEVER;

    static Attempt begunAt(long time) {
        Attempt attempt = new Attempt();
        attempt.begin(time);
        return attempt;
    }

    void begin(long time) {
        begunAt = Math.min(begunAt, time);
    }

    void acknowledge(long time) {
        acknowledgedAt = time;
    }

    boolean isPossibleAt(long time) {
        return begunAt <= time;
    }

    boolean isCertainAt(long time) {
        return acknowledgedAt <= time;
    }

    /** Forgets what happened after a time. */
    void rewindTo(long time) {
        begunAt = isPossibleAt(time) ? begunAt : NEVER;
        acknowledgedAt = isCertainAt(time) ? acknowledgedAt : NEVER;
    }
}
