package io.millrace.server.adoption;

import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.TornWriteDetector;
import io.millrace.metadata.imported.KafkaRecord;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The KRaft metadata log in an Apache Kafka data directory: the latest snapshot and the records after it. Immutable.
 * The files are read when {@link #read} is called.
 *
 * @param directory {@code __cluster_metadata-0}
 */
public record KafkaMetadataLog(Path directory, List<Path> snapshots, List<Path> segments) {
    private static final String NAME = "__cluster_metadata-0";
    private static final Pattern SNAPSHOT = Pattern.compile("\\d{20}-\\d{10}\\.checkpoint");
    private static final Pattern SEGMENT = Pattern.compile("\\d{20}\\.log");
    private static final int OFFSET_DIGITS = 20;

    /** Kafka's controllers write batches of at most 8 MB. */
    private static final int MAX_BATCH_BYTES = 64 << 20;

    /** Finds the metadata log in a Kafka log directory; empty if the directory has no KRaft metadata. */
    public static Optional<KafkaMetadataLog> find(Path logDirectory) throws IOException {
        Path directory = logDirectory.resolve(NAME);
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        KafkaMetadataLog log = new KafkaMetadataLog(directory, files(directory, SNAPSHOT), files(directory, SEGMENT));
        return log.snapshots.isEmpty() && log.segments.isEmpty() ? Optional.empty() : Optional.of(log);
    }

    private static List<Path> files(Path directory, Pattern name) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(
                            file -> name.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /** Returns a fingerprint of the log. It changes when Kafka runs, because Kafka adds or extends files. */
    public String fingerprint() throws IOException {
        return fingerprint(0);
    }

    /** Returns the fingerprint that the log will have after bytes are appended to its last segment. */
    @SuppressWarnings("ReferenceEquality")
    String fingerprint(int addedBytes) throws IOException {
        StringBuilder state = new StringBuilder();
        for (List<Path> files : List.of(snapshots, segments)) {
            if (!files.isEmpty()) {
                Path last = files.get(files.size() - 1);
                long sizeBytes = Files.size(last) + (files == segments ? addedBytes : 0);
                state.append(last.getFileName()).append(':').append(sizeBytes).append(' ');
            }
        }
        return state.toString().trim();
    }

    /**
     * Replays the log as Kafka does at startup.
     *
     * @throws CorruptRecordException if data is corrupt or unsupported; the message says where
     */
    public KafkaMetadata read() throws IOException, CorruptRecordException {
        MetadataReplay replay = new MetadataReplay();
        long begin = 0;
        if (!snapshots.isEmpty()) {
            Path latest = snapshots.get(snapshots.size() - 1);
            requireIntact(latest, replay(latest, 0, replay));
            begin = offsetOf(latest);
        }
        if (!segments.isEmpty() && offsetOf(segments.get(0)) > begin) {
            throw new CorruptRecordException("%s starts after offset %s, so the records in between are missing"
                    .formatted(segments.get(0).getFileName(), begin));
        }
        for (Path segment : segments) {
            boolean whole = replay(segment, begin, replay);
            if (!segment.equals(segments.get(segments.size() - 1))) {
                requireIntact(segment, whole);
            } else if (!whole) {
                requireTornEnd(segment);
            }
        }
        return replay.finish(fingerprint());
    }

    /** Returns the IDs of the brokers and controllers that have registered, in any of the log's files. */
    public Set<Integer> nodeIds() throws IOException {
        Set<Integer> ids = new HashSet<>();
        for (Path file : Stream.concat(snapshots.stream(), segments.stream()).toList()) {
            try {
                read(file, batch -> addNodeIds(batch, ids));
            } catch (CorruptRecordException corrupt) {
                throw new IOException("Cannot read Kafka's metadata in " + file + ": " + corrupt.getMessage(), corrupt);
            }
        }
        return ids;
    }

    private static void addNodeIds(RecordBatch batch, Set<Integer> ids) throws CorruptRecordException {
        if (batch.isControl()) {
            return;
        }
        try (RecordReader records = RecordReader.open(batch)) {
            while (records.next()) {
                ByteBuffer value = records.value();
                if (value != null) {
                    RecordKind.registeredNode(value).ifPresent(ids::add);
                }
            }
        }
    }

    private static long offsetOf(Path file) {
        return Long.parseLong(file.getFileName().toString().substring(0, OFFSET_DIGITS));
    }

    private static void requireIntact(Path file, boolean whole) throws CorruptRecordException {
        if (!whole) {
            throw new CorruptRecordException(file.getFileName() + " is corrupt");
        }
    }

    /** A crash may have torn the end of the last segment. */
    private static void requireTornEnd(Path segment) throws IOException, CorruptRecordException {
        OptionalLong behind = TornWriteDetector.nextValidOffset(segment, offsetOf(segment));
        if (behind.isPresent()) {
            throw new CorruptRecordException(
                    "%s is corrupt before offset %s".formatted(segment.getFileName(), behind.getAsLong()));
        }
    }

    private static boolean replay(Path file, long begin, MetadataReplay replay)
            throws IOException, CorruptRecordException {
        return read(file, batch -> {
            if (!batch.isControl()) {
                apply(file, batch, begin, replay);
            }
        });
    }

    /** A callback for each batch in a file. */
    @FunctionalInterface
    interface BatchReader {
        void read(RecordBatch batch) throws CorruptRecordException;
    }

    /** Passes each batch in {@code file} to the reader. Returns false if it stopped at an incomplete batch. */
    static boolean read(Path file, BatchReader reader) throws IOException, CorruptRecordException {
        RecordBatch batch = new RecordBatch();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            byte[] header = in.readNBytes(RecordBatch.HEADER_BYTES);
            while (header.length == RecordBatch.HEADER_BYTES) {
                int sizeBytes = batch.wrap(ByteBuffer.wrap(header), 0).sizeBytes();
                if (sizeBytes < RecordBatch.HEADER_BYTES || sizeBytes > MAX_BATCH_BYTES) {
                    return false;
                }
                byte[] records = in.readNBytes(sizeBytes - RecordBatch.HEADER_BYTES);
                batch.wrap(
                        ByteBuffer.allocate(sizeBytes).put(header).put(records).clear(), 0);
                if (records.length < sizeBytes - RecordBatch.HEADER_BYTES || !batch.crcIsValid()) {
                    return false;
                }
                reader.read(batch);
                header = in.readNBytes(RecordBatch.HEADER_BYTES);
            }
            return header.length == 0;
        }
    }

    private static void apply(Path file, RecordBatch batch, long begin, MetadataReplay replay)
            throws CorruptRecordException {
        try (RecordReader records = RecordReader.open(batch)) {
            while (records.next()) {
                ByteBuffer value = records.value();
                if (value != null && records.offset() >= begin) {
                    apply(file, records.offset(), value, replay);
                }
            }
        }
    }

    private static void apply(Path file, long offset, ByteBuffer value, MetadataReplay replay)
            throws CorruptRecordException {
        try {
            Optional<KafkaRecord> record = RecordKind.decode(value);
            if (record.isPresent()) {
                replay.apply(record.get());
            }
        } catch (CorruptRecordException notUnderstood) {
            throw new CorruptRecordException(
                    "the record at offset %s of %s cannot be parsed: %s"
                            .formatted(offset, file.getFileName(), notUnderstood.getMessage()),
                    notUnderstood);
        }
    }
}
