package io.millrace.feature.search.query;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Merges the matches of all partitions, ordered by timestamp across partitions and by offset within each. A match is
 * emitted as soon as no lagging scan can still find an earlier one.
 *
 * <p>Owned by the search's event loop. Memory is bounded: when more than {@link #MAX_HELD_BYTES} are buffered, the
 * first match is emitted even if a slow partition might have an earlier one. {@link #makeRoom} avoids that at the cost of
 * scanning again.
 */
final class MatchMerge {
    static final int MAX_HELD_BYTES = 2 << 20;

    private final List<PartitionScan> scans;
    private final SearchOrder order;
    /** Scans with buffered matches, ordered by their first match. */
    private final PriorityQueue<PartitionScan> heads;
    /** Unfinished scans without buffered matches, which the merge waits for. */
    private final PriorityQueue<PartitionScan> searching;

    private long heldBytes;

    MatchMerge(List<? extends PartitionScan> scans, SearchOrder order) {
        this.scans = new ArrayList<>(scans);
        this.order = order;
        this.heads = new PriorityQueue<>(
                Comparator.comparingLong(this::headRank).thenComparingInt(PartitionScan::partition));
        this.searching = new PriorityQueue<>(
                Comparator.comparingLong(PartitionScan::frontier).thenComparingInt(PartitionScan::partition));
        this.scans.forEach(this::queue);
    }

    List<PartitionScan> scans() {
        return scans;
    }

    void add(PartitionScan scan) {
        scans.add(scan);
        queue(scan);
    }

    private long headRank(PartitionScan walk) {
        return order.rank(walk.matches.element().timestampMs());
    }

    private void queue(PartitionScan walk) {
        if (!walk.matches.isEmpty()) {
            heads.add(walk);
        } else if (!walk.done()) {
            searching.add(walk);
        }
    }

    /** Applies a change to a scan by removing it from its queue and reinserting it afterward. */
    void update(PartitionScan walk, Runnable change) {
        heads.remove(walk);
        searching.remove(walk);
        long before = held(walk);
        change.run();
        heldBytes += held(walk) - before;
        queue(walk);
    }

    private static long held(PartitionScan walk) {
        long bytes = 0;
        for (Match match : walk.matches) {
            bytes += match.heldBytes();
        }
        return bytes;
    }

    /** Limits each scan to its share of a full buffer, so that no match need be emitted early. Returns the scans that went back. */
    List<PartitionScan> makeRoom() {
        List<PartitionScan> rewound = new ArrayList<>();
        if (heldBytes > MAX_HELD_BYTES) {
            for (PartitionScan scan : List.copyOf(heads)) {
                long before = held(scan);
                if (scan.shrinkTo(
                        MAX_HELD_BYTES / scans.size())) { // Its first match stays, and so does its place in the queue.
                    heldBytes += held(scan) - before;
                    rewound.add(scan);
                }
            }
        }
        return rewound;
    }

    /** Removes and returns the next match, if it need not wait for other scans. */
    Optional<Match> next() {
        PartitionScan first = heads.peek();
        if (first == null) {
            return Optional.empty();
        }
        PartitionScan slowest = searching.peek();
        if (slowest != null && slowest.frontier() < headRank(first) && heldBytes <= MAX_HELD_BYTES) {
            return Optional.empty();
        }
        heads.remove();
        Match match = first.matches.remove();
        heldBytes -= match.heldBytes();
        queue(first);
        return Optional.of(match);
    }

    /** Returns the scans to read next, the furthest behind first. Empty if all are finished or have matches. */
    List<PartitionScan> toRead(int most) {
        List<PartitionScan> wanted = new ArrayList<>();
        while (wanted.size() < most && !searching.isEmpty()) {
            wanted.add(searching.remove());
        }
        searching.addAll(wanted);
        return wanted;
    }
}
