package io.millrace.log.backup;

import io.millrace.log.file.CheckpointFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The files of a backup. Its entries in a {@link CheckpointFile} are the source, the time, a line for each log and each file, and the CRC32C of all
 * those. Immutable.
 *
 * @param source identifies the broker
 */
public record Manifest(String source, long timeMs, List<LogProgress> logs, List<Entry> files) {
    private static final String LOG = "log ";

    /**
     * How far a log has got.
     *
     * @param id the topic ID and the partition, which a topic that is created again does not share
     * @param uncleanEpoch the latest leader epoch that may have begun with a loss of records, or -1
     */
    public record LogProgress(String id, String name, long endOffset, int uncleanEpoch) {}

    /**
     * A file of a backup.
     *
     * @param name the path in the backup, with slashes
     * @param version the broker's identifier of the content
     */
    public record Entry(String name, long sizeBytes, int crc, String version) {}

    public Manifest {
        logs = List.copyOf(logs);
        files = List.copyOf(files);
    }

    /** Returns the names of the logs that have since lost records, whose only copy may be this backup. */
    public List<String> logsWithLoss(List<LogProgress> later) {
        Map<String, LogProgress> known = new HashMap<>();
        logs.forEach(log -> known.put(log.id, log));
        return later.stream()
                .filter(log -> {
                    LogProgress before = known.getOrDefault(log.id, log);
                    return log.endOffset < before.endOffset || log.uncleanEpoch > before.uncleanEpoch;
                })
                .map(LogProgress::name)
                .toList();
    }

    public boolean has(String name) {
        return files.stream().anyMatch(file -> file.name().equals(name));
    }

    public long sizeBytes() {
        return files.stream().mapToLong(Entry::sizeBytes).sum();
    }

    void write(Path file) throws IOException {
        List<String> lines =
                new ArrayList<>(List.of(source, Instant.ofEpochMilli(timeMs).toString()));
        logs.forEach(log -> lines.add(LOG + log.id + " " + log.name + " " + log.endOffset + " " + log.uncleanEpoch));
        files.forEach(entry -> lines.add(HexFormat.of().toHexDigits(entry.crc) + " " + entry.sizeBytes + " "
                + entry.version + " " + entry.name));
        lines.add(checksumOf(lines));
        CheckpointFile.writeLines(file, lines);
    }

    static Manifest read(Path file) throws IOException {
        try {
            List<String> lines = CheckpointFile.readLines(file);
            int last = lines.size() - 1;
            if (last < 2 || !lines.get(last).equals(checksumOf(lines.subList(0, last)))) {
                throw new CheckpointFile.MalformedException("its checksum does not match");
            }
            List<LogProgress> logs = lines.subList(2, last).stream()
                    .filter(line -> line.startsWith(LOG))
                    .map(line -> line.split(" ", 5))
                    .map(field ->
                            new LogProgress(field[1], field[2], Long.parseLong(field[3]), Integer.parseInt(field[4])))
                    .toList();
            List<Entry> files = lines.subList(2 + logs.size(), last).stream()
                    .map(line -> line.split(" ", 4))
                    .map(field ->
                            new Entry(field[3], Long.parseLong(field[1]), HexFormat.fromHexDigits(field[0]), field[2]))
                    .toList();
            return new Manifest(lines.get(0), Instant.parse(lines.get(1)).toEpochMilli(), logs, files);
        } catch (CheckpointFile.MalformedException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | DateTimeParseException corrupt) {
            throw new BackupException(
                    "The manifest " + file
                            + " is corrupt, so the backup cannot be verified. Use another backup, or take a new one"
                            + " in an empty directory.",
                    corrupt);
        }
    }

    private static String checksumOf(List<String> lines) {
        CRC32C crc = new CRC32C();
        lines.forEach(line -> crc.update((line + "\n").getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
