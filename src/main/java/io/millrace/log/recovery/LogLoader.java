package io.millrace.log.recovery;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.LeaderEpochCache;
import io.millrace.log.LoadedLog;
import io.millrace.log.LogEnvironment;
import io.millrace.log.LogPosition;
import io.millrace.log.LogRebuild;
import io.millrace.log.LogRoller;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.CheckpointFile;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.OffsetGapMarker;
import io.millrace.log.file.PartitionMetadataFile;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.producer.ProducerStateManager;
import io.millrace.log.salvage.RecordSalvager;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.LeftoverFiles;
import io.millrace.log.segment.LegacySegmentConverter;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.LogSegments;
import io.millrace.log.segment.SegmentFile;
import io.millrace.log.segment.SegmentIndexes;
import io.millrace.log.segment.SegmentManifestFile;
import io.millrace.log.segment.SegmentSummary;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Loads a partition directory: resolves interrupted operations, finds the segments, recovers after an unclean shutdown,
 * and brings the indexes, leader epochs and producer state up to the log end.
 *
 * <p>Confined to one worker, which loads logs sequentially. Its buffer is the only large allocation of a load.
 */
public final class LogLoader {
    private static final Logger LOG = LoggerFactory.getLogger(LogLoader.class);

    private static final String FIRST_SEGMENT =
            LogFiles.of(Path.of(""), 0, LogFiles.RECORDS).toString();
    private static final Set<String> FILES_OF_UNUSED_LOG =
            Set.of(FIRST_SEGMENT, PartitionMetadataFile.FILE_NAME, LeaderEpochCache.FILE_NAME);

    private final LogEnvironment environment;
    private final ByteBuffer window = ByteBuffer.allocateDirect(BatchCursor.SCAN_WINDOW_BYTES);

    public LogLoader(LogEnvironment environment) {
        this.environment = environment;
    }

    /**
     * The checkpointed state of a log. Immutable.
     *
     * @param recoveryPoint everything before this offset is durable
     * @param logStartOffset the first readable offset
     * @param clean whether the broker shut down cleanly, so that no data needs validation
     * @param compacted whether any part of the log was compacted, regardless of the current config
     * @param gapsMarked whether the last process is known to have written an {@link OffsetGapMarker} before any gap
     */
    public record Checkpoints(
            long recoveryPoint, long logStartOffset, boolean clean, boolean compacted, boolean gapsMarked) {}

