package io.millrace.common;

/**
 * Lets long work that nobody is waiting for at this moment give way to whatever else wants its processor. The system would let it go on for
 * some milliseconds, and an acknowledgement needs several threads one after the other; Java has no priorities on Linux. Where nobody else
 * wants the processor, this costs a system call. Confined to the thread that works.
 */
public final class Courtesy {
    /** A tenth of a millisecond of copying or summing up, or so. */
    public static final int STEP_BYTES = 128 << 10;

    private long sinceBytes;

    /** So many more bytes are done. */
    @SuppressWarnings("ThreadPriorityCheck") // Nothing depends on it but how soon others run.
    public void after(int bytes) {
        sinceBytes += bytes;
        if (sinceBytes >= STEP_BYTES) {
            sinceBytes = 0;
            Thread.yield();
        }
    }
}
