package io.millrace.feature.tiering.runtime;

import io.millrace.common.Backoff;
import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.partition.HostedPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The offset ranges in remote storage that are unreadable because their objects are missing, corrupt or access is
 * denied. A range is tracked until it becomes readable or is deleted. Thread-safe: only {@link UnreadableRangeMonitor} writes, and
 * any thread may read.
 */
final class UnreadableRanges {
    /** How long a transient failure of a single object may last before it counts as persistent. */
    private static final long PERSISTENT_AFTER_MS = 60_000;

    /** The backoff before a recovery check that requires a full download. */
    private static final Backoff RECHECK_BACKOFF = new Backoff(9_000, 288_000);

    private final Clock clock;
    private final Map<PartitionId, NavigableMap<Long, Hole>> holes = new ConcurrentHashMap<>();

    /**
     * An unreadable offset range. Immutable.
     *
     * @param to the end offset, exclusive
     * @param lost whether the object is known to be missing or corrupt
     * @param persistent whether readers get an error instead of waiting
     * @param nextCheckMs the time of the next recovery check
     */
    record Hole(
            HostedPartition hosted,
            long from,
            long to,
            String reason,
            boolean lost,
            boolean persistent,
            long sinceMs,
            long nextCheckMs,
            int checks) {
        /** Returns whether these records can no longer be fetched anyway. */
        boolean isObsolete() {
            return hosted.snapshot().clientError().isPresent()
                    || to <= hosted.firstOffset()
                    || hosted.remoteRange()
                            .filter(mark -> mark.contains(to - 1))
                            .isEmpty();
        }
    }

    UnreadableRanges(Clock clock) {
        this.clock = clock;
    }

    /** Records an unreadable range. Returns true if it has just become persistent. */
    boolean add(HostedPartition hosted, UnreadableRecordsException what) {
        long nowMs = clock.monotonicMs();
        NavigableMap<Long, Hole> there =
                holes.computeIfAbsent(TieredReads.keyOf(hosted), first -> new ConcurrentSkipListMap<>());
        Hole before = there.get(what.from());
        long sinceMs = before == null ? nowMs : before.sinceMs();
        boolean early = before != null && nowMs < before.nextCheckMs(); // Another reader hit the same range.
        int looks = before == null ? 0 : early ? before.checks() : before.checks() + 1;
        long pauseMs = what.costly() ? RECHECK_BACKOFF.delayMs(looks + 1) : 0;
        long againMs = before != null && early ? before.nextCheckMs() : nowMs + pauseMs;
        Hole now = new Hole(
                hosted,
                what.from(),
                what.to(),
                what.description(),
                what.permanent(),
                what.permanent() || nowMs - sinceMs >= PERSISTENT_AFTER_MS,
                sinceMs,
                againMs,
                looks);
        there.put(now.from(), now);
        there.subMap(now.from(), false, now.to(), false).clear();
        Map.Entry<Long, Hole> below = there.lowerEntry(now.from());
        if (below != null && below.getValue().to() > now.from()) {
            there.remove(below.getKey()); // The wider range recorded earlier is stale.
        }
        return now.persistent() && (before == null || !before.persistent());
    }

    /** Records that the offset was read successfully. Removes and returns the range that contained it, if any. */
    Optional<Hole> recordSuccess(HostedPartition hosted, long offset) {
        NavigableMap<Long, Hole> there = holes.get(TieredReads.keyOf(hosted));
        Optional<Hole> hole = in(there, offset);
        hole.ifPresent(this::remove);
        return hole;
    }

    void remove(Hole hole) {
        holes.computeIfPresent(TieredReads.keyOf(hole.hosted()), (key, there) -> {
            there.remove(hole.from(), hole);
            return there.isEmpty() ? null : there;
        });
    }

    /** Returns the ranges that are due for a recovery check, most overdue first. */
    List<Hole> due(int most) {
        long nowMs = clock.monotonicMs();
        return holes.values().stream()
                .flatMap(there -> there.values().stream())
                .filter(hole -> hole.nextCheckMs() <= nowMs)
                .sorted(Comparator.comparingLong(Hole::nextCheckMs))
                .limit(most)
                .toList();
    }

    /** Returns the persistently unreadable range that contains the offset. */
    Optional<Hole> at(HostedPartition hosted, long offset) {
        return in(holes.get(TieredReads.keyOf(hosted)), offset).filter(Hole::persistent);
    }

    private static Optional<Hole> in(@Nullable NavigableMap<Long, Hole> there, long offset) {
        Map.Entry<Long, Hole> entry = there == null ? null : there.floorEntry(offset);
        return Optional.ofNullable(entry).map(Map.Entry::getValue).filter(hole -> hole.to() > offset);
    }

    /**
     * Returns the first readable offset at or after the given one: the end of all adjacent unreadable ranges, or the
     * local log start offset. A gap of lost records never extends over records that may be intact.
     */
    long readableFrom(HostedPartition hosted, long offset) {
        long next = offset;
        boolean lost = at(hosted, offset).filter(Hole::lost).isPresent();
        for (Optional<Hole> hole = at(hosted, next);
                hole.isPresent() && hole.get().lost() == lost;
                hole = at(hosted, next)) {
            next = hole.get().to();
        }
        long local = hosted.log().logStartOffset();
        return local > offset ? Math.min(next, local) : next;
    }

    /** Describes the range for a reader, including the unreadable ranges directly after it. */
    String describe(Hole hole) {
        return describe(hole, readableFrom(hole.hosted(), hole.from()));
    }

    /** Describes only this range, for the broker log, which has one line per object. */
    String describeAlone(Hole hole) {
        return describe(hole, hole.to());
    }

    private String describe(Hole hole, long end) {
        String remedy = hole.lost()
                ? "Restore the original object, or resume at offset " + readableFrom(hole.hosted(), hole.from()) + "."
                : UnreadableRange.NOT_LOST;
        return "%s: offsets %s to %s in remote storage are unreadable. %s %s"
                .formatted(hole.hosted().topicPartition(), hole.from(), end - 1, hole.reason(), remedy);
    }

    /** Returns the unreadable ranges with adjacent ones merged, excluding those that are also on local disk. */
    List<UnreadableRange> runs() {
        List<UnreadableRange> runs = new ArrayList<>();
        for (NavigableMap<Long, Hole> there : holes.values()) {
            long done = -1;
            for (Hole hole : there.values()) {
                HostedPartition hosted = hole.hosted();
                long from = Math.max(hole.from(), hosted.firstOffset());
                if (from >= done
                        && hole.persistent()
                        && !hole.isObsolete()
                        && from < hosted.log().logStartOffset()) {
                    done = readableFrom(hosted, from);
                    runs.add(new UnreadableRange(hosted.topicPartition(), from, done, hole.reason(), hole.lost()));
                }
            }
        }
        runs.sort(Comparator.comparing(run -> run.partition().toString()));
        return runs;
    }
}
