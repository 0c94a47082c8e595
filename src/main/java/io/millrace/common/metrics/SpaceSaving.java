package io.millrace.common.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the most frequent items of a stream in bounded memory, using the Space-Saving sketch of Metwally, Agrawal and
 * El Abbadi. A new item replaces the one with the smallest count and inherits that count, which becomes its error
 * bound. Not thread-safe.
 *
 * <p>Invariants: a count never underestimates, and overestimates by at most {@link Counted#error}. Every item whose
 * share of the stream exceeds 1/{@code capacity} is in the sketch.
 *
 * @param <T> the item type; equal items are counted together
 */
public final class SpaceSaving<T> {
    private final Map<T, Slot<T>> slots = new HashMap<>();
    /** A min-heap ordered by count. */
    private final List<Slot<T>> heap = new ArrayList<>();

    private final int capacity;

    public SpaceSaving(int capacity) {
        this.capacity = capacity;
    }

    private static final class Slot<T> {
        private T item;
        private long count;
        private long error;
        private int index;

        private Slot(T item, int index) {
            this.item = item;
            this.index = index;
        }
    }

    /**
     * An item and its estimated count. Immutable.
     *
     * @param error the maximum overestimate
     */
    public record Counted<T>(T item, long count, long error) {}

    /** Counts one occurrence of an item. */
    public void add(T thing) {
        Slot<T> place = slots.get(thing);
        if (place == null) {
            place = heap.size() < capacity ? addSlot(thing) : replaceSmallest(thing);
            slots.put(thing, place);
        }
        place.count++;
        siftDown(place);
    }

    private Slot<T> addSlot(T thing) {
        Slot<T> place = new Slot<>(thing, heap.size());
        heap.add(place);
        siftUp(place);
        return place;
    }

    private Slot<T> replaceSmallest(T thing) {
        Slot<T> smallest = heap.get(0);
        slots.remove(smallest.item);
        smallest.item = thing;
        smallest.error = smallest.count;
        return smallest;
    }

    /** A new slot has count 0, so it belongs at the root. */
    private void siftUp(Slot<T> place) {
        while (place.index > 0) {
            Slot<T> parent = heap.get((place.index - 1) / 2);
            if (parent.count <= place.count) {
                return;
            }
            swap(place, parent);
        }
    }

    private void siftDown(Slot<T> place) {
        Slot<T> smaller = smallerChild(place);
        while (smaller != null && smaller.count < place.count) {
            swap(place, smaller);
            smaller = smallerChild(place);
        }
    }

    private @Nullable Slot<T> smallerChild(Slot<T> place) {
        int left = 2 * place.index + 1;
        if (left >= heap.size()) {
            return null;
        }
        boolean leftOnly = left + 1 == heap.size();
        return leftOnly || heap.get(left).count <= heap.get(left + 1).count ? heap.get(left) : heap.get(left + 1);
    }

    private void swap(Slot<T> one, Slot<T> other) {
        int index = one.index;
        one.index = other.index;
        other.index = index;
        heap.set(one.index, one);
        heap.set(other.index, other);
    }

    /** Returns the most frequent items in descending order of count. */
    public List<Counted<T>> top(int limit) {
        return heap.stream()
                .sorted(Comparator.comparingLong((Slot<T> place) -> place.count).reversed())
                .limit(limit)
                .map(place -> new Counted<>(place.item, place.count, place.error))
                .toList();
    }
}
