package io.millrace.common.file;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Reads from files for those who keep none open. Stateless; blocks. */
public final class FileRanges {
    private FileRanges() {}

    /**
     * Fills what remains of a buffer from a position on.
     *
     * @throws EOFException the file ends before that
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
