package io.millrace.log.producer;

import io.millrace.common.KeptLog;
import io.millrace.log.file.LogFiles;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the open transactions of a kept log in its batch headers, because a backup has no producer snapshots. Stateless. */
public final class KeptTransactions {
    private KeptTransactions() {}

    /** Returns their producer IDs. Reads only the segments from {@link KeptLog#openTransactionOffset} on. */
    public static Set<Long> openProducers(Path directory, KeptLog log) throws IOException {
        NavigableMap<Long, Path> segments = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file -> file.toString().endsWith(LogFiles.RECORDS))
                    .forEach(file -> LogFiles.offsetOf(file.getFileName().toString())
                            .ifPresent(offset -> segments.put(offset, file)));
        }
        long first = Objects.requireNonNullElse(segments.floorKey(log.openTransactionOffset()), 0L);
        Set<Long> open = new HashSet<>();
        for (Path segment : segments.tailMap(first).values()) {
            scan(segment, open);
        }
        return open;
    }

    private static void scan(Path segment, Set<Long> open) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        RecordBatch batch = new RecordBatch();
        try (FileChannel channel = FileChannel.open(segment)) {
            for (long at = 0; channel.read(header.clear(), at) == header.capacity(); at += batch.sizeBytes()) {
                if (batch.wrap(header.flip(), 0).sizeBytes() < RecordBatch.HEADER_BYTES) {
                    throw new IOException(segment + " has an invalid batch at position " + at);
                }
                if (batch.isControl()) {
                    open.remove(batch.producerId());
                } else if (batch.isTransactional()) {
                    open.add(batch.producerId());
                }
            }
        }
    }
}
