package io.millrace.log.file;

import io.millrace.common.TopicPartition;
import io.millrace.common.file.FileReplacement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A small text file in Kafka's checkpoint format: a line with the version (0), a line with the number of entries, then
 * one entry per line. It is replaced atomically: write a temporary file, fsync, rename, fsync the directory.
 *
 * <p>Confined to the calling worker.
 */
public final class CheckpointFile {
    public static final String RECOVERY_POINT = "recovery-point-offset-checkpoint";
    public static final String LOG_START_OFFSET = "log-start-offset-checkpoint";
    public static final String HIGH_WATERMARK = "replication-offset-checkpoint";
    public static final String CLEANER_OFFSET = "cleaner-offset-checkpoint";

    private static final String VERSION = "0";
    private static final Pattern OFFSET_ENTRY = Pattern.compile("(\\S+) (\\d+) (\\d+)");

    /** The file exists but is malformed. The message names the file, the line and the error. */
    public static final class MalformedException extends IOException {
        private static final long serialVersionUID = 1L;

        public MalformedException(String message) {
            super(message);
        }
    }

    private CheckpointFile() {}

    /** The entries; none when the file is missing. */
    public static List<String> readLines(Path file) throws IOException {
        String text;
        try {
            text = Files.readString(file);
        } catch (NoSuchFileException missing) {
            return List.of();
        } catch (CharacterCodingException notText) {
            throw new MalformedException(file + " is not a text file");
        }
        // Require complete lines: a truncated last line must not parse as a smaller number.
        if (!text.endsWith("\n")) {
            throw new MalformedException(file + " is truncated in the middle of a line");
        }
        List<String> lines = text.lines().toList();
        if (!lines.get(0).equals(VERSION)) {
            throw new MalformedException(file + " has version '" + lines.get(0) + "', expected " + VERSION);
        }
        if (lines.size() < 2 || !lines.get(1).equals(Integer.toString(lines.size() - 2))) {
            throw new MalformedException(file + " does not have the number of entries that its second line declares");
        }
        return lines.subList(2, lines.size());
    }

    public static void writeLines(Path file, List<String> entries) throws IOException {
        writeLines(file, entries, FileReplacement.Durability.FULL);
    }

    public static void writeLines(Path file, List<String> entries, FileReplacement.Durability durability)
            throws IOException {
        FileReplacement.write(file, encodeLines(entries), durability);
    }

    static ByteBuffer encodeLines(List<String> entries) {
        StringBuilder text = new StringBuilder();
        text.append(VERSION).append('\n').append(entries.size()).append('\n');
        for (String entry : entries) {
            text.append(entry).append('\n');
        }
        return StandardCharsets.UTF_8.encode(text.toString());
    }

    /** Entries of the form {@code topic partition offset}; none when the file is missing. */
    public static Map<TopicPartition, Long> readOffsets(Path file) throws IOException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (String line : readLines(file)) {
            Matcher matcher = OFFSET_ENTRY.matcher(line);
            if (!matcher.matches()) {
                throw new MalformedException(file + ": '" + line + "' is not a topic, a partition and an offset");
            }
            try {
                TopicPartition partition = new TopicPartition(matcher.group(1), Integer.parseInt(matcher.group(2)));
                offsets.put(partition, Long.valueOf(matcher.group(3)));
            } catch (NumberFormatException tooLarge) {
                throw new MalformedException(file + ": '" + line + "' has a number out of range");
            }
        }
        return offsets;
    }

    public static void writeOffsets(Path file, Map<TopicPartition, Long> offsets) throws IOException {
        FileReplacement.write(file, encodeOffsets(offsets), FileReplacement.Durability.FULL);
    }

    public static ByteBuffer encodeOffsets(Map<TopicPartition, Long> offsets) {
        List<String> lines = new ArrayList<>(offsets.size());
        offsets.forEach(
                (partition, offset) -> lines.add(partition.topic() + " " + partition.partition() + " " + offset));
        return encodeLines(lines);
    }
}
