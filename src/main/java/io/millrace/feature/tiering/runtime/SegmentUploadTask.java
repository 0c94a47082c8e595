package io.millrace.feature.tiering.runtime;

import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.config.TopicConfig;
import io.millrace.feature.tiering.format.Manifest;
import io.millrace.feature.tiering.format.ManifestTracker;
import io.millrace.feature.tiering.format.ManifestTracker.Draft;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.format.StoredSegment;
import io.millrace.feature.tiering.s3.StoreSettings;
import io.millrace.log.RetentionHold;
import io.millrace.log.RetentionHold.OffsetRange;
import io.millrace.log.remote.UploadableSegment;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.controller.proposal.TierDecisions;
import io.millrace.metadata.controller.proposal.TierProposal;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's tiered storage task for one partition. It uploads closed segments, maintains the manifest, and triggers
 * the deletion of expired objects. Runs one round at a time.
 *
 * <p>Confined to the context of {@link TieringScheduler}. Failed work is retried in the next round.
 */
final class SegmentUploadTask {
    private static final Logger log = LoggerFactory.getLogger(SegmentUploadTask.class);

    /** The maximum number of segments added per manifest. */
    private static final int MAX_SEGMENTS_PER_ROUND = 8;

    private final HostedPartition hosted;
    private final PartitionId key;
    private final TieringContext tieringContext;
    private final SegmentDeletionTask deletions;

    private final RetentionHold remoteHold;

    private @Nullable ManifestTracker ledger;

    /**
     * Consecutive segments uploaded in this leader epoch that are not in a committed manifest yet. Keeping them avoids
     * a second upload when the metadata commit fails.
     */
    private final List<UploadedSegment> uploaded = new ArrayList<>();

    private record UploadedSegment(StoredSegment segment, int lastEpoch) {}

    SegmentUploadTask(HostedPartition hosted, TieringContext tieringContext) {
        this.hosted = hosted;
        this.key = new PartitionId(hosted.topicId(), hosted.topicPartition().partition());
        this.tieringContext = tieringContext;
        this.remoteHold = hosted.holds().newRemoteHold();
        this.deletions = new SegmentDeletionTask(hosted, tieringContext);
    }

    HostedPartition hosted() {
        return hosted;
    }

    /** Runs one round. The result is true if more segments may be ready for upload. */
    Future<Boolean> round() {
        PartitionSnapshot snapshot = hosted.snapshot();
        TopicConfig config = hosted.log().config();
        boolean wanted = config.tier().enabled()
                || (config.tier().deletesRemoteData() && hosted.remoteRange().isPresent());
        if (snapshot.clientError().isPresent() || !wanted) {
            ledger = null;
            return Future.succeededFuture(false);
        }
        return open(snapshot.leaderEpoch()).compose(book -> {
            long next = book.remoteRange()
                    .map(RemoteLogRange::endOffset)
                    .orElseGet(() -> hosted.log().logStartOffset());
            boolean ends = config.tier().deletesRemoteData() || isTieringReenabled(book);
            boolean copies = !ends && !config.tier().copyDisabled();
            List<UploadedSegment> begun = copies ? waiting(book, next) : new ArrayList<>();
            long from = begun.isEmpty()
                    ? next
                    : begun.get(begun.size() - 1).segment().endOffset();
            return due(config, uploadLimit(snapshot))
                    .compose(below -> copyFrom(book, from, below, copies ? MAX_SEGMENTS_PER_ROUND : 0, begun))
                    .compose(
                            copied -> commitManifest(book, config, copied).map(copied.size() == MAX_SEGMENTS_PER_ROUND))
                    .compose(more -> deletions.round(book, ends).map(more));
        });
    }

    /**
     * Detects that tiering was re-enabled before the old objects were deleted. The deletion finishes first, so that
     * uploads restart at the local log start offset.
     */
    private boolean isTieringReenabled(ManifestTracker book) {
        return book.remoteRange()
                .filter(mark -> mark.isTieringDisabled() && hosted.log().logStartOffset() < mark.endOffset())
                .isPresent();
    }

    /**
     * Returns the uploaded segments from offset {@code next} that only await a committed manifest. Forgets them if they
     * no longer continue the remote log.
     */
    private List<UploadedSegment> waiting(ManifestTracker book, long next) {
        boolean goesOn = !uploaded.isEmpty()
                && uploaded.get(0).segment().baseOffset() == next
                && uploaded.get(0).segment().leaderEpoch() == book.leaderEpoch();
        if (!goesOn) {
            uploaded.clear();
        }
        return new ArrayList<>(uploaded);
    }

