package io.millrace.feature.mirror.runtime;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tracks the last moment up to which a mirror has every record of its source. Under constant load a mirror never reaches the current end
 * offset, so recent end offsets are kept with their times until it passes them. Written by one thread; {@link #completeAsOfMs} by any.
 */
final class TimeLag {
    private static final int MAX_SAMPLES = 32;

    private record Sample(long sourceEnd, long atMs) {}

    /** End offsets that the mirror has not reached, oldest first. */
    private final List<Sample> pending = new ArrayList<>();

    private volatile long completeAsOfMs;

    TimeLag(long nowMs) {
        completeAsOfMs = nowMs;
    }

    void observe(long sourceEnd, long localEnd, long nowMs) {
        if (pending.size() == MAX_SAMPLES) {
            pending.remove(closestToItsNeighbors());
        }
        pending.add(new Sample(sourceEnd, nowMs));
        while (!pending.isEmpty() && pending.get(0).sourceEnd() <= localEnd) {
            completeAsOfMs = pending.remove(0).atMs();
        }
    }

    /** Dropping this sample overstates the lag least. */
    private int closestToItsNeighbors() {
        return IntStream.range(1, pending.size() - 1)
                .boxed()
                .min(Comparator.comparingLong(index ->
                        pending.get(index + 1).atMs() - pending.get(index - 1).atMs()))
                .orElseThrow();
    }

    long completeAsOfMs() {
        return completeAsOfMs;
    }
}
