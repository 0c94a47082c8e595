package io.millrace.common;

/**
 * Detects a stall by sampling a progress value at fixed intervals. It counts samples rather than elapsed time, so a
 * pause of the whole process is not reported as a stall. Confined to one thread.
 */
public final class StallCounter {
    private long lastProgress;
    private int stalledSamples;

    /** Records a sample and returns the number of consecutive samples, including this one, that showed no progress. */
    public int sample(long progress) {
        stalledSamples = progress == lastProgress ? stalledSamples + 1 : 0;
        lastProgress = progress;
        return stalledSamples;
    }
}