    /** Returns the offset up to which the topic's config requires segments to be uploaded by now. */
    private Future<Long> due(TopicConfig config, long uploadLimit) {
        return config.tier().uploadsImmediately()
                ? Future.succeededFuture(uploadLimit)
                : tieringContext
                        .files()
                        .run(() -> Math.min(
                                uploadLimit,
                                hosted.log()
                                        .uploadableEndOffset(
                                                tieringContext.clock().nowMs())));
    }

    /**
     * Returns the upload limit: only records that survive both a leader election and a crash of this broker are
     * uploaded.
     */
    private long uploadLimit(PartitionSnapshot snapshot) {
        return Math.min(
                Math.min(
                        snapshot.lastStable().offset(), snapshot.highWatermark().offset()),
                hosted.log().flushedEnd().offset());
    }

    /** Returns the ledger for this leader epoch, positioned at the committed manifest. */
    private Future<ManifestTracker> open(int leaderEpoch) {
        Optional<RemoteLogRange> mark = hosted.remoteRange();
        ManifestTracker open = ledger;
        if (open != null && open.leaderEpoch() == leaderEpoch && open.refersTo(mark)) {
            open.adopt(mark);
            return Future.succeededFuture(open);
        }
        Future<Manifest> list = mark.isEmpty()
                ? Future.succeededFuture(Manifest.EMPTY)
                : tieringContext
                        .reads()
                        .manifest(hosted, mark.get())
                        // A lost manifest does not matter if its records are not needed. Their objects are deleted as
                        // orphans.
                        .recover(cause -> (mark.get().isEmpty()
                                                || hosted.log().config().tier().deletesRemoteData())
                                        && TieredReads.isPermanent(cause)
                                ? Future.succeededFuture(Manifest.EMPTY)
                                : Future.failedFuture(cause));
        return list.map(manifest -> {
            ManifestTracker book = open;
            if (book == null || book.leaderEpoch() != leaderEpoch) {
                book = new ManifestTracker(leaderEpoch, mark, manifest);
            } else {
                book.reopen(mark, manifest);
            }
            ledger = book;
            return book;
        });
    }

    // ---- uploads

    private Future<List<UploadedSegment>> copyFrom(
            ManifestTracker book, long from, long uploadLimit, int most, List<UploadedSegment> copied) {
        if (copied.size() >= most) {
            return Future.succeededFuture(copied);
        }
        return tieringContext
                .files()
                .run(() -> UploadableSegment.next(hosted.log(), from, uploadLimit, StoreSettings.PART_BYTES))
                .compose(next -> {
                    if (next.isEmpty() || leavesGap(next.get(), from)) {
                        return Future.succeededFuture(copied);
                    }
                    return upload(book, next.get()).compose(one -> {
                        copied.add(one);
                        uploaded.add(one);
                        return copyFrom(book, one.segment().endOffset(), uploadLimit, most, copied);
                    });
                })
                // Keep the partial result, so that those segments are not uploaded again.
                .recover(failed -> copied.isEmpty() ? Future.failedFuture(failed) : Future.succeededFuture(copied));
    }

    /**
     * Returns whether records are missing between the remote log and the local segments that DeleteRecords did not
     * remove. The round also ends if another leader has uploaded them in the meantime.
     */
    private boolean leavesGap(UploadableSegment next, long from) {
        Optional<RemoteLogRange> mark = hosted.remoteRange().filter(known -> !known.isEmpty());
        if (next.baseOffset() <= from
                || mark.isEmpty()
                || next.baseOffset() <= mark.get().startOffset()) {
            return false;
        }
        if (mark.get().endOffset() <= from) {
            log.error(
                    "{}: the remote log ends at offset {}, but the local segments start at offset {}. Uploads and"
                            + " deletions are suspended.",
                    hosted.topicPartition(),
                    from,
                    next.baseOffset());
        }
        tieringContext.close(next);
        return true;
    }

    private Future<UploadedSegment> upload(ManifestTracker book, UploadableSegment copy) {
        SegmentObject object = SegmentObject.of(
                copy, book.leaderEpoch(), tieringContext.random().nextLong());
        StoredSegment segment = object.segment();
        return tieringContext
                .traffic()
                .copies()
                .count(
                        segment.sizeBytes(),
                        tieringContext
                                .store()
                                .execute(store ->
                                        store.upload(tieringContext.store().key(key, segment), object.body())))
                .onComplete(done -> tieringContext.close(copy))
                .map(done -> new UploadedSegment(segment, copy.lastEpoch()));
    }

