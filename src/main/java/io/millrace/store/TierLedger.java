package io.millrace.store;

import io.millrace.cluster.TierMark;
import io.millrace.common.Invariants;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The leader's book of a partition's objects in one term. It decides what the next list is and what may be deleted; whoever owns it writes
 * the list to the store, then has the cluster take its {@link TierMark} in the place of the one before, and only then calls {@link #accept}.
 *
 * <p>Rules that keep every record somewhere:
 *
 * <ol>
 *   <li>A name is used once. A write whose outcome is not known counts as not done, and the next has another name.
 *   <li>A list counts when its mark is part of the cluster's metadata, which only the leader of the present term can bring about.
 *   <li>Nothing is deleted, in files or in the store, but by a list that counts.
 *   <li>No object is deleted before a list counts that this book has written, and written last: the last name in the store may be that
 *       of a list which never came to count, and must not name what is gone.
 * </ol>
 */
public final class TierLedger {
    private final int leaderEpoch;
    private Optional<TierMark> mark;
    private Manifest manifest;

    /** What was deleted since the list was written, or never came to be deleted again. */
    private final Set<String> gone = new HashSet<>();

    /** Sequence of the last list that this book has written, whatever became of it; 0 before the first. */
    private long lastSequence;

    /** A list that is not written yet, and the mark that it would have. Immutable. */
    public record Draft(Manifest manifest, TierMark mark) {
        public String name() {
            return ObjectNames.manifest(mark);
        }
    }

    /** Opens the book of a term with the list that counts, which the mark names. */
    public TierLedger(int leaderEpoch, Optional<TierMark> mark, Manifest manifest) {
        this.leaderEpoch = leaderEpoch;
        this.mark = mark;
        this.manifest = manifest;
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    public Optional<TierMark> mark() {
        return mark;
    }

    public Manifest manifest() {
        return manifest;
    }

    /** Whether a mark speaks of the list that is open here; its start may have moved since. */
    public boolean isAbout(Optional<TierMark> now) {
        return now.map(ObjectNames::manifest).equals(mark.map(ObjectNames::manifest));
    }

    /** Goes on with another list, which counts by now although nobody said so. */
    public void reopen(Optional<TierMark> now, Manifest counting) {
        mark = now;
        manifest = counting;
        gone.retainAll(new HashSet<>(manifest.removed()));
    }

    /** Takes a mark that speaks of the same list. */
    public void adopt(Optional<TierMark> now) {
        Invariants.check(isAbout(now), "a different manifest is now current: %s", now);
        mark = now;
    }

    /**
     * The next list.
     *
     * @param copied objects that are in the store and continue what there is
     * @param startOffset what lies before it is not wanted any more
     * @param lastEpoch leader epoch of the last record in {@code copied}, or of the list before
     * @param nowMs makes the sequence grow over restarts of a node that leads on in the same term
     */
    public Draft next(List<StoredSegment> copied, long startOffset, int lastEpoch, long nowMs, long random) {
        List<StoredSegment> segments = new ArrayList<>();
        List<String> removed = new ArrayList<>(manifest.removed());
        removed.removeAll(gone);
        mark.map(ObjectNames::manifest).ifPresent(removed::add);
        for (StoredSegment segment : manifest.segments()) {
            if (segment.endOffset() > startOffset) {
                segments.add(segment);
            } else {
                removed.add(ObjectNames.segment(segment));
            }
        }
        long endOffset = mark.map(TierMark::endOffset).orElse(startOffset);
        for (StoredSegment segment : copied) {
            boolean continues = segment.baseOffset() == endOffset
                    || (segment.baseOffset() > endOffset && segment.baseOffset() <= startOffset);
            Invariants.check(
                    continues || segments.isEmpty(),
                    "a segment starts at offset %d, after the manifest's end offset %d",
                    segment.baseOffset(),
                    endOffset);
            segments.add(segment);
            endOffset = segment.endOffset();
        }
        lastSequence =
                Math.max(Math.max(lastSequence, mark.map(TierMark::sequence).orElse(0L)) + 1, nowMs);
        Manifest next = new Manifest(segments, removed);
        return new Draft(
                next,
                new TierMark(
                        leaderEpoch,
                        lastSequence,
                        random,
                        startOffset,
                        Math.max(endOffset, mark.map(TierMark::endOffset).orElse(0L)),
                        lastEpoch,
                        next.sizeBytes(),
                        segments.size()));
    }

    /** A list counts from now on. */
    public void accept(Draft draft) {
        mark = Optional.of(draft.mark());
        manifest = draft.manifest();
        gone.retainAll(new HashSet<>(manifest.removed()));
    }

    /** Whether no list in the store has a later name than the one that counts. */
    private boolean newestCounts() {
        return lastSequence > 0
                && mark.filter(now -> now.term() == leaderEpoch && now.sequence() == lastSequence)
                        .isPresent();
    }

    /** Whether there is something to delete that must wait for another list. */
    public boolean wantsNewList() {
        return !newestCounts() && manifest.removed().stream().anyMatch(name -> !gone.contains(name));
    }

    /** Whether nothing that the list speaks of is in the store any more. */
    public boolean isOver() {
        return newestCounts() && manifest.segments().isEmpty() && gone.containsAll(manifest.removed());
    }

    /** Names in the partition's folder that may be deleted now. */
    public List<String> deletable() {
        return newestCounts()
                ? manifest.removed().stream()
                        .filter(name -> !gone.contains(name))
                        .toList()
                : List.of();
    }

    /**
     * Which objects of the partition's folder were left behind, so that they may be deleted: no list that counts names them, and none ever
     * will. That holds for what earlier leaders wrote, and for what this one wrote so long ago that nothing of it can be under way.
     *
     * @param old whether all of them were written so long ago
     */
    public List<String> orphans(Collection<String> names, boolean old) {
        if (!newestCounts()) {
            return List.of();
        }
        Set<String> named = new HashSet<>(manifest.removed()); // They go by themselves.
        manifest.segments().forEach(segment -> named.add(ObjectNames.segment(segment)));
        mark.map(ObjectNames::manifest).ifPresent(named::add);
        return names.stream()
                .filter(name -> !named.contains(name))
                .filter(name -> {
                    int term = ObjectNames.termOf(name);
                    return term >= 0 && (term < leaderEpoch || (old && term == leaderEpoch));
                })
                .toList();
    }

    /** An object was deleted. */
    public void deleted(String name) {
        gone.add(name);
    }
}
