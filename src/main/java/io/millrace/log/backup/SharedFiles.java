package io.millrace.log.backup;

import static java.nio.file.StandardOpenOption.WRITE;

import io.millrace.common.file.FreeSpace;
import io.millrace.common.file.OwnerOnly;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.RecordDestruction;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files whose bytes also belong to an older state or to a broker, and must therefore never be changed in place. Stateless. */
public final class SharedFiles {
    /** A broker on the same disk writes too, so the free space is measured again after this many bytes. */
    private static final long STEP_BYTES = 8 << 20;

    private SharedFiles() {}

    /** Returns whether a file is a symbolic link, or has other hard links. */
    public static boolean isShared(Path file) throws IOException {
        return Files.isSymbolicLink(file)
                || (file.getFileSystem().supportedFileAttributeViews().contains("unix")
                        && (int) Files.getAttribute(file, "unix:nlink") > 1);
    }

    /** Durably copies the first bytes of a file to an empty one. */
    public static void copyPrefix(Path from, long sizeBytes, Path to, FreeSpace space) throws IOException {
        try (FileChannel in = FileChannel.open(from);
                FileChannel out = FileChannel.open(to, WRITE)) {
            for (long done = 0; done < sizeBytes; ) {
                space.require(sizeBytes - done);
                long count = in.transferTo(done, Math.min(STEP_BYTES, sizeBytes - done), out);
                if (count <= 0) {
                    throw new EOFException(from + " ends at byte " + done);
                }
                done += count;
            }
            out.force(true);
        }
    }

    /** Replaces a file with a copy of its first bytes. The other links keep the whole file. */
    static void unshare(Path file, long sizeBytes, Path scratch, FreeSpace space) throws IOException {
        DestructionReason leftover = new DestructionReason.WorkingCopy("backup");
        RecordDestruction.delete(scratch, leftover);
        try {
            copyPrefix(file, sizeBytes, Files.createFile(scratch, OwnerOnly.file(scratch)), space);
            RecordDestruction.replace(file, new DestructionReason.Rewritten(scratch));
        } finally {
            RecordDestruction.delete(scratch, leftover);
        }
    }
}
