package io.millrace.cli.records.dump;

import io.millrace.cli.terminal.CommandFailure;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Prints the entries of an index or producer snapshot file, holding one entry in memory at a time.
 *
 * <p>Entry layouts, with sizes in bytes. Relative offsets are relative to the base offset in the file name.
 *
 * <ul>
 * <li>{@code .index}: relative offset 4, position 4.
 * <li>{@code .timeindex}: timestamp 8, relative offset 4.
 * <li>{@code .txnindex}: version 2, producer ID 8, first offset 8, last offset 8, last stable offset 8.
 * <li>{@code .snapshot}, after a header of version 2, CRC32C 4, count 4: producer ID 8, epoch 2, last sequence 4, last
 *     offset 8, offset delta 4, timestamp 8, coordinator epoch 4, first offset of the open transaction 8.
 * </ul>
 */
final class IndexDump {
    private static final int SNAPSHOT_HEADER_BYTES = 10;

    private final Consumer<DumpEntry> out;
    private final String kind;
    private long previousKey = Long.MIN_VALUE;

    IndexDump(Consumer<DumpEntry> out, String kind) {
        this.out = out;
        this.kind = kind;
    }

    /** Returns the number of errors found. */
    int print(Path file) throws IOException {
        long baseOffset = baseOffsetOf(file);
        int entryBytes = entryBytes();
        long left = Files.size(file);
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            if (kind.equals("snapshot") && left >= SNAPSHOT_HEADER_BYTES) {
                ByteBuffer header = ByteBuffer.wrap(in.readNBytes(SNAPSHOT_HEADER_BYTES));
                out.accept(new DumpEntry.Snapshot(header.getShort(0), header.getInt(6)));
                left -= SNAPSHOT_HEADER_BYTES;
            }
            for (; left >= entryBytes; left -= entryBytes) {
                ByteBuffer entry = ByteBuffer.wrap(in.readNBytes(entryBytes));
                if (isPreallocated(entry)) {
                    out.accept(new DumpEntry.Preallocated(left));
                    return 0;
                }
                if (!printEntry(entry, baseOffset)) {
                    return 1;
                }
            }
        }
        if (left > 0) {
            out.accept(new DumpEntry.Corruption(null, "the last " + left + " bytes are not a complete entry"));
            return 1;
        }
        return 0;
    }

    private int entryBytes() {
        return switch (kind) {
            case "index" -> 8;
            case "timeindex" -> 12;
            case "txnindex" -> 34;
            default -> 46;
        };
    }

    /** Returns false if the entry is not greater than the previous one, which would break lookups. */
    private boolean printEntry(ByteBuffer entry, long baseOffset) {
        long key = switch (kind) {
            case "index" -> offsetEntry(entry, baseOffset);
            case "timeindex" -> timeEntry(entry, baseOffset);
            case "txnindex" -> transactionEntry(entry);
            default -> producerEntry(entry);
        };
        boolean ascending = key >= previousKey || kind.equals("snapshot");
        previousKey = key;
        if (!ascending) {
            out.accept(new DumpEntry.Corruption(null, "this entry is lower than the previous entry"));
        }
        return ascending;
    }

    private long offsetEntry(ByteBuffer entry, long baseOffset) {
        long offset = baseOffset + entry.getInt();
        out.accept(new DumpEntry.OffsetIndex(offset, entry.getInt()));
        return offset;
    }

    private long timeEntry(ByteBuffer entry, long baseOffset) {
        long timestampMs = entry.getLong();
        out.accept(new DumpEntry.TimeIndex(timestampMs, baseOffset + entry.getInt()));
        return timestampMs;
    }

    private long transactionEntry(ByteBuffer entry) {
        entry.getShort();
        long producerId = entry.getLong();
        long firstOffset = entry.getLong();
        long lastOffset = entry.getLong();
        out.accept(new DumpEntry.AbortedTransaction(producerId, firstOffset, lastOffset, entry.getLong()));
        return lastOffset;
    }

    private long producerEntry(ByteBuffer entry) {
        long producerId = entry.getLong();
        out.accept(new DumpEntry.Producer(
                producerId,
                entry.getShort(),
                entry.getInt(),
                entry.getLong(),
                entry.getInt(),
                entry.getLong(),
                entry.getInt(),
                entry.getLong()));
        return producerId;
    }

    /**
     * Kafka preallocates the offset and time indexes of an active segment. A real entry is never all zeros there, but
     * may be in other files.
     */
    private boolean isPreallocated(ByteBuffer entry) {
        if (!kind.equals("index") && !kind.equals("timeindex")) {
            return false;
        }
        for (int index = 0; index < entry.limit(); index++) {
            if (entry.get(index) != 0) {
                return false;
            }
        }
        return true;
    }

    private static long baseOffsetOf(Path file) {
        String name = String.valueOf(file.getFileName());
        String digits = name.substring(0, Math.max(0, name.indexOf('.')));
        if (!digits.matches("\\d{1,20}")) {
            throw CommandFailure.failed(
                    file + " is not named after its base offset. Expected a name such as 00000000000000000000.index.");
        }
        return Long.parseLong(digits);
    }
}
