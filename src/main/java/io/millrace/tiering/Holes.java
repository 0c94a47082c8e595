package io.millrace.tiering;

import io.millrace.cluster.TierKey;
import io.millrace.common.Clock;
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
 * Records that are in the object store and cannot be read, because their objects are gone, damaged or refused; until they can be read again
 * or are over. Thread-safe: {@link HoleWatch} alone changes it, and anybody may ask.
 */
final class Holes {
    /** How long a store may hold up one object and no others until that counts as lasting. */
    private static final long PATIENCE_MS = 60_000;

    /** First pause before something is read as a whole again, only to see whether it is well. */
    private static final long AGAIN_MS = 9_000;

    private static final int MOST_DOUBLED = 5;

    private final Clock clock;
    private final Map<TierKey, NavigableMap<Long, Hole>> holes = new ConcurrentHashMap<>();

    /**
     * Offsets without records. Immutable.
     *
     * @param to exclusive
     * @param lasting whether readers are told, and do not wait
     * @param againMs when to look whether it is well
     */
    record Hole(
            HostedPartition hosted,
            long from,
            long to,
            String why,
            boolean lasting,
            long sinceMs,
            long againMs,
            int looks) {
        /** Whether nobody can ask for these records any more. */
        boolean isOver() {
            return hosted.snapshot().closed().isPresent()
                    || to <= hosted.firstOffset()
                    || hosted.tier().filter(mark -> mark.has(to - 1)).isEmpty();
        }
    }

    Holes(Clock clock) {
        this.clock = clock;
    }

    /** Takes what cannot be read; true when that is new and lasts. */
    boolean add(HostedPartition hosted, UnreadableRecords what) {
        long nowMs = clock.monotonicMs();
        NavigableMap<Long, Hole> there =
                holes.computeIfAbsent(TieredReads.keyOf(hosted), first -> new ConcurrentSkipListMap<>());
        Hole before = there.get(what.from());
        long sinceMs = before == null ? nowMs : before.sinceMs();
        boolean early = before != null && nowMs < before.againMs(); // Somebody else came across it.
        int looks = before == null ? 0 : early ? before.looks() : before.looks() + 1;
        long pauseMs = what.costly() ? AGAIN_MS << Math.min(looks, MOST_DOUBLED) : 0;
        long againMs = before != null && early ? before.againMs() : nowMs + pauseMs;
        Hole now = new Hole(
                hosted,
                what.from(),
                what.to(),
                what.sentence(),
                what.lasting() || nowMs - sinceMs >= PATIENCE_MS,
                sinceMs,
                againMs,
                looks);
        there.put(now.from(), now);
        there.subMap(now.from(), false, now.to(), false).clear();
        Map.Entry<Long, Hole> below = there.lowerEntry(now.from());
        if (below != null && below.getValue().to() > now.from()) {
            there.remove(below.getKey()); // What was known of more than this is out of date.
        }
        return now.lasting() && (before == null || !before.lasting());
    }

    /** The records at an offset could be read; returns what could not until now. */
    Optional<Hole> well(HostedPartition hosted, long offset) {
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

    /** All that is to be looked at again by now, the longest due first. */
    List<Hole> due(int most) {
        long nowMs = clock.monotonicMs();
        return holes.values().stream()
                .flatMap(there -> there.values().stream())
                .filter(hole -> hole.againMs() <= nowMs)
                .sorted(Comparator.comparingLong(Hole::againMs))
                .limit(most)
                .toList();
    }

    /** The lasting hole with an offset. */
    Optional<Hole> at(HostedPartition hosted, long offset) {
        return in(holes.get(TieredReads.keyOf(hosted)), offset).filter(Hole::lasting);
    }

    private static Optional<Hole> in(@Nullable NavigableMap<Long, Hole> there, long offset) {
        Map.Entry<Long, Hole> entry = there == null ? null : there.floorEntry(offset);
        return Optional.ofNullable(entry).map(Map.Entry::getValue).filter(hole -> hole.to() > offset);
    }

    /** Where records can be read again from an offset on: behind all holes in a row, or where the files begin. */
    long readableFrom(HostedPartition hosted, long offset) {
        long next = offset;
        for (Optional<Hole> hole = at(hosted, next); hole.isPresent(); hole = at(hosted, next)) {
            next = hole.get().to();
        }
        long local = hosted.log().logStartOffset();
        return local > offset ? Math.min(next, local) : next;
    }

    /** For a reader who wants an offset in a hole: how far he would not get. */
    String describe(Hole hole) {
        return describe(hole, readableFrom(hole.hosted(), hole.from()));
    }

    /** For the log, which has a line for each object. */
    String describeAlone(Hole hole) {
        return describe(hole, hole.to());
    }

    private String describe(Hole hole, long end) {
        return ("%s: offsets %d to %d in remote storage are unreadable. %s Restore the original object, or"
                        + " resume at offset %d.")
                .formatted(
                        hole.hosted().topicPartition(),
                        hole.from(),
                        end - 1,
                        hole.why(),
                        readableFrom(hole.hosted(), hole.from()));
    }

    /** Holes in a row as one, for each partition; without those whose records are on the disk as well. */
    List<HoleRun> runs() {
        List<HoleRun> runs = new ArrayList<>();
        for (NavigableMap<Long, Hole> there : holes.values()) {
            long done = -1;
            for (Hole hole : there.values()) {
                HostedPartition hosted = hole.hosted();
                long from = Math.max(hole.from(), hosted.firstOffset());
                if (from >= done
                        && hole.lasting()
                        && !hole.isOver()
                        && from < hosted.log().logStartOffset()) {
                    done = readableFrom(hosted, from);
                    runs.add(new HoleRun(hosted.topicPartition(), from, done, hole.why()));
                }
            }
        }
        runs.sort(Comparator.comparing(run -> run.partition().toString()));
        return runs;
    }
}