    public PartitionLog load(TopicPartition topicPartition, Path directory, TopicConfig config, Checkpoints checkpoints)
            throws IOException {
        List<String> names;
        try (Stream<Path> files = Files.list(directory)) {
            names = files.map(file -> file.getFileName().toString()).toList();
        }
        if (isUnused(directory, names, checkpoints)) {
            return loadUnused(topicPartition, directory, config, checkpoints.clean());
        }
        TopicId topicId = PartitionMetadataFile.read(directory).orElse(TopicId.ZERO);
        SegmentManifestFile manifest = new SegmentManifestFile(directory, topicId, topicPartition.partition());
        SegmentLosses losses = SegmentLosses.find(manifest, names, checkpoints, environment.opener());
        boolean dense = validGaps(new OffsetGapMarker(directory), config, checkpoints) == LogRecovery.Gaps.NONE;
        OptionalLong lost =
                MissingSegments.detect(directory, names, checkpoints, losses.firstMissing(checkpoints, dense));
        List<SegmentSummary> listed = names.contains(LogFiles.SEGMENT_MANIFEST)
                ? new SegmentRepair(environment, topicPartition, manifest).run(losses)
                : List.of();
        new LeftoverFiles(directory).cleanUp();
        LeaderEpochCache epochs = loadEpochs(topicPartition, directory, checkpoints.clean());
        boolean epochsKnown = epochs.latestEpoch().isPresent();
        new LegacySegmentConverter(topicPartition, directory, epochs::epochOf).upgrade();
        List<LogSegment> segments = openSegments(directory, config);
        OffsetGapMarker marker = new OffsetGapMarker(directory);
        LogRecovery.Gaps gaps = validGaps(marker, config, checkpoints);
        OptionalLong hole =
                gaps == LogRecovery.Gaps.NONE ? lowest(lost, firstMissingOffset(checkpoints, segments)) : lost;
        LoadResult recovered = recoverSegments(topicPartition, directory, config, checkpoints, epochs, segments, gaps);
        if (gaps != LogRecovery.Gaps.NONE && segments.size() > 1) {
            marker.allowGaps(); // The gaps remain after compaction is disabled.
        }
        long end = recovered.end();
        boolean cut = recovered.corrupt() || end < checkpoints.recoveryPoint();
        long start = Math.max(checkpoints.logStartOffset(), segments.get(0).baseOffset());
        if (end < start) {
            LOG.warn(
                    "{}: the log end offset {} is below the log start offset {}; removing the remaining segments"
                            + " and continuing at offset {}",
                    topicPartition,
                    end,
                    start,
                    start);
            new RecordSalvager(environment.setAside(), topicPartition, directory)
                    .remove(
                            segments,
                            "the log ended at offset " + end + ", below its checkpointed start offset " + start);
            segments.clear();
            segments.add(LogRoller.create(
                    environment, directory, start, config, environment.clock().nowMs()));
            end = start;
        }
        boolean epochsOutdated = !cut && hole.isEmpty() && LeaderEpochRebuilder.isOutdated(epochs, segments, end);
        if (epochsOutdated) {
            LOG.warn("{}: rebuilding the leader epoch checkpoint, which is older than the records", topicPartition);
        }
        if (!epochsKnown || epochsOutdated) {
            LeaderEpochRebuilder.fill(epochs, segments, end);
        }
        epochs.removeEpochsAfter(end);
        epochs.truncateFromStart(start);
        ProducerStateManager producers = environment.newProducers(topicPartition, directory);
        producers
                .snapshots()
                .deleteStrays(segments.stream().map(LogSegment::baseOffset).toList());
        try {
            LogRebuild.rebuildProducerState(
                    producers, segments, start, end, environment.clock().nowMs(), window);
        } catch (IOException | RuntimeException failed) {
            producers.clearProducers();
            throw failed;
        }
        LogSegment active = segments.get(segments.size() - 1);
        if (segments.size() > 1) {
            active.indexes().createOffsetFile(); // Earlier versions create it only with its first entries.
        }
        LoadedLog loaded = new LoadedLog(
                topicPartition,
                topicId,
                directory,
                new LogSegments(segments),
                epochs,
                producers,
                start,
                new LogPosition(end, active.baseOffset(), active.records().sizeBytes()),
                cut ? lowest(hole, OptionalLong.of(end)) : hole);
        return open(new PartitionLog(loaded, config, environment), listed);
    }

    private static PartitionLog open(PartitionLog log, List<SegmentSummary> listed) throws IOException {
        try {
            log.components().state().manifest().open(listed);
            return log;
        } catch (IOException | RuntimeException failed) {
            log.closeWithoutFlush();
            throw failed;
        }
    }

    /** Returns whether a log is as it was created, so that there is nothing to recover and nothing can be missing. */
    private static boolean isUnused(Path directory, List<String> names, Checkpoints checkpoints) throws IOException {
        return checkpoints.recoveryPoint() <= 0
                && checkpoints.logStartOffset() <= 0
                && FILES_OF_UNUSED_LOG.containsAll(names)
                && names.contains(FIRST_SEGMENT)
                && Files.size(directory.resolve(FIRST_SEGMENT)) == 0;
    }

    /** The segment and the producer snapshots are opened on first use. */
    private PartitionLog loadUnused(TopicPartition topicPartition, Path directory, TopicConfig config, boolean clean)
            throws IOException {
        LeaderEpochCache epochs = loadEpochs(topicPartition, directory, clean);
        epochs.removeEpochsAfter(0);
        LogSegment active = openSegment(directory, directory.resolve(FIRST_SEGMENT), 0, config);
        LogRebuild.resume(active, window);
        TopicId topicId = PartitionMetadataFile.read(directory).orElse(TopicId.ZERO);
        return new PartitionLog(
                empty(environment, topicPartition, topicId, directory, active, epochs), config, environment);
    }

