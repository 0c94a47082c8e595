package io.millrace.cli.records.dump;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.log.record.Compression;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LegacyRecordReader;
import io.millrace.log.record.NativeCodecs;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Prints the batches of a segment file and, in deep mode, their records. Holds one batch in memory at a time. */
final class SegmentDump {
    private static final int CHUNK_BYTES = 64 << 10;
    /** Preallocated space ends on a page boundary. */
    private static final int PAGE_BYTES = 4096;

    private final Consumer<DumpEntry> out;
    private final boolean deep;
    private final RecordBatch batch = new RecordBatch();
    private long expectedOffset = -1;
    private int errorCount;

    SegmentDump(Consumer<DumpEntry> out, boolean deep) {
        this.out = out;
        this.deep = deep;
    }

    /** Returns the number of errors found. */
    int print(Path file) throws IOException {
        long sizeBytes = Files.size(file);
        long position = 0;
        long prepared = 0;
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            while (position < sizeBytes) {
                if (sizeBytes % PAGE_BYTES == 0 && beginsWithZeros(in)) {
                    prepared = preallocatedBytes(in, position, sizeBytes - position);
                    break;
                }
                int read = printBatch(in, position, sizeBytes - position);
                if (read == 0) {
                    break;
                }
                position += read;
            }
        }
        out.accept(new DumpEntry.SegmentEnd(position, sizeBytes, prepared));
        return errorCount;
    }

    /** Returns whether zeros follow. They cannot start a batch, because no batch has size zero. */
    private static boolean beginsWithZeros(DataInputStream in) throws IOException {
        in.mark(RecordBatch.HEADER_BYTES);
        byte[] header = in.readNBytes(RecordBatch.HEADER_BYTES);
        in.reset();
        return isZeros(header);
    }

    /** Returns the number of preallocated bytes. Reports an error and returns 0 if data follows the zeros. */
    private long preallocatedBytes(DataInputStream in, long position, long remaining) throws IOException {
        for (byte[] next = in.readNBytes(CHUNK_BYTES); next.length > 0; next = in.readNBytes(CHUNK_BYTES)) {
            if (!isZeros(next)) {
                return reportCorruption(position, "zero bytes are followed by more data");
            }
        }
        return remaining;
    }

    private static boolean isZeros(byte[] bytes) {
        for (byte each : bytes) {
            if (each != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the size of the batch, or 0 if nothing after this point is readable. */
    private int printBatch(DataInputStream in, long position, long remaining) throws IOException {
        in.mark(LegacyRecordReader.PREFIX_BYTES);
        byte[] prefix = in.readNBytes(LegacyRecordReader.PREFIX_BYTES);
        in.reset();
        Optional<Integer> oldBytes = prefix.length < LegacyRecordReader.PREFIX_BYTES
                ? Optional.empty()
                : LegacyRecordReader.sizeOf(ByteBuffer.wrap(prefix), 0, remaining);
        if (oldBytes.isPresent()) {
            return printLegacy(in.readNBytes(oldBytes.get()), position);
        }
        if (remaining < RecordBatch.HEADER_BYTES) {
            return reportCorruption(position, "the remaining " + remaining + " bytes are too few for a batch header");
        }
        byte[] header = in.readNBytes(RecordBatch.HEADER_BYTES);
        batch.wrap(ByteBuffer.wrap(header), 0);
        int sizeBytes = batch.sizeBytes();
        if (sizeBytes < RecordBatch.HEADER_BYTES || sizeBytes > remaining) {
            return reportCorruption(
                    position, "the batch size is " + sizeBytes + " bytes, but " + remaining + " bytes remain");
        }
        if (batch.magic() != RecordBatch.MAGIC) {
            return reportCorruption(position, "invalid magic byte " + batch.magic() + ", expected 0, 1 or 2");
        }
        ByteBuffer whole = ByteBuffer.allocate(sizeBytes);
        whole.put(header);
        in.readFully(whole.array(), RecordBatch.HEADER_BYTES, sizeBytes - RecordBatch.HEADER_BYTES);
        batch.wrap(whole.clear(), 0);
        printHeader(position);
        check(position);
        if (deep) {
            printRecords(position);
        }
        return sizeBytes;
    }

    /** Prints an entry in a legacy message format: one record, or a compressed message set. */
    private int printLegacy(byte[] entry, long position) {
        List<DumpEntry> lines = new ArrayList<>();
        long first = -1;
        long last = -1;
        try (LegacyRecordReader records = LegacyRecordReader.open(ByteBuffer.wrap(entry))) {
            while (records.next()) {
                first = lines.isEmpty() ? records.offset() : first;
                last = records.offset();
                lines.add(new DumpEntry.LogRecord(
                        last, records.timestampMs(), List.of(), text(records.key()), text(records.value())));
            }
            out.accept(new DumpEntry.LegacyBatch(
                    first,
                    last,
                    position,
                    entry.length,
                    lines.size(),
                    records.magic(),
                    records.isLogAppendTime(),
                    records.compression().name().toLowerCase(Locale.ROOT)));
            if (deep) {
                lines.forEach(out);
            }
        } catch (CorruptRecordException e) {
            reportCorruption(position, String.valueOf(e.getMessage()));
        }
        expectedOffset = Math.max(expectedOffset, last + 1);
        return entry.length;
    }

    private void printHeader(long position) {
        out.accept(new DumpEntry.Batch(
                batch.baseOffset(),
                batch.lastOffset(),
                position,
                batch.sizeBytes(),
                batch.recordCount(),
                batch.leaderEpoch(),
                batch.maxTimestampMs(),
                batch.isLogAppendTime(),
                Compression.ofId(batch.compressionId())
                        .map(codec -> codec.name().toLowerCase(Locale.ROOT))
                        .orElse("codec " + batch.compressionId()),
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.isTransactional(),
                batch.isControl()));
    }

    private void check(long position) {
        if (!batch.crcIsValid()) {
            reportCorruption(
                    position,
                    String.format(
                            Locale.ROOT,
                            "the stored CRC is %08x, but the computed CRC is %08x",
                            batch.crc(),
                            batch.computeCrc()));
        }
        if (batch.baseOffset() < expectedOffset) {
            reportCorruption(position, "non-monotonic offsets: expected a base offset of at least " + expectedOffset);
        }
        expectedOffset = batch.nextOffset();
    }

    private void printRecords(long position) {
        Optional<String> unavailable = Compression.ofId(batch.compressionId()).flatMap(NativeCodecs::loadError);
        if (unavailable.isPresent()) {
            throw CommandFailure.failed(unavailable.get()); // The batch may well be intact.
        }
        try (RecordReader records = RecordReader.open(batch)) {
            while (records.next()) {
                out.accept(new DumpEntry.LogRecord(
                        records.offset(),
                        records.timestampMs(),
                        headers(records),
                        text(records.key()),
                        value(records)));
            }
        } catch (CorruptRecordException e) {
            reportCorruption(position, String.valueOf(e.getMessage()));
        }
    }

    private @Nullable String value(RecordReader records) {
        if (batch.isControl()) {
            return ControlRecord.parse(records.key(), records.value())
                    .map(control -> control.type() + " by coordinator epoch " + control.coordinatorEpoch())
                    .orElse("(unknown control record)");
        }
        return text(records.value());
    }

    private static List<DumpEntry.Header> headers(RecordReader records) throws CorruptRecordException {
        List<DumpEntry.Header> headers = new ArrayList<>();
        for (RecordHeader header : records.headers()) {
            headers.add(new DumpEntry.Header(header.key(), text(header.value())));
        }
        return headers;
    }

    private static @Nullable String text(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? null
                : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    private int reportCorruption(long position, String what) {
        errorCount++;
        out.accept(new DumpEntry.Corruption(position, what));
        return 0;
    }
}