    // ---- manifest

    /** Writes a new manifest if anything changed, and commits it to the cluster metadata. */
    private Future<Void> commitManifest(ManifestTracker book, TopicConfig config, List<UploadedSegment> copied) {
        if (book.remoteRange().isEmpty() && copied.isEmpty()) {
            return Future.succeededFuture();
        }
        List<StoredSegment> added =
                copied.stream().map(UploadedSegment::segment).toList();
        List<StoredSegment> all = new ArrayList<>(book.manifest().segments());
        all.addAll(added);
        long end = all.isEmpty() ? 0 : all.get(all.size() - 1).endOffset();
        long first = added.isEmpty() ? 0 : added.get(0).baseOffset();
        long before = Math.max(
                book.remoteRange().map(RemoteLogRange::startOffset).orElse(first),
                book.manifest().segments().isEmpty() ? first : 0);
        long start = config.tier().enabled()
                ? held(
                        all,
                        before,
                        RemoteRetention.startOffset(
                                all,
                                before,
                                hosted.log().bytesFrom(end),
                                config,
                                tieringContext.clock().nowMs()))
                : Math.max(
                        before,
                        book.remoteRange().map(RemoteLogRange::endOffset).orElse(end));
        boolean dropped = all.isEmpty() ? start > before : all.get(0).endOffset() <= start;
        boolean due = book.needsNewManifest() && deletions.isAnyDue(book);
        if (added.isEmpty() && !dropped && !due) {
            return Future.succeededFuture();
        }
        int lastEpoch = copied.isEmpty()
                ? book.remoteRange()
                        .filter(kept -> config.tier().enabled())
                        .map(RemoteLogRange::lastEpoch)
                        .orElse(-1)
                : copied.get(copied.size() - 1).lastEpoch();
        return write(
                book,
                book.next(
                        added,
                        start,
                        lastEpoch,
                        tieringContext.clock().nowMs(),
                        tieringContext.random().nextLong()));
    }

    /** Returns the new start offset, lowered so that it keeps the expired segments that are still held. */
    private long held(List<StoredSegment> all, long before, long start) {
        List<OffsetRange> expired = all.stream()
                .filter(segment -> segment.endOffset() > before && segment.endOffset() <= start)
                .map(segment -> new OffsetRange(segment.baseOffset(), segment.endOffset(), segment.recordBytes()))
                .toList();
        int count = remoteHold.deletableCount(expired, tieringContext.clock().nowMs());
        if (all.isEmpty()) {
            return before; // Local retention decides for the readers.
        }
        long keptFrom = hosted.readers().release(before, start, OffsetRange.endOfFirst(count, expired), true);
        return Math.max(before, OffsetRange.endOfFirst(OffsetRange.countBefore(expired, keptFrom), expired));
    }

    private Future<Void> write(ManifestTracker book, Draft draft) {
        String name = tieringContext.store().folder(key) + draft.name();
        return tieringContext
                .store()
                .execute(store -> store.put(name, Buffer.buffer(draft.manifest().toBytes())))
                .compose(written -> tieringContext
                        .metadata()
                        .submit(state -> TierDecisions.change(
                                state,
                                new TierProposal(
                                        key.topicId(),
                                        key.partition(),
                                        tieringContext.nodeId(),
                                        book.leaderEpoch(),
                                        book.remoteRange(),
                                        withoutDeleted(book, draft.remoteRange())))))
                .compose(outcome -> {
                    if (outcome instanceof Outcome.Done<Boolean> done) {
                        if (done.value()) {
                            book.accept(draft);
                            uploaded.clear();
                        }
                        return Future.succeededFuture();
                    }
                    return Future.failedFuture(outcome.error().message());
                });
    }

    /** Until a partition has a remote range, only its local log records a DeleteRecords that arrived during the upload. */
    private RemoteLogRange withoutDeleted(ManifestTracker book, RemoteLogRange range) {
        return book.remoteRange().isEmpty() ? range.startingAt(hosted.log().logStartOffset()) : range;
    }

    /** Returns the partition and its current manifest, for diagnostics. */
    @Override
    public String toString() {
        return hosted.topicPartition() + " "
                + hosted.remoteRange().map(ObjectNames::manifest).orElse("not uploaded");
    }
}