    private static OptionalLong lowest(OptionalLong one, OptionalLong other) {
        return LongStream.concat(one.stream(), other.stream()).min();
    }

    /** Creates a new, empty log in its own directory. Reads nothing. */
    public static PartitionLog create(
            LogEnvironment environment,
            TopicPartition topicPartition,
            TopicId topicId,
            Path directory,
            TopicConfig config)
            throws IOException {
        return create(environment, topicPartition, topicId, directory, config, Optional.empty());
    }

    /** Creates a log that shares the topic ID file of {@code sibling}, the directory of another log of the topic. */
    public static PartitionLog create(
            LogEnvironment environment,
            TopicPartition topicPartition,
            TopicId topicId,
            Path directory,
            TopicConfig config,
            Optional<Path> sibling)
            throws IOException {
        boolean existed = !LogFiles.claimDirectory(directory);
        LogSegment active;
        try {
            if (sibling.isEmpty() || !PartitionMetadataFile.link(directory, topicId, sibling.get())) {
                PartitionMetadataFile.write(directory, topicId);
            }
            active = LogRoller.create(
                    environment, directory, 0, config, environment.clock().nowMs());
        } catch (IOException failed) {
            if (!existed) {
                RecordDestruction.deleteAfterFailure(directory, failed); // The next attempt may use another disk.
            }
            throw failed;
        }
        LeaderEpochCache epochs = LeaderEpochCache.create(directory.resolve(LeaderEpochCache.FILE_NAME));
        return new PartitionLog(
                empty(environment, topicPartition, topicId, directory, active, epochs), config, environment);
    }

    private static LoadedLog empty(
            LogEnvironment environment,
            TopicPartition topicPartition,
            TopicId topicId,
            Path directory,
            LogSegment active,
            LeaderEpochCache epochs) {
        return new LoadedLog(
                topicPartition,
                topicId,
                directory,
                new LogSegments(List.of(active)),
                epochs,
                environment.newProducers(topicPartition, directory),
                0,
                new LogPosition(0, 0, 0),
                OptionalLong.empty());
    }

    /** Compaction may have been enabled after the last roll, which then did not fsync the segment that it sealed. */
    static LogRecovery.Gaps validGaps(OffsetGapMarker marker, TopicConfig config, Checkpoints checkpoints) {
        if (marker.gapsAllowed() || checkpoints.compacted()) {
            return LogRecovery.Gaps.ANYWHERE;
        }
        if (!config.cleanupCompact()) {
            return LogRecovery.Gaps.NONE;
        }
        return checkpoints.gapsMarked() ? LogRecovery.Gaps.WITHIN_SEGMENTS : LogRecovery.Gaps.ANYWHERE;
    }

    /**
     * Returns the first missing offset before the range that recovery validates, in a log that is not compacted. A log
     * that begins after the start offset checkpointed by a clean shutdown has lost data. After a crash, retention may
     * have advanced the start since the checkpoint.
     */
    private OptionalLong firstMissingOffset(Checkpoints checkpoints, List<LogSegment> segments) throws IOException {
        if (segments.isEmpty()) {
            return OptionalLong.empty();
        }
        if (checkpoints.clean() && segments.get(0).baseOffset() > checkpoints.logStartOffset()) {
            return OptionalLong.of(checkpoints.logStartOffset());
        }
        long checked = checkpoints.clean() ? Long.MAX_VALUE : checkpoints.recoveryPoint();
        return new SegmentGapDetector(environment, window).firstMissing(segments, checked);
    }

    /** The end offset of a loaded log, and whether it had to be truncated there. */
    private record LoadResult(long end, boolean corrupt) {}

