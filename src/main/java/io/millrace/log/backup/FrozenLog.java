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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A log as of one instant, without its indexes, producer snapshots and recovery point, so that startup derives them from the records. Immutable. */
public record FrozenLog(
        TopicPartition name,
        TopicId topicId,
        List<RetainedSegment> segments,
        long startOffset,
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
                log.swap().firstDirtyOffset(),
                state.gaps().gapsAllowed(),
                state.gaps().tombstoneWatermark());
    }

    /** Returns the files other than segments that a log directory with these logs needs, by path. */
    public static Map<String, ByteBuffer> otherFiles(List<FrozenLog> logs) {
        Map<String, ByteBuffer> files = new TreeMap<>();
        Map<TopicPartition, Long> startOffsets = new HashMap<>();
        Map<TopicPartition, Long> firstDirtyOffsets = new HashMap<>();
        for (FrozenLog log : logs) {
            files.put(log.name + "/" + PartitionMetadataFile.FILE_NAME, PartitionMetadataFile.encode(log.topicId));
            if (log.hasGaps) {
                files.put(log.name + "/" + OffsetGapMarker.FILE_NAME, OffsetGapMarker.encode(log.tombstoneWatermark));
            }
            startOffsets.put(log.name, log.startOffset);
            if (log.firstDirtyOffset > 0) {
                firstDirtyOffsets.put(log.name, log.firstDirtyOffset);
            }
        }
        files.put(CheckpointFile.LOG_START_OFFSET, CheckpointFile.encodeOffsets(startOffsets));
        files.put(CheckpointFile.CLEANER_OFFSET, CheckpointFile.encodeOffsets(firstDirtyOffsets));
        return files;
    }

    /** Reads the checkpoint of the log start offsets in a backup. */
    public static Map<TopicPartition, Long> readStartOffsets(Path file) throws IOException {
        return CheckpointFile.readOffsets(file);
    }

    /** Returns whether a backup needs this file of a closed log. */
    public static boolean isNeeded(String fileName) {
        return LogFiles.offsetOf(fileName).isPresent()
                ? fileName.endsWith(LogFiles.RECORDS)
                : !fileName.startsWith(LogFiles.PRODUCER_SPILL) && !fileName.startsWith(LogFiles.SEGMENT_MANIFEST);
    }
}
