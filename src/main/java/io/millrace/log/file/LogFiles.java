package io.millrace.log.file;

import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Names of the files in a partition's directory as Kafka writes them. */
public final class LogFiles {
    public static final String RECORDS = ".log";
    public static final String OFFSET_INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";
    public static final String TRANSACTION_INDEX = ".txnindex";
    public static final String SNAPSHOT = ".snapshot";
    /** Prefix of the scratch files that hold evicted producer state. */
    public static final String PRODUCER_SPILL = "millrace.producers.";

    /** Suffix of a file that is awaiting deletion. */
    public static final String DELETED = ".deleted";
    /**
     * Lists the segments of a log. Kafka and earlier versions change segments without updating it. They delete a file with this suffix when they
     * open the log, so it is never out of date.
     */
    public static final String SEGMENT_MANIFEST = "millrace.segments" + DELETED;

    /** Lists the latest markers and aborted records. It has this suffix for the same reason. */
    public static final String SKIPPED_OFFSETS = "millrace.skipped" + DELETED;

    /** Output of a compaction that has not finished. */
    public static final String CLEANED = ".cleaned";
    /** Output of a finished compaction that is replacing its sources. */
    public static final String SWAP = ".swap";
    /** Suffix of the directory of a deleted partition. */
    public static final String DELETED_DIRECTORY = "-delete";

    /** Suffix of the directory of a deleted partition that can be restored. */
    public static final String KEPT_DIRECTORY = "_restorable" + DELETED_DIRECTORY;
    /** Suffix of the directory of a future replica. */
    public static final String FUTURE_DIRECTORY = "-future";

    /** Suffix of the directory of a log that was set aside. */
    public static final String STRAY_DIRECTORY = "-stray";
    /** Suffixes of all files of a segment. */
    public static final List<String> SEGMENT_SUFFIXES = List.of(RECORDS, OFFSET_INDEX, TIME_INDEX, TRANSACTION_INDEX);

    private static final String PROBE = "millrace.probe";
    private static final int PROBE_BYTES = 4096;
    private static final int OFFSET_DIGITS = 20;
    private static final int MAX_NAME_BYTES = 255;

    private LogFiles() {}

    public static Path of(Path directory, long baseOffset, String suffix) {
        String digits = Long.toString(baseOffset);
        return directory.resolve("0".repeat(OFFSET_DIGITS - digits.length()) + digits + suffix);
    }

    /** Returns the name of a partition's directory with an ID and a suffix, within the file name length limit. */
    public static String directoryName(TopicPartition topicPartition, String id, String suffix) {
        String ending = "-" + topicPartition.partition() + "." + id + suffix;
        String topic = topicPartition.topic();
        return topic.substring(0, Math.min(topic.length(), MAX_NAME_BYTES - ending.length())) + ending;
    }

    /** Returns the size of the segment files in a partition's directory. */
    public static long recordBytes(Path directory) throws IOException {
        long bytes = 0;
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(directory, "*" + RECORDS)) {
            for (Path segment : segments) {
                bytes += Files.size(segment);
            }
        }
        return bytes;
    }

    /** The offset a file is named after; empty for a file that is not named after one. */
    public static OptionalLong offsetOf(String fileName) {
        int dot = fileName.indexOf('.');
        if (dot != OFFSET_DIGITS || !fileName.chars().limit(dot).allMatch(digit -> digit >= '0' && digit <= '9')) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(fileName.substring(0, dot)));
        } catch (NumberFormatException beyondLong) {
            return OptionalLong.empty();
        }
    }

    /**
     * Creates the directory of a new log, but never its parent. Returns whether the directory was created.
     *
     * @throws IOException if the file system ignores case, and the directory belongs to another topic
     */
    public static boolean claimDirectory(Path directory) throws IOException {
        try {
            Files.createDirectory(directory);
            return true;
        } catch (FileAlreadyExistsException exists) {
            if (!isListed(directory)) {
                throw new IOException(
                        "Cannot create " + directory + ", because this file system ignores case and another topic's"
                                + " name differs only in case. Delete the new topic and choose another name.",
                        exists);
            }
            if (!Files.isDirectory(directory)) {
                throw exists;
            }
            return false;
        }
    }

    /** Returns whether a directory exists with this name, rather than with one that differs in case. */
    public static boolean hasExactName(Path directory) throws IOException {
        return Files.isDirectory(directory) && isListed(directory);
    }

    private static boolean isListed(Path directory) throws IOException {
        String name = directory.getFileName().toString();
        try (Stream<Path> siblings = Files.list(FileReplacement.directoryOf(directory))) {
            return siblings.anyMatch(sibling -> sibling.getFileName().toString().equals(name));
        }
    }

    /** Throws if the disk cannot store one more block. */
    public static void probe(FileOpener opener, Path directory) throws IOException {
        try (FileChannel channel = opener.open(
                directory.resolve(PROBE),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer block = ByteBuffer.allocate(PROBE_BYTES);
            while (block.hasRemaining()) {
                channel.write(block, block.position());
            }
        }
    }

    /** Deletes the producer snapshots after {@code offset}. */
    public static void removeSnapshotsAfter(Path directory, long offset) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(SNAPSHOT) && offsetOf(name).orElse(offset) > offset) {
                    RecordDestruction.delete(file, DestructionReason.NO_RECORDS);
                }
            }
        }
    }

    /** Lists the log files of a closed log in order, starting with the one that holds an offset. */
    public static List<Path> segmentsFrom(Path directory, long offset) throws IOException {
        NavigableMap<Long, Path> segments = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file -> file.toString().endsWith(RECORDS))
                    .forEach(file ->
                            offsetOf(file.getFileName().toString()).ifPresent(base -> segments.put(base, file)));
        }
        return List.copyOf(segments.tailMap(Objects.requireNonNullElse(segments.floorKey(offset), 0L))
                .values());
    }
}