    /** Leaves only the log's valid segments in {@code segments}, with the last one active. */
    private LoadResult recoverSegments(
            TopicPartition topicPartition,
            Path directory,
            TopicConfig config,
            Checkpoints checkpoints,
            LeaderEpochCache epochs,
            List<LogSegment> segments,
            LogRecovery.Gaps gaps)
            throws IOException {
        if (segments.isEmpty()) {
            long start = checkpoints.logStartOffset();
            segments.add(LogRoller.create(
                    environment, directory, start, config, environment.clock().nowMs()));
            return new LoadResult(start, false);
        }
        if (checkpoints.clean()) {
            return new LoadResult(LogRebuild.resume(segments.get(segments.size() - 1), window), false);
        }
        LogRecovery recovery = new LogRecovery(
                topicPartition, directory, environment, epochs, checkpoints.recoveryPoint(), gaps, window);
        LogRecovery.Recovered recovered = recovery.recover(List.copyOf(segments));
        segments.clear();
        segments.addAll(recovered.segments());
        if (recovered.nextOffset() > checkpoints.recoveryPoint()) {
            epochs.fsyncRecovered(environment.opener());
        }
        if (recovered.nextOffset() < checkpoints.recoveryPoint()) {
            LOG.warn(
                    "{}: the log ends at offset {}, but offsets up to {} had been fsynced; records were lost"
                            + " outside of the broker",
                    topicPartition,
                    recovered.nextOffset(),
                    checkpoints.recoveryPoint());
        }
        // Without flush.before.ack, other replicas may have acknowledged records that never reached this disk.
        boolean lost = recovered.corrupt() || (recovered.torn() && !config.flushBeforeAck());
        return new LoadResult(recovered.nextOffset(), lost);
    }

    /**
     * The file is replaced without an fsync, so a power failure may corrupt it. The batches carry the same information.
     */
    private static LeaderEpochCache loadEpochs(TopicPartition topicPartition, Path directory, boolean clean)
            throws IOException {
        Path file = directory.resolve(LeaderEpochCache.FILE_NAME);
        try {
            return LeaderEpochCache.load(file);
        } catch (CheckpointFile.MalformedException damaged) {
            LOG.atLevel(clean ? Level.WARN : Level.INFO)
                    .log(
                            "{}: rebuilding the leader epoch checkpoint from the log, with no data loss: {}",
                            topicPartition,
                            damaged.getMessage());
            RecordDestruction.delete(file, DestructionReason.NO_RECORDS);
            return LeaderEpochCache.load(file);
        }
    }

    /** Returns the segments in offset order, without opening their files. */
    private List<LogSegment> openSegments(Path directory, TopicConfig config) throws IOException {
        List<LogSegment> segments = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                OptionalLong baseOffset = LogFiles.offsetOf(name);
                if (name.endsWith(LogFiles.RECORDS) && baseOffset.isPresent()) {
                    segments.add(openSegment(directory, file, baseOffset.getAsLong(), config));
                } else if (TruncatedTails.isTail(name)) {
                    TruncatedTails.scheduleDeletion(file, environment);
                }
            }
        }
        segments.sort(Comparator.comparingLong(LogSegment::baseOffset));
        for (int sealed = 0; sealed < segments.size() - 1; sealed++) {
            segments.get(sealed).indexes().trimPreallocated();
        }
        return segments;
    }

    private LogSegment openSegment(Path directory, Path file, long baseOffset, TopicConfig config) throws IOException {
        long sizeBytes = Files.size(file);
        if (sizeBytes > Integer.MAX_VALUE) {
            throw new IOException(file + " is not a valid segment file: its size of " + sizeBytes
                    + " bytes exceeds the maximum segment size");
        }
        SegmentIndexes indexes =
                SegmentIndexes.open(directory, baseOffset, config.segmentIndexBytes(), config.indexIntervalBytes());
        SegmentFile records = new SegmentFile(environment.files(), file, (int) sizeBytes);
        return new LogSegment(
                baseOffset,
                records,
                indexes,
                config.indexIntervalBytes(),
                environment.clock().nowMs());
    }
}
