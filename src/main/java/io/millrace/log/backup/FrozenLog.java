package io.millrace.log.backup;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.LogPosition;
import io.millrace.log.LogState;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.CheckpointFile;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.OffsetGapMarker;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.segment.LogSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A log as of one instant, without its indexes, producer snapshots and recovery point, so that startup derives them from the records. Confined to one thread at a time. */
public record FrozenLog(
        TopicPartition name,
        TopicId topicId,
        List<RetainedSegment> segments,
        long startOffset,
        LogPosition end,
        long firstDirtyOffset,
        boolean hasGaps,
        long tombstoneWatermark) {

    /** Call while the log's owner is paused. Reads no file. */
    public static FrozenLog of(PartitionLog log) {
        LogState state = log.components().state();
        LogPosition end = log.logEnd();
        List<RetainedSegment> segments = new ArrayList<>();
        for (LogSegment segment : state.segments().list()) {
            if (segment.baseOffset() <= end.segmentBaseOffset()) {
                boolean last = segment.baseOffset() == end.segmentBaseOffset();
                segments.add(new RetainedSegment(
                        log, segment, last ? end.position() : segment.records().sizeBytes()));
            }
        }
        return new FrozenLog(
                log.topicPartition(),
                log.topicId(),
                segments,
                log.logStartOffset(),
                end,
                log.swap().firstDirtyOffset(),
                state.gaps().gapsAllowed(),
                state.gaps().tombstoneWatermark());
    }

    /** Shortens the segments to a position that is not below the high watermark of the instant. */
    public void cutAt(LogPosition position) throws IOException {
        for (RetainedSegment segment : segments) {
            segment.cutAt(position);
        }
    }

    /** Returns the files other than segments that the log needs, by path. */
    public Map<String, ByteBuffer> otherFiles() {
        Map<String, ByteBuffer> files = new TreeMap<>();
        files.put(name + "/" + PartitionMetadataFile.FILE_NAME, PartitionMetadataFile.encode(topicId));
        if (hasGaps) {
            files.put(name + "/" + OffsetGapMarker.FILE_NAME, OffsetGapMarker.encode(tombstoneWatermark));
        }
        return files;
    }

    /** Returns the checkpoints of a log directory with these logs, by file name. */
    public static Map<String, ByteBuffer> checkpoints(
            Map<TopicPartition, Long> startOffsets, Map<TopicPartition, Long> firstDirtyOffsets) {
        return new TreeMap<>(Map.of(
                CheckpointFile.LOG_START_OFFSET, CheckpointFile.encodeOffsets(startOffsets),
                CheckpointFile.CLEANER_OFFSET, CheckpointFile.encodeOffsets(firstDirtyOffsets)));
    }

    /** Reads the checkpoint of the log start offsets in a backup. */
    public static Map<TopicPartition, Long> readStartOffsets(Path file) throws IOException {
        return CheckpointFile.readOffsets(file);
    }

    /** Returns whether a backup needs this file of a closed log. */
    public static boolean isNeeded(String fileName) {
        return LogFiles.offsetOf(fileName).isPresent()
                ? fileName.endsWith(LogFiles.RECORDS)
                : !fileName.startsWith(LogFiles.PRODUCER_SPILL)
                        && !fileName.startsWith(LogFiles.SEGMENT_MANIFEST)
                        && !fileName.startsWith(LogFiles.SKIPPED_OFFSETS);
    }
}
