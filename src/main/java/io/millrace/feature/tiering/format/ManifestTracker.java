package io.millrace.feature.tiering.format;

import io.millrace.common.Invariants;
import io.millrace.metadata.RemoteLogRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The leader's record of a partition's remote objects during one leader epoch. It computes the next manifest and
 * decides what may be deleted. The owner uploads the manifest, commits its {@link RemoteLogRange} to the cluster metadata in
 * place of the previous one, and only then calls {@link #accept}.
 *
 * <p>These invariants prevent data loss:
 *
 * <ol>
 * <li>An object name is used once. A write with an unknown outcome is treated as failed, and the retry uses a new name.
 * <li>A manifest is committed when its {@code RemoteLogRange} is in the cluster metadata. Only the leader of the current
 *     epoch can commit one.
 * <li>Local and remote data is deleted only on the basis of a committed manifest.
 * <li>No object is deleted until the last manifest that this ledger wrote is committed. The newest manifest in the
 *     bucket may be one that was never committed, and it must not reference deleted objects.
 * </ol>
 */
public final class ManifestTracker {
    private final int leaderEpoch;
    private Optional<RemoteLogRange> remoteRange;
    private Manifest manifest;

    /** Removed objects that have been deleted since the manifest was written. */
    private final Set<String> gone = new HashSet<>();

    /** The sequence number of the last manifest that this ledger produced, committed or not; 0 before the first. */
    private long lastSequence;

    /** A manifest that is not uploaded yet, and the {@link RemoteLogRange} that would commit it. Immutable. */
    public record Draft(Manifest manifest, RemoteLogRange remoteRange) {
        public String name() {
            return ObjectNames.manifest(remoteRange);
        }
    }

    /** Opens the ledger of a leader epoch at the committed manifest, which {@code remoteRange} refers to. */
    public ManifestTracker(int leaderEpoch, Optional<RemoteLogRange> remoteRange, Manifest manifest) {
        this.leaderEpoch = leaderEpoch;
        this.remoteRange = remoteRange;
        this.manifest = manifest;
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    public Optional<RemoteLogRange> remoteRange() {
        return remoteRange;
    }

    public Manifest manifest() {
        return manifest;
    }

    /** Returns whether {@code now} refers to this ledger's manifest. Its start offset may have advanced. */
    public boolean refersTo(Optional<RemoteLogRange> now) {
        return now.map(ObjectNames::manifest).equals(remoteRange.map(ObjectNames::manifest));
    }

    /** Switches to another manifest, which was committed without this ledger being notified. */
    public void reopen(Optional<RemoteLogRange> now, Manifest counting) {
        remoteRange = now;
        manifest = counting;
        gone.retainAll(new HashSet<>(manifest.removed()));
    }

    /** Adopts a {@link RemoteLogRange} that refers to the same manifest. */
    public void adopt(Optional<RemoteLogRange> now) {
        Invariants.check(refersTo(now), "a different manifest is now current: %s", now);
        remoteRange = now;
    }

    /**
     * Builds the next manifest.
     *
     * @param copied newly uploaded segments that continue the remote log
     * @param startOffset the new log start offset
     * @param lastEpoch the leader epoch of the last record in {@code copied}, or that of the previous manifest
     * @param nowMs keeps the sequence number increasing if the broker restarts and remains leader in the same epoch
     */
    public Draft next(List<StoredSegment> copied, long startOffset, int lastEpoch, long nowMs, long random) {
        List<StoredSegment> segments = new ArrayList<>();
        List<String> removed = new ArrayList<>(manifest.removed());
        removed.removeAll(gone);
        remoteRange.map(ObjectNames::manifest).ifPresent(removed::add);
        for (StoredSegment segment : manifest.segments()) {
            if (segment.endOffset() > startOffset) {
                segments.add(segment);
            } else {
                removed.add(ObjectNames.segment(segment));
            }
        }
        long endOffset = remoteRange.map(RemoteLogRange::endOffset).orElse(startOffset);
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
        lastSequence = Math.max(
                Math.max(lastSequence, remoteRange.map(RemoteLogRange::sequence).orElse(0L)) + 1, nowMs);
        Manifest next = new Manifest(segments, removed);
        return new Draft(
                next,
                new RemoteLogRange(
                        leaderEpoch,
                        lastSequence,
                        random,
                        startOffset,
                        Math.max(
                                endOffset,
                                remoteRange.map(RemoteLogRange::endOffset).orElse(0L)),
                        lastEpoch,
                        next.sizeBytes(),
                        segments.size()));
    }

    /** Records that the manifest was committed. */
    public void accept(Draft draft) {
        remoteRange = Optional.of(draft.remoteRange());
        manifest = draft.manifest();
        gone.retainAll(new HashSet<>(manifest.removed()));
    }

    /** Returns whether the committed manifest is the newest one in the bucket. */
    private boolean isNewestCommitted() {
        return lastSequence > 0
                && remoteRange
                        .filter(now -> now.leaderEpoch() == leaderEpoch && now.sequence() == lastSequence)
                        .isPresent();
    }

    /** Returns whether pending deletions are blocked until a new manifest is committed. */
    public boolean needsNewManifest() {
        return !isNewestCommitted() && manifest.removed().stream().anyMatch(name -> !gone.contains(name));
    }

    /** Returns whether all objects that the manifest references have been deleted. */
    public boolean isFullyDeleted() {
        return isNewestCommitted() && manifest.segments().isEmpty() && gone.containsAll(manifest.removed());
    }

    /** Returns the objects that may be deleted now, relative to the partition's prefix. */
    public List<String> deletable() {
        return isNewestCommitted()
                ? manifest.removed().stream()
                        .filter(name -> !gone.contains(name))
                        .toList()
                : List.of();
    }

    /**
     * Returns the orphans among the given objects: those that no committed manifest references or ever will. An
     * unreferenced object qualifies if an earlier leader wrote it, or if this leader wrote it so long ago that no
     * request for it can be in flight.
     *
     * @param old whether all the given objects are that old
     */
    public List<String> orphans(Collection<String> names, boolean old) {
        if (!isNewestCommitted()) {
            return List.of();
        }
        Set<String> named = new HashSet<>(manifest.removed()); // These are deleted by the normal path.
        manifest.segments().forEach(segment -> named.add(ObjectNames.segment(segment)));
        remoteRange.map(ObjectNames::manifest).ifPresent(named::add);
        return names.stream()
                .filter(name -> !named.contains(name))
                .filter(name -> {
                    int term = ObjectNames.leaderEpochOf(name);
                    return term >= 0 && (term < leaderEpoch || (old && term == leaderEpoch));
                })
                .toList();
    }

    /** Records that an object was deleted. */
    public void deleted(String name) {
        gone.add(name);
    }
}
