package io.millrace.feature.tiering.runtime;

import io.millrace.feature.tiering.format.SegmentFooter;
import io.millrace.feature.tiering.format.StoredSegment;
import io.millrace.feature.tiering.s3.ObjectBody;
import io.millrace.feature.tiering.s3.ObjectBody.Part;
import io.millrace.log.remote.UploadableSegment;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The records of a local segment, prepared for upload as one object. Immutable.
 *
 * @param segment the manifest entry
 * @param body the request body, valid only while the {@link UploadableSegment} is open
 */
record SegmentObject(StoredSegment segment, ObjectBody body) {
    /** Creates the object, named by the leader epoch and the random number. Call only once per {@link UploadableSegment}. */
    static SegmentObject of(UploadableSegment copy, int term, long random) {
        List<SegmentFooter.Chunk> chunks = copy.chunks().stream()
                .map(chunk -> new SegmentFooter.Chunk(
                        chunk.baseOffset(),
                        chunk.position(),
                        chunk.sizeBytes(),
                        chunk.largestTimestampMs(),
                        OptionalInt.of(chunk.crc())))
                .toList();
        byte[] tail = new SegmentFooter(chunks, copy.aborted(), OptionalLong.of(random)).toBytes();
        List<Part> parts = copy.checksums().finish(tail).stream()
                .map(piece -> new Part(piece.sizeBytes(), piece.crc()))
                .toList();
        return new SegmentObject(
                new StoredSegment(
                        copy.baseOffset(),
                        copy.endOffset(),
                        term,
                        random,
                        copy.sizeBytes(),
                        tail.length,
                        copy.largestTimestampMs(),
                        copy.firstEpoch(),
                        !copy.aborted().isEmpty()),
                new ObjectBody(copy.path(), copy.position(), copy.sizeBytes(), Buffer.buffer(tail), parts));
    }
}
