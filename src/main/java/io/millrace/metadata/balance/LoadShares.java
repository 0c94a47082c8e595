package io.millrace.metadata.balance;

import java.util.Arrays;

/**
 * The average share that each partition of one topic has in the cluster's load. Not thread-safe.
 *
 * <p>A share is averaged over a whole window, normally a day, so that neither noise nor a daily cycle looks like an
 * imbalance. It is the plain mean of the last two half windows, because an exponential average would still follow the
 * cycle a little. So that a partition that becomes hot is not noticed a day late, the average restarts when the samples
 * have stayed above four times or below a quarter of it for twice the persistence time. Topics that peak at different hours differ by less.
 */
final class LoadShares {
    private static final float JUMP_FACTOR = 4;

    private static final int SAMPLE = 0;
    private static final int AVERAGE = 1;
    private static final int AVERAGED_MS = 2;
    private static final int JUMP_AVERAGE = 3;
    private static final int JUMP_MS = 4;
    private static final int HALF = 5;
    private static final int HALF_MS = 6;
    private static final int PREVIOUS_HALF = 7;
    private static final int FIELDS = 8;

    /** Marks a sample that the last update has not received, or has folded into the existing average. */
    private static final float NONE = -1;

    /** Marks a sample with which the last update has restarted the average. */
    private static final float RESTARTED = -2;

    private float[] cells = new float[0];

    /** Starts a round of samples. */
    void clearSamples(int partitions) {
        if (cells.length < partitions * FIELDS) {
            cells = Arrays.copyOf(cells, partitions * FIELDS);
        }
        for (int at = 0; at < cells.length; at += FIELDS) {
            cells[at + SAMPLE] = NONE;
        }
    }

    void sample(int partition, long bytesPerSecond) {
        cells[partition * FIELDS + SAMPLE] = (float) bytesPerSecond;
    }

    double share(int partition) {
        return cells[partition * FIELDS + AVERAGE];
    }

    /** Folds the samples into the averages, and returns the sum of the shares whose average has restarted. */
    double update(double totalBytesPerSecond, long elapsedMs, BalanceSettings settings) {
        double restarted = 0;
        for (int at = 0; at < cells.length; at += FIELDS) {
            if (cells[at + SAMPLE] >= 0) {
                boolean restart = update(at, (float) (cells[at + SAMPLE] / totalBytesPerSecond), elapsedMs, settings);
                cells[at + SAMPLE] = restart ? RESTARTED : NONE;
                restarted += restart ? cells[at + AVERAGE] : 0;
            }
        }
        return restarted;
    }

    private boolean update(int at, float share, long elapsedMs, BalanceSettings settings) {
        float stepMs = (float) elapsedMs;
        float average = cells[at + AVERAGE];
        if (cells[at + AVERAGED_MS] == 0) {
            return restart(at, share, stepMs);
        }
        float halfWindowMs = (float) settings.loadWindowMs() / 2;
        boolean jumped = share > average * JUMP_FACTOR || share < average / JUMP_FACTOR;
        boolean sameDirection = (share > average) == (cells[at + JUMP_AVERAGE] > average);
        if (cells[at + JUMP_MS] > 0 && !(jumped && sameDirection)) {
            // It was only a burst. Its samples were held back, so that nothing moves because of half a jump.
            accumulate(at, cells[at + JUMP_AVERAGE], cells[at + JUMP_MS], halfWindowMs);
            cells[at + JUMP_MS] = 0;
        }
        if (!jumped) {
            accumulate(at, share, stepMs, halfWindowMs);
            return false;
        }
        cells[at + JUMP_MS] += stepMs;
        cells[at + JUMP_AVERAGE] += (share - cells[at + JUMP_AVERAGE]) * (stepMs / cells[at + JUMP_MS]);
        return cells[at + JUMP_MS] >= 2f * settings.persistMs()
                && restart(at, cells[at + JUMP_AVERAGE], cells[at + JUMP_MS]);
    }

    private void accumulate(int at, float share, float stepMs, float halfWindowMs) {
        float halfMs = cells[at + HALF_MS] + stepMs;
        float half = cells[at + HALF] + (share - cells[at + HALF]) * (stepMs / halfMs);
        float previous = cells[at + PREVIOUS_HALF];
        boolean growing = cells[at + AVERAGED_MS] < 2 * halfWindowMs;
        if (growing) {
            cells[at + AVERAGED_MS] += stepMs;
            cells[at + AVERAGE] += (share - cells[at + AVERAGE]) * (stepMs / cells[at + AVERAGED_MS]);
        }
        boolean complete = halfMs >= halfWindowMs;
        if (complete && !growing) {
            cells[at + AVERAGE] = (previous + half) / 2;
        }
        cells[at + PREVIOUS_HALF] = complete ? half : previous;
        cells[at + HALF] = half;
        cells[at + HALF_MS] = complete ? 0 : halfMs;
    }

    private boolean restart(int at, float share, float averagedMs) {
        cells[at + AVERAGE] = share;
        cells[at + AVERAGED_MS] = averagedMs;
        cells[at + HALF] = share;
        cells[at + PREVIOUS_HALF] = share;
        cells[at + HALF_MS] = averagedMs;
        cells[at + JUMP_MS] = 0;
        return true;
    }

    /** Multiplies the averages that the last update has not restarted, and returns their sum. */
    double scaleContinued(double factor) {
        double sum = 0;
        for (int at = 0; at < cells.length; at += FIELDS) {
            if (cells[at + SAMPLE] != RESTARTED) {
                cells[at + AVERAGE] *= (float) factor;
                cells[at + HALF] *= (float) factor;
                cells[at + PREVIOUS_HALF] *= (float) factor;
                sum += cells[at + AVERAGE];
            }
        }
        return sum;
    }
}
