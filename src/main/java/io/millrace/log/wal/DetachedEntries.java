package io.millrace.log.wal;

import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.file.SetAsideLog;
import io.millrace.log.file.SetAsideLogs;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * WAL entries that a replay could not apply. They are set aside as an ordinary log, with a segment for each run of adjacent entries.
 * An empty file names the position that each run belongs at, so that a later startup can replay it. Confined to one replay.
 */
public final class DetachedEntries {
    private static final String PREFIX = "millrace.wal-entries.";
    private static final Pattern RUN =
            Pattern.compile(Pattern.quote(PREFIX) + "(\\d{1,18})\\.(\\d{1,18})\\.(\\d{1,10})");

    private final Path directory;
    private final List<Path> segments = new ArrayList<>();
    private long baseOffset = -1;
    private int endPosition;

    private DetachedEntries(Path directory) {
        this.directory = directory;
    }

    static DetachedEntries create(SetAsideLogs setAside, Path logDirectory, WalReader.Append first) throws IOException {
        return new DetachedEntries(setAside.create(
                logDirectory,
                first.partition(),
                first.topicId(),
                "they were in the write-ahead log, and their segment is missing or has changed. A startup that finds"
                        + " the segment replays them"));
    }

    void add(WalReader.Append entry) throws IOException {
        if (entry.baseOffset() != baseOffset || entry.position() != endPosition) {
            segments.add(Files.createFile(LogFiles.of(directory, entry.firstOffset(), LogFiles.RECORDS)));
            Files.createFile(directory.resolve(
                    PREFIX + entry.firstOffset() + "." + entry.baseOffset() + "." + entry.position()));
        }
        byte[] batches = new byte[entry.batches().limit()];
        entry.batches().get(0, batches);
        Files.write(segments.get(segments.size() - 1), batches, StandardOpenOption.APPEND);
        baseOffset = entry.baseOffset();
        endPosition = entry.endPosition();
    }

    void fsync() throws IOException {
        for (Path segment : segments) {
            FileReplacement.fsync(segment);
        }
        FileReplacement.fsync(directory);
    }

    /** Returns whether a log that was set aside consists of such entries. */
    public static boolean areIn(SetAsideLog log) {
        return !runsIn(log.directory()).isEmpty();
    }

    /** Turns entries that an operator has recovered into an ordinary log. */
    public static void forgetPositions(Path directory) throws IOException {
        for (Matcher run : runsIn(directory)) {
            RecordDestruction.delete(directory.resolve(run.group()), DestructionReason.NO_RECORDS);
        }
    }

    private static List<Matcher> runsIn(Path directory) {
        return Stream.ofNullable(directory.toFile().list())
                .flatMap(Stream::of)
                .map(RUN::matcher)
                .filter(Matcher::matches)
                .sorted(Comparator.comparingLong(run -> Long.parseLong(run.group(1))))
                .toList();
    }

    /** Passes each batch to the consumer as an entry. Returns false if there are none, or some cannot be read. */
    static boolean read(SetAsideLog log, WalReader.AppendConsumer consumer) throws IOException {
        ByteBuffer window = ByteBuffer.allocate(BatchCursor.SCAN_WINDOW_BYTES);
        long readBytes = 0;
        for (Matcher run : runsIn(log.directory())) {
            Path path = LogFiles.of(log.directory(), Long.parseLong(run.group(1)), LogFiles.RECORDS);
            SegmentFile file =
                    new SegmentFile(FileOpener.SYSTEM, path, (int) path.toFile().length());
            try {
                BatchCursor cursor = new BatchCursor(file, 0, file.sizeBytes(), window);
                while (cursor.next() && cursor.crcIsValid()) {
                    ByteBuffer batch = ByteBuffer.allocate(cursor.sizeBytes());
                    file.readFully(batch, cursor.position());
                    consumer.accept(new WalReader.Append(
                            log.topicPartition(),
                            log.topicId(),
                            Long.parseLong(run.group(2)),
                            (int) Math.min(Integer.MAX_VALUE, Long.parseLong(run.group(3)) + cursor.position()),
                            batch.flip()));
                    readBytes += cursor.sizeBytes();
                }
            } finally {
                file.release();
            }
        }
        return readBytes > 0 && readBytes == log.sizeBytes();
    }
}
