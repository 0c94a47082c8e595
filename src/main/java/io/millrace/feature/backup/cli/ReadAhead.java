package io.millrace.feature.backup.cli;

import io.millrace.feature.backup.source.BackupCoordinator;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Downloads the ends of files in order. The next parts are in transit while one is written, also those of the next files. Confined to its command. */
final class ReadAhead implements AutoCloseable {
    private static final int MAX_PARTS = 2 * BackupCoordinator.CONCURRENT_READS;

    /** The bytes of a snapshot's file from a position on. */
    record Range(int file, long start, long endExclusive) {}

    /** Receives the consecutive parts of a range. The array is valid only during the call. */
    interface Sink {
        void write(byte[] bytes, int length) throws IOException;
    }

    private record Part(int length, Future<byte[]> download) {}

    private final RemoteSnapshot snapshot;
    private final Deque<Range> unrequested = new ArrayDeque<>();
    private final Deque<Part> requested = new ArrayDeque<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(BackupCoordinator.CONCURRENT_READS);

    ReadAhead(RemoteSnapshot snapshot, List<Range> ranges) {
        this.snapshot = snapshot;
        ranges.stream().filter(range -> range.start < range.endExclusive).forEach(unrequested::add);
        while (requested.size() < MAX_PARTS && !unrequested.isEmpty()) {
            requestNext(new byte[BackupCoordinator.MAX_READ_BYTES]);
        }
    }

    private void requestNext(byte[] bytes) {
        Range range = unrequested.remove();
        int length = (int) Math.min(bytes.length, range.endExclusive - range.start);
        if (range.start + length < range.endExclusive) {
            unrequested.push(new Range(range.file, range.start + length, range.endExclusive));
        }
        requested.add(new Part(length, threads.submit(() -> {
            snapshot.read(range.file, range.start, bytes, length);
            return bytes;
        })));
    }

    /** Call for each range, in their order. */
    void read(Range range, Sink sink) throws IOException, InterruptedException {
        for (long at = range.start; at < range.endExclusive; ) {
            Part part = requested.remove();
            byte[] bytes;
            try {
                bytes = part.download.get();
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof RuntimeException cause
                        ? cause
                        : new IllegalStateException(failed.getCause());
            }
            sink.write(bytes, part.length);
            at += part.length;
            if (!unrequested.isEmpty()) {
                requestNext(bytes);
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
