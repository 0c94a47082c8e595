package io.millrace.common.concurrent;

/**
 * Keeps one task within the {@link BackgroundBudget}. The task works in steps of about {@link #stepBytes}, and calls this object after
 * each. Confined to the thread that created it.
 */
public interface Pacer {
    /** An acknowledgment can wait behind one step's writes, which take about 2 ms at 250 MB/s. */
    int STEP_BYTES = 512 << 10;

    /** The step while no client writes. The first one to write again waits for at most this much. */
    int IDLE_STEP_BYTES = 8 << 20;

    /** For work that a request is waiting for. */
    Pacer NONE = new Pacer() {
        @Override
        public void pause() {}

        @Override
        public void charge() {}

        @Override
        public int stepBytes() {
            return IDLE_STEP_BYTES;
        }
    };

    /** Charges the time since the last call, and waits until the budget allows the next step. */
    void pause();

    /** Charges the time without waiting, for a task that has fallen behind. Other tasks then wait longer. */
    void charge();

    /** Returns how much a task may write before it fsyncs, so that no large writeback builds up. */
    int stepBytes();
}
