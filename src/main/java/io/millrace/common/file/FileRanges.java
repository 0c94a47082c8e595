package io.millrace.common.file;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Reads byte ranges for callers that do not keep the file open. Stateless; blocking. */
public final class FileRanges {
    private FileRanges() {}

    /**
     * Fills the remaining space of a buffer, starting at a file position.
     *
     * @throws EOFException if the file ends before the buffer is full
     */
    public static void read(Path file, long position, ByteBuffer into) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            long at = position;
            while (into.hasRemaining()) {
                int count = channel.read(into, at);
                if (count < 0) {
                    throw new EOFException(file + " ends at byte " + at);
                }
                at += count;
            }
        }
    }
}
