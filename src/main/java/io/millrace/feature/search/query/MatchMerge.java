package io.millrace.feature.search.query;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Merges the matches of all partitions, ordered by timestamp across partitions and by offset within each. A match is
 * emitted as soon as no lagging scan can still find an earlier one.
 *
 * <p>Owned by the search's event loop. Memory is bounded: beyond {@link #MAX_HELD_BYTES} and what {@link #growIfFull} adds, {@link #makeRoom} drops the matches that
 * are needed last, and their scans find them again.
 */
final class MatchMerge {
    static final int MAX_HELD_BYTES = 2 << 20;

    /** With less for each partition, a search spends most of its time on small reads. */
    private static final int WANTED_BYTES_PER_SCAN = 16 << 10;

    private static final int MAX_EXTRA_BYTES = 14 << 20;

    private final List<PartitionScan> scans;
    private final SearchOrder order;
    /** Scans with buffered matches, ordered by their first match. */
    private final PriorityQueue<PartitionScan> heads;
    /** Unfinished scans without buffered matches, which the merge waits for. */
    private final PriorityQueue<PartitionScan> searching;

    private long heldBytes;
    private long capacityBytes = MAX_HELD_BYTES;

    MatchMerge(List<? extends PartitionScan> scans, SearchOrder order) {
        this.scans = new ArrayList<>(scans);
        this.order = order;
        this.heads = new PriorityQueue<>(this::compareHeads);
        this.searching = new PriorityQueue<>(
                Comparator.comparingLong(PartitionScan::frontier).thenComparingInt(PartitionScan::partition));
        this.scans.forEach(scan -> scan.setQuota(MAX_HELD_BYTES / scans.size()));
        this.scans.forEach(this::queue);
    }

    List<PartitionScan> scans() {
        return scans;
    }

    void add(PartitionScan scan) {
        scans.add(scan);
        queue(scan);
    }

    /** Runs several times for each match, where a composed comparator is slow. */
    private int compareHeads(PartitionScan one, PartitionScan other) {
        int byRank = Long.compare(headRank(one), headRank(other));
        return byRank != 0 ? byRank : Integer.compare(one.partition(), other.partition());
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

    /** Enlarges a full buffer for many partitions, if the memory can be reserved. */
    void growIfFull(LongPredicate tryReserve) {
        long wantedBytes = Math.min(MAX_HELD_BYTES + MAX_EXTRA_BYTES, (long) WANTED_BYTES_PER_SCAN * scans.size());
        if (heldBytes > capacityBytes && wantedBytes > capacityBytes && tryReserve.test(wantedBytes - capacityBytes)) {
            capacityBytes = wantedBytes;
        }
    }

    /** Drops the latest matches of a full buffer, but never the first one. Returns the scans that went back. */
    Set<PartitionScan> makeRoom() {
        Set<PartitionScan> rewound = new HashSet<>();
        if (heldBytes <= capacityBytes) {
            return rewound;
        }
        PartitionScan first = heads.element();
        PriorityQueue<PartitionScan> tails =
                new PriorityQueue<>(Comparator.comparingLong(this::tailRank).reversed());
        tails.addAll(heads);
        while (heldBytes > capacityBytes && !tails.isEmpty()) {
            PartitionScan scan = tails.remove();
            if (scan.matches.size() > 1) {
                heldBytes -= scan.dropLast().heldBytes();
                tails.add(scan);
                rewound.add(scan);
            } else if (!scan.equals(first)) {
                update(scan, scan::dropLast);
                rewound.add(scan);
            }
        }
        return rewound;
    }

    private long tailRank(PartitionScan walk) {
        return order.rank(walk.matches.getLast().timestampMs());
    }

    /** Removes and returns the next match, if it need not wait for other scans. */
    Optional<Match> next() {
        PartitionScan first = heads.peek();
        if (first == null) {
            return Optional.empty();
        }
        PartitionScan slowest = searching.peek();
        if (slowest != null && slowest.frontier() < headRank(first)) {
            return Optional.empty();
        }
        heads.remove();
        Match match = first.takeFirst();
        heldBytes -= match.heldBytes();
        queue(first);
        return Optional.of(match);
    }

    /** Returns whether scans that already have matches can add more without filling the buffer. */
    boolean hasRoomAhead() {
        return heldBytes < capacityBytes / 2;
    }

    /**
     * Returns the scans to read next, the furthest behind first. Empty if all are finished or have matches.
     *
     * @param looksAhead whether scans with matches fill the remaining places
     */
    List<PartitionScan> toRead(int most, boolean looksAhead) {
        List<PartitionScan> wanted = new ArrayList<>();
        while (wanted.size() < most && !searching.isEmpty()) {
            wanted.add(searching.remove());
        }
        searching.addAll(wanted);
        if (looksAhead && !wanted.isEmpty()) {
            heads.stream()
                    .filter(scan -> !scan.done())
                    .limit(most - wanted.size())
                    .forEach(wanted::add);
            wanted.sort(Comparator.comparingLong(PartitionScan::frontier));
        }
        return wanted;
    }
}
