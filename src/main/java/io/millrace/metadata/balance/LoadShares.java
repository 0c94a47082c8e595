package io.millrace.metadata.balance;

import java.util.Arrays;

/**
 * The average share that each partition of one topic has in the cluster's load. Not thread-safe.
 *
 * <p>A share is averaged over a whole window, normally a day, so that neither noise nor a daily cycle looks like an
 * imbalance. So that a partition that becomes hot is not noticed a day late, the average restarts when the samples
 * have stayed above twice or below half of it for a while.
 */
final class LoadShares {
    private static final float JUMP_FACTOR = 2;

    private static final int SAMPLE = 0;
    private static final int AVERAGE = 1;
    private static final int AVERAGED_MS = 2;
    private static final int JUMP_AVERAGE = 3;
    private static final int JUMP_MS = 4;
    private static final int FIELDS = 5;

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
        boolean jumped = share > average * JUMP_FACTOR || share < average / JUMP_FACTOR;
        if (!jumped || share > average != cells[at + JUMP_AVERAGE] > average) {
            cells[at + JUMP_MS] = 0;
        }
        if (jumped) {
            cells[at + JUMP_MS] += stepMs;
            cells[at + JUMP_AVERAGE] += (share - cells[at + JUMP_AVERAGE]) * (stepMs / cells[at + JUMP_MS]);
            if (cells[at + JUMP_MS] >= (float) settings.persistMs()) {
                return restart(at, cells[at + JUMP_AVERAGE], cells[at + JUMP_MS]);
            }
        }
        float averagedMs = Math.min(cells[at + AVERAGED_MS], (float) settings.loadWindowMs()) + stepMs;
        cells[at + AVERAGED_MS] = averagedMs;
        cells[at + AVERAGE] += (share - average) * (stepMs / averagedMs);
        return false;
    }

    private boolean restart(int at, float share, float averagedMs) {
        cells[at + AVERAGE] = share;
        cells[at + AVERAGED_MS] = averagedMs;
        cells[at + JUMP_MS] = 0;
        return true;
    }

    /** Multiplies the averages that the last update has not restarted, and returns their sum. */
    double scaleContinued(double factor) {
        double sum = 0;
        for (int at = 0; at < cells.length; at += FIELDS) {
            if (cells[at + SAMPLE] != RESTARTED) {
                cells[at + AVERAGE] *= (float) factor;
                sum += cells[at + AVERAGE];
            }
        }
        return sum;
    }
}
