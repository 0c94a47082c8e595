package io.millrace.metadata.quorum;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;

/** What happens in a simulation, in order and from one seed. Confined to one test. */
final class SimulatedTime {
    final Random random;
    /** Whether nothing goes wrong any more. */
    boolean calm;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::number));
    private long number;
    private long nowMs;

    private record Event(long atMs, long number, Runnable action) {}

    SimulatedTime(long seed) {
        this.random = new Random(seed);
    }

    long nowMs() {
        return nowMs;
    }

    void after(long delayMs, Runnable action) {
        events.add(new Event(nowMs + delayMs, number++, action));
    }

    void run(long forMs) {
        long endMs = nowMs + forMs;
        while (!events.isEmpty() && events.peek().atMs() <= endMs) {
            Event event = events.remove();
            nowMs = event.atMs();
            event.action().run();
        }
        nowMs = endMs;
    }

    boolean happens(double probability) {
        return !calm && random.nextDouble() < probability;
    }
}
