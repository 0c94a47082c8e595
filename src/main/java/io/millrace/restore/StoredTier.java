package io.millrace.restore;

import io.millrace.cluster.TierMark;
import io.millrace.record.RecordBatch;
import io.millrace.store.Manifest;
import io.millrace.store.ObjectNames;
import io.millrace.store.ObjectSums;
import io.millrace.store.SegmentTail;
import io.millrace.store.StoredSegment;
import io.millrace.store.UnreadableObjectException;
import io.millrace.store.s3.StoreFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Determines the extent of a tiered partition's remote log. The metadata backup may be a minute older than the
 * manifests and reference deleted objects. The newest manifest references only existing objects, whether or not it was
 * committed. Stateless.
 */
final class StoredTier {
    private StoredTier() {}

    /** Returns the {@link TierMark} for the newest manifest. */
    static TierMark of(Bucket bucket, String folder, String list, Optional<TierMark> known) throws IOException {
        if (known.filter(mark -> ObjectNames.manifest(mark).equals(list)).isPresent()) {
            return known.get();
        }
        try {
            Manifest manifest = Manifest.of(bucket.read(folder + list));
            List<StoredSegment> segments = manifest.segments();
            long knownStart = known.map(TierMark::startOffset).orElse(0L);
            long knownEnd = known.map(TierMark::endOffset).orElse(0L);
            if (segments.isEmpty()) {
                long end = Math.max(knownStart, knownEnd);
                return mark(list, end, end, known.map(TierMark::lastEpoch).orElse(-1), manifest);
            }
            StoredSegment last = segments.get(segments.size() - 1);
            int lastEpoch = known.isPresent() && knownEnd == last.endOffset()
                    ? known.get().lastEpoch()
                    : lastEpochOrTerm(bucket, folder + ObjectNames.segment(last), last);
            return mark(
                    list, Math.max(knownStart, segments.get(0).baseOffset()), last.endOffset(), lastEpoch, manifest);
        } catch (UnreadableObjectException broken) {
            throw Bucket.corrupt(folder + list, String.valueOf(broken.getMessage()));
        }
    }

    private static TierMark mark(String list, long start, long end, int lastEpoch, Manifest manifest) {
        return ObjectNames.mark(
                list,
                start,
                end,
                lastEpoch,
                manifest.sizeBytes(),
                manifest.segments().size());
    }

    /** No record is newer than the leader that uploaded it. An object that is missing is reported by the check of the partition. */
    private static int lastEpochOrTerm(Bucket bucket, String key, StoredSegment segment)
            throws IOException, UnreadableObjectException {
        try {
            return lastEpoch(bucket, key, segment);
        } catch (IOException failure) {
            if (failure.getCause() instanceof StoreFailure cause && StoreFailure.ofObject(cause)) {
                return segment.term();
            }
            throw failure;
        }
    }

    /** Leader epoch of the last record in an object. */
    private static int lastEpoch(Bucket bucket, String key, StoredSegment segment)
            throws IOException, UnreadableObjectException {
        SegmentTail tail = SegmentTail.of(segment, bucket.read(key, segment.recordBytes(), segment.tailBytes()));
        SegmentTail.Chunk chunk = tail.chunks().get(tail.chunks().size() - 1);
        ByteBuffer bytes = ByteBuffer.wrap(bucket.read(key, chunk.position(), chunk.sizeBytes()));
        if (!ObjectSums.holds(chunk.crc(), bytes.array(), bytes.limit())) {
            return segment.term(); // An upper bound. Readers will report the corruption.
        }
        RecordBatch batch = new RecordBatch();
        int epoch = segment.firstEpoch();
        for (int at = 0; bytes.limit() - at >= RecordBatch.HEADER_BYTES; at += batch.sizeBytes()) {
            epoch = batch.wrap(bytes, at).leaderEpoch();
        }
        return epoch;
    }
}
