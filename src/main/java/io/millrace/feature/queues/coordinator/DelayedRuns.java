package io.millrace.feature.queues.coordinator;

import io.millrace.common.file.PagedSet;
import io.millrace.common.file.Pages;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The records of a share partition that were released with a delay, indexed by offset and by due time outside the heap, like the
 * pending records of a schedule topic. A run stays here after its delay has ended, with a due time of 0, until it is acquired.
 * Owned by one state machine.
 *
 * <p>Its owner marks these offsets as completed among its other runs, where they merge with their neighbors. The heap and the
 * snapshots therefore do not grow with the number of delays. Invariant: runs do not overlap.
 */
final class DelayedRuns {
    /** (last offset, due time, first offset, delivery count, range size) */
    private final PagedSet byOffset;

    /** (due time, last offset, number of records) */
    private final PagedSet byDue;

    private final Map<Integer, Long> countsByDeliveries = new TreeMap<>();
    private long count;
    private long dueCount;
    private boolean closed;

    DelayedRuns(Pages pages) {
        byOffset = new PagedSet(pages, 5);
        byDue = new PagedSet(pages, 3);
    }

    /** Sets the state of a range, which must be available now or later. */
    void put(long first, long last, Delivery delivery) {
        remove(first, last);
        long from = adjacent(first - 1, delivery).map(Run::first).orElse(first);
        long to = adjacent(last + 1, delivery).map(Run::last).orElse(last);
        remove(from, to);
        add(new Run<>(from, to, delivery));
    }

    private Optional<Run<Delivery>> adjacent(long offset, Delivery delivery) {
        return from(offset).filter(run -> run.first() <= offset && run.value().equals(delivery));
    }

    void remove(long first, long last) {
        Optional<Run<Delivery>> next = first <= last ? from(first) : Optional.empty();
        while (next.isPresent() && next.get().first() <= last) {
            Run<Delivery> run = next.get();
            byOffset.remove(run.last(), run.value().untilMs());
            byDue.remove(run.value().untilMs(), run.last());
            addToCounts(run.value(), -run.count());
            if (run.first() < first) {
                add(new Run<>(run.first(), first - 1, run.value()));
            }
            if (run.last() > last) {
                add(new Run<>(last + 1, run.last(), run.value()));
            }
            next = from(first);
        }
    }

    private void add(Run<Delivery> run) {
        if (closed) {
            return;
        }
        Delivery delivery = run.value();
        try {
            byOffset.add(run.last(), delivery.untilMs(), run.first(), delivery.count(), delivery.rangeSize());
            byDue.add(delivery.untilMs(), run.last(), run.count());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        addToCounts(delivery, run.count());
    }

    private void addToCounts(Delivery delivery, long records) {
        count += records;
        dueCount += delivery.isAvailable() ? records : 0;
        countsByDeliveries.merge(delivery.count(), records, (had, added) -> had + added == 0 ? null : had + added);
    }

    private static Run<Delivery> run(long[] entry) {
        return new Run<>(entry[2], entry[0], Delivery.released((int) entry[3], entry[1], entry[4]));
    }

    /** Returns the whole run that contains an offset, or else the next one. */
    Optional<Run<Delivery>> from(long offset) {
        return count == 0
                ? Optional.empty()
                : Optional.ofNullable(byOffset.ceiling(offset, 0)).map(DelayedRuns::run);
    }

    /** Returns the first offset from the given one on, or {@link Long#MAX_VALUE}. */
    long firstOffsetFrom(long offset) {
        return from(offset).map(run -> Math.max(offset, run.first())).orElse(Long.MAX_VALUE);
    }

    /** Returns at most {@code limit} runs that overlap a range, clipped to it, in order. */
    List<Run<Delivery>> within(long first, long last, int limit) {
        List<Run<Delivery>> found = new ArrayList<>();
        Iterator<long[]> entries = byOffset.from(first, 0);
        while (found.size() < limit && entries.hasNext()) {
            Run<Delivery> run = run(entries.next());
            if (Math.max(first, run.first()) > last) {
                break;
            }
            found.add(run.within(first, last));
        }
        return found;
    }

    /** Returns the owner's runs in a range, with the delayed runs in place of what marks them there. */
    <V> List<Run<V>> overlay(OffsetRuns<V> runs, long first, long last, Function<Delivery, V> convert) {
        List<Run<V>> others = runs.within(first, last);
        if (count == 0 || firstOffsetFrom(first) > last) {
            return others;
        }
        OffsetRuns<V> all = new OffsetRuns<>();
        others.forEach(run -> all.put(run.first(), run.last(), run.value()));
        within(first, last, Integer.MAX_VALUE)
                .forEach(run -> all.put(run.first(), run.last(), convert.apply(run.value())));
        return all.all();
    }

    /** Returns the lowest run whose delay has ended. */
    Optional<Run<Delivery>> firstDue() {
        return dueCount == 0 ? Optional.empty() : firstDueFrom(0);
    }

    /** Returns the run whose delay ends next. */
    Optional<Run<Delivery>> nextDue() {
        return count == dueCount ? Optional.empty() : firstDueFrom(1);
    }

    private Optional<Run<Delivery>> firstDueFrom(long dueMs) {
        return Optional.ofNullable(byDue.ceiling(dueMs, 0)).flatMap(entry -> from(entry[1]));
    }

    /** Returns the number of records that are due after a time. The cost grows with the number of the others. */
    long countDueAfter(long nowMs) {
        long later = count;
        Iterator<long[]> entries = byDue.from(0, 0);
        while (entries.hasNext()) {
            long[] entry = entries.next();
            if (entry[0] > nowMs) {
                break;
            }
            later -= entry[2];
        }
        return later;
    }

    /** Returns the number of records whose delay has ended. */
    long dueCount() {
        return dueCount;
    }

    /** Returns the number of records whose delay has not ended. */
    long delayedCount() {
        return count - dueCount;
    }

    /** Returns the number of records by delivery count. */
    Map<Integer, Long> countsByDeliveries() {
        return Collections.unmodifiableMap(countsByDeliveries);
    }

    /** Returns the number of runs. */
    long size() {
        return byOffset.size();
    }

    long heapBytes() {
        return byOffset.heapBytes() + byDue.heapBytes();
    }

    /** Releases the pages, and keeps nothing from now on. */
    void close() {
        closed = true;
        byOffset.clear();
        byDue.clear();
        countsByDeliveries.clear();
        count = 0;
        dueCount = 0;
    }
}
