package io.millrace.fault.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A figure of a process, sampled under a steady load: memory, files, a journal. It may go up and down as much as it likes; what rises from
 * each part of the time to the next, even where it is lowest, goes on growing. Confined to one thread.
 */
public final class Growth {
    private static final int PARTS = 6;

    /** The first parts, in which caches fill and code is compiled. */
    private static final int WARM = 2;

    private static final int LEAST_SAMPLES = 2 * PARTS;

    private final String name;
    private final double least;
    private final List<Double> samples = new ArrayList<>();

    /** @param least by which it has to grow in the time that counts to be worth a word */
    public Growth(String name, double least) {
        this.name = name;
        this.least = least;
    }

    public void add(double sample) {
        samples.add(sample);
    }

    /** Whether there are enough samples for a verdict. */
    public boolean hasEnoughSamples() {
        return samples.size() >= LEAST_SAMPLES;
    }

    /** Whether it goes on growing. */
    public boolean goesOn() {
        double[] lows = lows();
        if (lows.length == 0 || lows[PARTS - 1] - lows[WARM] < least) {
            return false;
        }
        for (int part = WARM + 1; part < PARTS; part++) {
            if (lows[part] <= lows[part - 1]) {
                return false;
            }
        }
        return true;
    }

    private double[] lows() {
        if (!hasEnoughSamples()) {
            return new double[0];
        }
        double[] lows = new double[PARTS];
        for (int part = 0; part < PARTS; part++) {
            lows[part] = samples.subList(samples.size() * part / PARTS, samples.size() * (part + 1) / PARTS).stream()
                    .mapToDouble(Double::doubleValue)
                    .min()
                    .orElseThrow();
        }
        return lows;
    }

    /** Its lowest values, part by part. */
    @Override
    public String toString() {
        return "%-36s %s"
                .formatted(
                        name,
                        String.join(
                                "  ",
                                Arrays.stream(lows())
                                        .mapToObj("%8.1f"::formatted)
                                        .toList()));
    }
}
