package io.millrace.common.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes to files so that another thread can see a write that hangs. Thread-safe because the map is concurrent. It has one
 * entry for each thread of the process that is writing.
 */
public final class FileWrites {
    private static final Map<Thread, Write> IN_FLIGHT = new ConcurrentHashMap<>();

    private FileWrites() {}

    /** One write. It equals only itself, so a write that is seen twice has not returned in between. */
    public static final class Write {
        private final Path file;

        public Write(Path file) {
            this.file = file;
        }
    }

    /** Writes all remaining bytes at {@code position}, and returns the position after them. */
    public static long writeFully(FileChannel channel, Path file, ByteBuffer bytes, long position) throws IOException {
        IN_FLIGHT.put(Thread.currentThread(), new Write(file));
        try {
            long next = position;
            while (bytes.hasRemaining()) {
                next += channel.write(bytes, next);
            }
            return next;
        } finally {
            IN_FLIGHT.remove(Thread.currentThread());
        }
    }

    /** Writes all parts at the channel's position. The last part must not be empty. */
    public static void writeFully(FileChannel channel, Path file, ByteBuffer[] parts) throws IOException {
        IN_FLIGHT.put(Thread.currentThread(), new Write(file));
        try {
            while (parts[parts.length - 1].hasRemaining()) {
                channel.write(parts);
            }
        } finally {
            IN_FLIGHT.remove(Thread.currentThread());
        }
    }

    /** Returns the writes in progress to the files below a directory. Does not access the disk. */
    public static List<Write> inFlight(Path directory) {
        Path root = directory.toAbsolutePath().normalize();
        return IN_FLIGHT.values().stream()
                .filter(write -> write.file.toAbsolutePath().normalize().startsWith(root))
                .toList();
    }
}
