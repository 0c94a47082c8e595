package io.millrace.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A ring buffer of a broker's latest samples. Thread-safe for one writer and any number of readers because slots are
 * published individually; a reader that the writer overtakes misses the oldest sample.
 */
public final class SampleRing {
    private final AtomicReferenceArray<NodeSample> slots;
    private final long intervalMs;
    private volatile long written;

    public SampleRing(int capacity, long intervalMs) {
        this.slots = new AtomicReferenceArray<>(capacity);
        this.intervalMs = intervalMs;
    }

    public long intervalMs() {
        return intervalMs;
    }

    /** Adds a sample, overwriting the oldest one if the ring is full. */
    public void add(NodeSample sample) {
        long number = written;
        slots.set((int) (number % slots.length()), sample);
        written = number + 1;
    }

    public Optional<NodeSample> latest() {
        long end = written;
        return end == 0 ? Optional.empty() : Optional.of(slots.get((int) ((end - 1) % slots.length())));
    }

    /** Returns all samples, oldest first. */
    public List<NodeSample> all() {
        long end = written;
        List<NodeSample> found = new ArrayList<>();
        for (long number = Math.max(0, end - slots.length()); number < end; number++) {
            NodeSample sample = slots.get((int) (number % slots.length()));
            if (found.isEmpty() || sample.timeMs() > found.get(found.size() - 1).timeMs()) {
                found.add(sample);
            }
        }
        return found;
    }
}
